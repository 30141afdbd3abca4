package io.quorate.apps.log.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.DataStreams;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.log.LogCalls;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;

/** The input of {@code quorate log append --lines}. Every line has an id, so that a batch can be repeated. */
final class LineBatches {
    private static final int MAX_INPUT_BYTES = 64 << 20;
    private static final int MAX_CALLS = 100;

    /** With the data in hex, a batch stays below a node's limit of 1 MiB. */
    private static final int MAX_BATCH_BYTES = 256 << 10;

    private final byte[] input;

    /** For each line, the offset of its newline or of the input's end. */
    private final int[] ends;

    private final String idPrefix;

    private LineBatches(byte[] input, int[] ends, String idPrefix) {
        this.input = input;
        this.ends = ends;
        this.idPrefix = idPrefix;
    }

    /** @throws OperatorException if any line could not be appended */
    static LineBatches read(DataStreams streams, String file, Optional<String> id) {
        byte[] input = streams.file(file, MAX_INPUT_BYTES).toBytes();
        int[] ends = IntStream.rangeClosed(0, input.length)
                .filter(at -> at < input.length ? input[at] == '\n' : at > 0 && input[at - 1] != '\n')
                .toArray();
        LineBatches lines = new LineBatches(
                input, ends, id.orElseGet(() -> UUID.randomUUID().toString()));
        for (int line = 0; line < ends.length; line++) {
            if (lines.length(line) > LogCalls.MAX_DATA_BYTES) {
                throw OperatorException.usage("nothing was appended: line " + (line + 1) + " has " + lines.length(line)
                        + " bytes, and an entry has at most " + LogCalls.MAX_DATA_BYTES);
            }
        }
        var unused = OperatorException.check("--id: ", () -> id.map(LogCalls::requireId));
        var unusedToo = OperatorException.check(
                "--id, with the number of the last line: ", () -> LogCalls.requireId(lines.id(ends.length - 1)));
        return lines;
    }

    int size() {
        return ends.length;
    }

    String idPrefix() {
        return idPrefix;
    }

    /** @param line from 0 */
    String id(int line) {
        return idPrefix + "-" + (line + 1);
    }

    Bytes line(int line) {
        return Bytes.of(Arrays.copyOfRange(input, ends[line] - length(line), ends[line]));
    }

    private int length(int line) {
        return ends[line] - (line == 0 ? 0 : ends[line - 1] + 1);
    }

    /** Has the node append a batch of the lines from {@code first} on, and returns the results of at least one. */
    List<Appended> send(RpcClient client, String log, int first, Optional<Long> ifRevision)
            throws InterruptedException {
        List<ObjectNode> calls = new ArrayList<>();
        int bytes = 0;
        for (int line = first; line < size() && calls.size() < MAX_CALLS && bytes < MAX_BATCH_BYTES; line++) {
            ObjectNode call = Json.object()
                    .put("log", log)
                    .put("id", id(line))
                    .put("dataHex", line(line).toString());
            ifRevision.ifPresent(revision -> call.put("ifRevision", revision));
            calls.add(call);
            bytes += length(line);
        }
        return client.typed("log.append", node -> results(node.connection(), calls));
    }

    private static List<Appended> results(RpcConnection node, List<ObjectNode> calls)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            return node.callInOrder("log.append", calls, ForkJoinPool.commonPool()).get().stream()
                    .limit(calls.size())
                    .map(answer -> Json.parseAnswer(answer, Appended.class))
                    .toList();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RpcErrorException refusal) {
                throw refusal;
            }
            throw e.getCause() instanceof IOException unanswered ? unanswered : new IOException(e.getCause());
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
