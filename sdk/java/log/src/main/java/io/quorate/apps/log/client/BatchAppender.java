package io.quorate.apps.log.client;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ErrorCode;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.AppendedBatch;
import io.quorate.chain.module.Encoding;
import io.quorate.client.QuorateClient;
import io.quorate.client.RetryPolicy;
import io.quorate.client.RpcConnection;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Appends to one log by {@code log.appendBatch}. Entries with ids go in one call after another, which keeps their order, and those of a
 * producer in several calls at once. The calls grow for as long as they are answered quickly (client-rules.md, Slow links). It trusts the node's
 * answers. Not thread-safe.
 */
public final class BatchAppender {
    private static final int MAX_CALLS = 4;

    /** The most entries that {@link #appendFirst} takes. */
    public static final int MAX_ENTRIES = MAX_CALLS * LogAnswers.MAX_BATCH;

    /** The names, ids and data that fit into a transaction, beside their framing and the longest key and signature. */
    private static final int TRANSACTION_BYTES = 48 << 10;

    /** A node accepts requests of 1 MiB. */
    private static final int REQUEST_BYTES = 1_000_000;

    private static final int TRANSACTIONS_PER_CALL = LogAnswers.MAX_BATCH / Transaction.MAX_OPERATIONS;

    private final QuorateClient client;
    private final String log;
    private final AppendConditions conditions;

    /** Ids and producers belong to a member, so all batches go to the one that has signed the first. */
    private volatile Optional<String> member;

    /** How many transactions the next calls may fill together. */
    private int transactions = 1;

    /** @param member whose nodes must sign; if empty, that of the node which answers first */
    public BatchAppender(QuorateClient client, String log, AppendConditions conditions, Optional<String> member) {
        this.client = client;
        this.log = log;
        this.conditions = conditions;
        this.member = member;
    }

