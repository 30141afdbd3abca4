package io.quorate.apps.log.cli;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.GovernanceAnswers.ChainParameters;
import io.quorate.api.rpc.MemberAnswers.MemberDetails;
import io.quorate.api.rpc.MemberAnswers.Storage;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogAnswers.ListedLog;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.LogEntry;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.store.TableKeys;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.modules.log.LogNames;
import io.quorate.modules.log.LogTables;
import io.quorate.node.errors.OperatorException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Estimates what a trim before version 3 spends of a member's storage budget (ledger.md, Storage budget). A trim that uses it up does not only end
 * half-way, but also stops all other writes of the member.
 */
record TrimBudget(RpcClient client, String member, String log, long before) {
    /** log.md, Trim. */
    static final int ENTRIES_PER_CALL = 500;

    private static final int DATA_PER_CALL = 2 << 20;

    /** A transaction alone in its block, and the rows of the log and of the quota. */
    private static final int BYTES_PER_CALL = 1_700;

    /** log.md, Ids of deleted entries. */
    private static final Duration ID_LIFETIME = Duration.ofHours(24);

    /** The digest of an id that outlives its entry, and the framing of both. */
    private static final int KEPT_ID_BYTES = 43;

    /** @throws OperatorException unless the balance, with its refill during the client's timeout, carries the whole trim */
    void require() throws InterruptedException {
        Optional<Storage> storage = client.call(
                        "member.get", Json.object().put("name", member).put("limit", 0), MemberDetails.class)
                .member()
                .storage();
        if (storage.isPresent()) {
            Optional<String> problem = client.typedSeries("log.read", node -> problem(node, storage.get()));
            if (problem.isPresent()) {
                throw OperatorException.failure("nothing was deleted: " + problem.get());
            }
        }
    }

    private Optional<String> problem(QuorateClient node, Storage storage)
            throws RpcErrorException, IOException, InterruptedException {
        LogClient logs = new LogClient(node, Optional.empty());
        LogAnswers.LogDetails details = logs.get(log);
        ListedLog terms = details.log();
        if (details.hasBatches()
                || terms.oldest() > terms.newest()
                || (LogNames.isShared(log) && terms.retentionMillis().isEmpty())) {
            return Optional.empty(); // the chain has the answer
        }
        EntryPage first = logs.readOldest(log, 1);
        long now = first.asOf().timeMillis().millis();
        long end = Math.min(before, first.newest() + 1);
        if (terms.retentionMillis().isPresent()) {
            end = Math.min(
                    end, StartOptions.firstSince(now - terms.retentionMillis().get(), logs, first));
        }
        long count = end - first.oldest();
        if (count <= ENTRIES_PER_CALL) {
            return Optional.empty();
        }
        double each = meanCost(logs, first.oldest(), count, now);
        double refillPerMilli = (double) storage.budget()
                / node.call("chain.parameters", Json.object(), ChainParameters.class)
                        .current()
                        .storageBudgetPeriodMillis();
        // The last transaction may overdraw the balance.
        double needed = (count - ENTRIES_PER_CALL) * each;
        double lacking = needed - storage.balance();
        if (lacking < refillPerMilli * client.connection().timeout().toMillis()) {
            return Optional.empty();
        }
        long affordable = (long) (storage.balance() / each);
        long minutes = (long) Math.ceil(lacking / refillPerMilli / 60_000);
        return Optional.of("deleting " + count + " entries of " + log + " spends about " + Math.round(count * each)
                + " bytes of the storage budget, and member " + member + " has " + Math.max(0, storage.balance())
                + " left for all its writes: "
                + (affordable > 0 ? "delete a part with --before " + (first.oldest() + affordable) + ", " : "")
                + (needed < storage.budget()
                        ? "retry in " + minutes + " min, "
                        : affordable > 0 ? "" : "delete a part when it has refilled, ")
                + "or propose a shorter storage-budget-period");
    }

    /** Samples the middles of eight equal parts. */
    private double meanCost(LogClient logs, long oldest, long count, long now)
            throws RpcErrorException, IOException, InterruptedException {
        int samples = 8;
        double sum = 0;
        for (int part = 0; part < samples; part++) {
            long index = oldest + count * (2L * part + 1) / (2L * samples);
            try {
                for (LogEntry entry : logs.read(log, index, 1, Duration.ZERO).entries()) {
                    sum += cost(entry, now);
                }
            } catch (RpcErrorException e) {
                var _ = LogClient.oldestAfter(index, e); // it has expired meanwhile, and costs nothing
            }
        }
        return sum / samples;
    }

    private double cost(LogEntry entry, long now) {
        int key = TableKeys.of(LogTables.ENTRIES, LogTables.entryKey(log, entry.index()))
                .length();
        int id = 0;
        if (entry.id().isPresent()) {
            id = now - entry.timeMillis().millis() <= ID_LIFETIME.toMillis()
                    ? key
                            + KEPT_ID_BYTES
                            + Encoding.utf8(entry.member() + entry.id().get()).length
                    : TableKeys.of(
                                    LogTables.IDS,
                                    LogTables.idKey(
                                            log, entry.member(), entry.id().get()))
                            .length();
        }
        double calls = Math.max(1.0 / ENTRIES_PER_CALL, (double) entry.dataHex().length() / DATA_PER_CALL);
        return key + id + calls * BYTES_PER_CALL;
    }
}
