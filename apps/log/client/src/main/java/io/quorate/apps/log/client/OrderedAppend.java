package io.quorate.apps.log.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.Quoted;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.client.RpcErrorException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** One call of {@link LogClient#appendAll}. A batch is sent only when the one before it is final, which keeps the order. Used once. */
final class OrderedAppend {
    /** About as much as fits into one transaction. A node would leave the rest of a longer batch unsent. */
    private static final int BATCH_BYTES = 48 << 10;

    private final LogClient logs;
    private final String log;
    private final AppendConditions conditions;

    /** Ids belong to a member, so all batches go to the one that has signed the first. */
    private Optional<String> member = Optional.empty();

    private boolean nodeHasBatches = true;

    OrderedAppend(LogClient logs, String log, AppendConditions conditions) {
        this.logs = logs;
        this.log = log;
        this.conditions = conditions;
    }

    boolean run(List<NewEntry> entries, Consumer<Appended> each)
            throws RpcErrorException, IOException, InterruptedException {
        requireDistinctIds(entries);
        for (int done = 0; done < entries.size(); ) {
            List<Appended> outcomes = send(batch(entries.subList(done, entries.size())));
            outcomes.forEach(each);
            if (outcomes.stream().anyMatch(outcome -> outcome.index().isEmpty())) {
                return false;
            }
            done += outcomes.size();
        }
        return true;
    }

    private static void requireDistinctIds(List<NewEntry> entries) {
        Set<String> ids = new HashSet<>();
        for (NewEntry entry : entries) {
            if (!ids.add(entry.id())) {
                throw new IllegalArgumentException("two entries have the id " + Quoted.of(entry.id()));
            }
        }
    }

    private List<NewEntry> batch(List<NewEntry> remaining) {
        int count = 0;
        int bytes = 0;
        for (NewEntry entry : remaining) {
            bytes += log.length() + entry.id().length() + entry.data().length();
            if (count == 256 || (count > 0 && bytes > BATCH_BYTES)) {
                break;
            }
            count++;
        }
        return remaining.subList(0, count);
    }

    /** Returns the outcomes of at least the first entry. */
    private List<Appended> send(List<NewEntry> batch) throws RpcErrorException, IOException, InterruptedException {
        if (nodeHasBatches) {
            try {
                return sendTogether(batch);
            } catch (RpcErrorException e) {
                if (e.code() != ErrorCode.METHOD_NOT_FOUND.number()) {
                    throw e;
                }
                nodeHasBatches = false; // it runs 0.5.0
            }
        }
        NewEntry first = batch.get(0);
        return List.of(logs.append(log, first.data(), Optional.of(first.id()), Optional.empty(), conditions));
    }

    private List<Appended> sendTogether(List<NewEntry> batch)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = conditions.addTo(Json.object().put("log", log));
        member.ifPresent(name -> parameters.put("member", name));
        ArrayNode entries = parameters.putArray("entries");
        batch.forEach(entry -> entries.addObject()
                .put("id", entry.id())
                .put("dataHex", entry.data().toString()));
        AppendedBatch answer = logs.client().call("log.appendBatch", parameters, AppendedBatch.class);
        if (answer.entries().isEmpty() || answer.entries().size() > batch.size()) {
            throw new IOException("the node's outcomes do not match the entries: try another node");
        }
        member = Optional.of(answer.member());
        return IntStream.range(0, answer.entries().size()).mapToObj(answer::get).toList();
    }
}