    /**
     * Appends the first of these entries, and as many more as it can at once. After an exception, repeat the call with the same ones. Tell
     * their producer the outcomes with {@link LogProducer#confirm}, once they are believed.
     *
     * @return the outcomes of the first entries, at least one
     */
    public List<Appended> appendFirst(List<NewEntry> entries)
            throws RpcErrorException, IOException, InterruptedException {
        RetryPolicy retries = new RetryPolicy(Duration.ZERO);
        while (true) {
            Optional<LogProducer> producer = entries.getFirst().producer();
            List<List<NewEntry>> calls = calls(entries, producer.isPresent() ? MAX_CALLS : 1);
            int count = calls.stream().mapToInt(List::size).sum();
            long began = System.nanoTime();
            try {
                List<Appended> outcomes = send(calls, producer);
                if (outcomes.size() < count) {
                    transactions = producer.isPresent() ? Math.ceilDiv(transactions, 2) : transactions;
                } else if (count < entries.size()
                        && System.nanoTime() - began
                                < client.connection().timeout().toNanos() / 4) {
                    transactions = Math.min(MAX_CALLS * TRANSACTIONS_PER_CALL, 2 * transactions);
                }
                return outcomes;
            } catch (RpcErrorException | IOException e) {
                if (producer.filter(LogProducer::isTemporary).isPresent() && refusesProducer(e)) {
                    producer.orElseThrow().retire();
                    continue;
                }
                // The link, a proxy or the node may be unable to take so much.
                transactions = 1;
                boolean canShrink = count > fitting(log, entries, 1).size();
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

    /** Whether the node or the chain is too old, or another process has repeated an entry by its id. */
    private static boolean refusesProducer(Exception failure) {
        return failure instanceof RpcErrorException error
                && (error.code() == ErrorCode.INVALID_PARAMS.number()
                        || error.data("code")
                                .filter(Set.of("OLD_LOG_MODULE", LogFailuresV3.FENCED.code())::contains)
                                .isPresent());
    }

    private List<List<NewEntry>> calls(List<NewEntry> entries, int most) {
        List<List<NewEntry>> calls = new ArrayList<>();
        int next = 0;
        do {
            int left = transactions - calls.size() * TRANSACTIONS_PER_CALL;
            calls.add(fitting(log, entries.subList(next, entries.size()), Math.min(left, TRANSACTIONS_PER_CALL)));
            next += calls.getLast().size();
        } while (next < entries.size()
                && calls.size() < Math.min(most, transactions / TRANSACTIONS_PER_CALL)
                && entries.get(next).producer().equals(entries.getFirst().producer()));
        return calls;
    }

    /**
     * The first entries that fit into this many transactions and into one request. There is at least one, no two have the same id, and all
     * have the same producer or none.
     */
    public static List<NewEntry> fitting(String log, List<NewEntry> entries, int transactions) {
        Optional<LogProducer> producer = entries.getFirst().producer();
        Set<String> ids = new HashSet<>();
        int bytes = 0;
        int json = 0;
        int count = 0;
        for (NewEntry entry : entries) {
            bytes += entry.length() + (producer.isPresent() ? 0 : log.length() + Encoding.utf8(entry.id()).length);
            json += lengthInJson(entry, producer.isPresent());
            boolean fits = count < transactions * Transaction.MAX_OPERATIONS
                    && bytes <= transactions * TRANSACTION_BYTES
                    && json <= REQUEST_BYTES
                    && entry.producer().equals(producer)
                    && (producer.isPresent() || ids.add(entry.id()));
            if (count > 0 && !fits) {
                break;
            }
            count++;
        }
        return entries.subList(0, count);
    }

    /** An upper bound, since an escape has six characters. A node that knows producers also reads base64. */
    private static int lengthInJson(NewEntry entry, boolean isNumbered) {
        int framing = 128 + 64 * entry.headers().size();
        return isNumbered
                ? framing
                        + entry.length() * 4 / 3
                        + (entry.length() - entry.data().length())
                : framing
                        + 2 * entry.length()
                        + entry.id()
                                .chars()
                                .map(each -> each > '"' && each < 0x7f && each != '\\' ? 1 : 6)
                                .sum();
    }

    /** The outcomes end at the first call that is not complete. The later ones are abandoned, because they wait for it. */
    private List<Appended> send(List<List<NewEntry>> calls, Optional<LogProducer> producer)
            throws RpcErrorException, IOException, InterruptedException {
        long first = producer.map(LogProducer::lastAppended).orElse(0L);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            List<Future<List<Appended>>> later = new ArrayList<>();
            for (int at = 1; at < calls.size(); at++) {
                List<NewEntry> batch = calls.get(at);
                long previous =
                        calls.get(at - 1).getLast().place().orElseThrow().sequence();
                later.add(threads.submit(() -> send(batch, producer, previous)));
            }
            List<Appended> outcomes = new ArrayList<>(send(calls.getFirst(), producer, first));
            int sent = calls.getFirst().size();
            for (int at = 0;
                    at < later.size()
                            && outcomes.size() == sent
                            && outcomes.getLast().index().isPresent();
                    at++) {
                try {
                    outcomes.addAll(later.get(at).get());
                } catch (ExecutionException e) {
                    break; // the next call repeats these entries, and fails itself if the cause lasts
                }
                sent += calls.get(at + 1).size();
            }
            return outcomes;
        } finally {
            threads.shutdownNow();
        }
    }

    private List<Appended> send(List<NewEntry> batch, Optional<LogProducer> producer, long previous)
            throws RpcErrorException, IOException, InterruptedException {
        ObjectNode parameters = conditions.addTo(Json.object().put("log", log));
        member.ifPresent(name -> parameters.put("member", name));
        producer.ifPresent(known -> parameters.put("producer", known.name()).put("previous", previous));
        producer.filter(known -> !known.isTemporary())
                .ifPresent(named ->
                        parameters.set("session", Json.parameter(named.session().toByteArray())));
        ArrayNode entries = parameters.putArray("entries");
        long last = previous;
        for (NewEntry entry : batch) {
            ObjectNode json = entry.addContentTo(entries.addObject());
            if (producer.isEmpty()) {
                json.put("id", entry.id());
            } else if (entry.place().orElseThrow().sequence() != ++last) {
                last = entry.place().orElseThrow().sequence();
                json.put("sequence", last);
            }
        }
        AppendedBatch answer = client.call("log.appendBatch", parameters, AppendedBatch.class);
        if (answer.entries().isEmpty() || answer.entries().size() > batch.size()) {
            throw new IOException("the node's outcomes do not match the entries: try another node");
        }
        member = Optional.of(answer.member());
        return IntStream.range(0, answer.entries().size()).mapToObj(answer::get).toList();
    }
}
