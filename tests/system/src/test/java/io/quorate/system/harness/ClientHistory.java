package io.quorate.system.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.module.Result;
import io.quorate.client.Consistency;
import io.quorate.client.QuorateClient;
import io.quorate.client.Reading;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.proto.KvProto;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.simulator.check.KeyValueHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Records what clients write and read, and checks it against docs/concepts/consistency.md. Thread-safe. */
final class ClientHistory {
    private final ChainId chain;
    private final Signer sender;
    private final List<Write> writes = new CopyOnWriteArrayList<>();
    private final List<Read> reads = new CopyOnWriteArrayList<>();
    private final Map<QuorateClient, QuorateClient> sessions = new ConcurrentHashMap<>();
    private final AtomicLong clock = new AtomicLong();

    private record Write(
            QuorateClient client,
            String key,
            String value,
            Transaction transaction,
            long start,
            long end,
            Optional<Submission.Final> answer) {}

    private record Read(QuorateClient client, String key, Consistency level, long start, long end, Reading answer) {
        Optional<String> value() {
            return answer.value().map(bytes -> new String(bytes.toBytes(), StandardCharsets.UTF_8));
        }
    }

    ClientHistory(ChainId chain, Signer sender) {
        this.chain = chain;
        this.sender = sender;
    }

    /** Continues the session of one client in another. */
    void handOver(QuorateClient from, QuorateClient to) {
        to.connection().observe(from.connection().height());
        sessions.put(to, from);
    }

    /** Writes a new value; returns whether that was acknowledged. */
    boolean write(QuorateClient client, String key) throws InterruptedException {
        long start = clock.incrementAndGet();
        String value = "v" + start;
        Transaction transaction = new TransactionBuilder(
                        chain, new BlockTime(System.currentTimeMillis()).plus(Duration.ofMinutes(30)))
                .add(KvCalls.put(key, Bytes.ofText(value)))
                .sign(sender);
        Optional<Submission.Final> answer = submit(client, transaction);
        writes.add(new Write(client, key, value, transaction, start, clock.incrementAndGet(), answer));
        return answer.isPresent();
    }

    private static Optional<Submission.Final> submit(QuorateClient client, Transaction transaction)
            throws InterruptedException {
        try {
            return client.submit(transaction, Duration.ofSeconds(6)) instanceof Submission.Final done
                    ? Optional.of(done)
                    : Optional.empty();
        } catch (IOException | RpcErrorException e) {
            return Optional.empty();
        }
    }

    /** Returns whether the read was answered. */
    boolean read(QuorateClient client, String key, Consistency level) throws InterruptedException {
        long start = clock.incrementAndGet();
        try {
            Reading answer = client.with(level).get(key);
            reads.add(new Read(
                    sessions.getOrDefault(client, client), key, level, start, clock.incrementAndGet(), answer));
            return true;
        } catch (IOException | RpcErrorException e) {
            return false;
        }
    }

    /** The writes and the reads of this level have one order that agrees with real time. */
    void checkLinearizable(Consistency level) {
        KeyValueHistory history = new KeyValueHistory();
        for (Write write : writes) {
            KeyValueHistory.Call call = history.invoke(
                    write.key(),
                    new KeyValueHistory.Request.Put(write.value(), new KeyValueHistory.Expected.Anything()),
                    write.start());
            write.answer()
                    .map(done -> Result.decode(
                            KvProto.Result.getDefaultInstance(),
                            ((TransactionResult.Ok) done.result()).results().get(0)))
                    .ifPresent(put -> call.answer(
                            put.hasCreated() ? KeyValueHistory.Response.CREATED : KeyValueHistory.Response.DONE,
                            write.end()));
        }
        for (Read read : reads(level)) {
            history.recordRead(read.key(), read.value(), read.start(), read.end());
            assertThat(history.count(read.key())).isLessThanOrEqualTo(KeyValueHistory.MAX_CALLS_PER_KEY);
        }
        history.check();
    }

    /** No read of this level is below an earlier write or read of its client. */
    void checkSessions(Consistency level) {
        for (Read read : reads(level)) {
            Stream<Height> written = writes.stream()
                    .filter(write -> write.client().equals(read.client()) && write.end() < read.start())
                    .flatMap(write -> write.answer().stream())
                    .map(Submission.Final::height);
            Stream<Height> seen = reads.stream()
                    .filter(other -> other.client().equals(read.client()) && other.end() < read.start())
                    .map(other -> other.answer().height());
            assertThat(Stream.concat(written, seen))
                    .as("earlier heights of the client of %s", read)
                    .noneMatch(height -> height.isAfter(read.answer().height()));
        }
    }

    /**
     * Every acknowledged write is in this node's chain, and every read shows that chain at the height that it names.
     */
    void checkSnapshots(NodeReader node) throws InterruptedException {
        record Placed(Write write, long height, int index) {}
        List<Placed> executed = new ArrayList<>();
        Iterator<JsonNode> transactions = node.readAll(
                        "tx.get",
                        writes.stream()
                                .map(write ->
                                        Map.of("id", write.transaction().id().toString()))
                                .toList())
                .iterator();
        for (Write write : writes) {
            JsonNode found = transactions.next();
            long height = found.path("height").asLong(Long.MAX_VALUE);
            write.answer()
                    .ifPresent(done -> assertThat(height)
                            .as("the height of %s", write.value())
                            .isEqualTo(done.height().number()));
            executed.add(new Placed(write, height, found.path("index").asInt()));
        }
        Iterator<JsonNode> blocks = node.readAll(
                        "chain.block",
                        reads.stream()
                                .map(read ->
                                        Map.of("height", read.answer().height().number(), "limit", 1))
                                .toList())
                .iterator();
        for (Read read : reads) {
            long height = read.answer().height().number();
            assertThat(read.value())
                    .as("%s", read)
                    .isEqualTo(executed.stream()
                            .filter(each -> each.write().key().equals(read.key()) && each.height() <= height)
                            .max(Comparator.comparingLong(Placed::height).thenComparingInt(Placed::index))
                            .map(last -> last.write().value()));
            assertThat(read.answer().time().millis())
                    .as("the time of block %d", height)
                    .isEqualTo(blocks.next().path("timeMillis").asLong());
        }
    }

    private List<Read> reads(Consistency level) {
        List<Read> found = reads.stream().filter(read -> read.level() == level).toList();
        assertThat(found).isNotEmpty();
        return found;
    }

    @Override
    public String toString() {
        return writes.size() + " writes and " + reads.size() + " answered reads";
    }
}
