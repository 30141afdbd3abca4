package io.quorate.apps.log.client;

import io.quorate.api.json.Json;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.chain.module.Encoding;
import io.quorate.client.QuorateClient;
import io.quorate.client.RetryPolicy;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Appends to one log by {@code log.appendBatch}, one call after another, which keeps the order. The calls grow for as long as they are
 * answered quickly (consistency.md, Slow links). It trusts the node's answers. Not thread-safe.
 */
public final class BatchAppender {
    /** The names, ids and data that fit into a transaction, beside their framing and the longest key and signature. */
    private static final int TRANSACTION_BYTES = 48 << 10;

    /** A node accepts requests of 1 MiB. */
    private static final int REQUEST_BYTES = 1_000_000;

    private static final int MAX_TRANSACTIONS = LogAnswers.MAX_BATCH / Transaction.MAX_OPERATIONS;

    private final QuorateClient client;
    private final String log;
    private final AppendConditions conditions;

    /** Ids belong to a member, so all batches go to the one that has signed the first. */
    private Optional<String> member;

    /** How many transactions the next call may fill. */
    private int transactions = 1;

    /** @param member whose nodes must sign; if empty, that of the node which answers first */
    public BatchAppender(QuorateClient client, String log, AppendConditions conditions, Optional<String> member) {
        this.client = client;
        this.log = log;
        this.conditions = conditions;
        this.member = member;
    }

    /**
     * Appends the first of these entries, and as many more as one call takes. After an exception, repeat the call with the same ones.
     *
     * @return the outcomes of the first entries, at least one
     */
    public List<Appended> appendFirst(List<NewEntry> entries)
            throws RpcErrorException, IOException, InterruptedException {
        RetryPolicy retries = new RetryPolicy(Duration.ZERO);
        while (true) {
            List<NewEntry> batch = fitting(log, entries, transactions);
            long began = System.nanoTime();
            try {
                List<Appended> outcomes = send(batch);
                if (outcomes.size() == batch.size()
                        && batch.size() < entries.size()
                        && System.nanoTime() - began
                                < client.connection().timeout().toNanos() / 4) {
                    transactions = Math.min(MAX_TRANSACTIONS, 2 * transactions);
                }
                return outcomes;
            } catch (RpcErrorException | IOException e) {
                // The link, a proxy or the node may be unable to take so much.
                transactions = 1;
                boolean canShrink = batch.size() > fitting(log, entries, 1).size();
                // The refusal of a large batch says nothing about its first entries.
                if (!canShrink || RpcConnection.mayHaveRun(e)) {
                    retries.failed(e, true);
                }
                if (!canShrink) {
                    throw retries.giveUp();
                }
            }
        }
    }

    /** The first entries that fit into this many transactions and into one request. There is at least one, and no two have the same id. */
    public static List<NewEntry> fitting(String log, List<NewEntry> entries, int transactions) {
        Set<String> ids = new HashSet<>();
        int bytes = 0;
        int json = 0;
        int count = 0;
        for (NewEntry entry : entries) {
            bytes += log.length()
                    + Encoding.utf8(entry.id()).length
                    + entry.data().length();
            json += lengthInJson(entry);
            boolean fits = count < transactions * Transaction.MAX_OPERATIONS
                    && bytes <= transactions * TRANSACTION_BYTES
                    && json <= REQUEST_BYTES;
            if (!ids.add(entry.id()) || (count > 0 && !fits)) {
                break;
            }
            count++;
        }
        return entries.subList(0, count);
    }

    /** An upper bound, since an escape has six characters. */
    private static int lengthInJson(NewEntry entry) {
        return "{'id':'','dataHex':''},".length()
                + entry.id()
                        .chars()
                        .map(each -> each > '"' && each < 0x7f && each != '\\' ? 1 : 6)
                        .sum()
                + 2 * entry.data().length();
    }

    private List<Appended> send(List<NewEntry> batch) throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = conditions.addTo(Json.object().put("log", log));
        member.ifPresent(name -> parameters.put("member", name));
        ArrayNode entries = parameters.putArray("entries");
        batch.forEach(entry -> entries.addObject()
                .put("id", entry.id())
                .put("dataHex", entry.data().toString()));
        AppendedBatch answer = client.call("log.appendBatch", parameters, AppendedBatch.class);
        if (answer.entries().isEmpty() || answer.entries().size() > batch.size()) {
            throw new IOException("the node's outcomes do not match the entries: try another node");
        }
        member = Optional.of(answer.member());
        return IntStream.range(0, answer.entries().size()).mapToObj(answer::get).toList();
    }
}
