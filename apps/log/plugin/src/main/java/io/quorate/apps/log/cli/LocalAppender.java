package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.BatchAppender;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogAnswers.EntryPage;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcErrorException;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.LogCalls;
import io.quorate.modules.log.LogModule;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Appends to one log with a key of the caller's, and does what a node does for the appends that it signs. Not thread-safe. */
final class LocalAppender {
    private final SigningClient signing;
    private final String log;
    private final AppendConditions conditions;

    /** The member that may have used the ids already; empty if they are new. */
    private final Optional<String> earlierWriter;

    private boolean logExists;

    /** How many entries the next transaction may have. It doubles for as long as they succeed. */
    private int batchLimit = 1;

    LocalAppender(SigningClient signing, String log, AppendConditions conditions, boolean hasNewIds)
            throws InterruptedException {
        this.signing = signing;
        this.log = log;
        this.conditions = conditions;
        this.earlierWriter = hasNewIds ? Optional.empty() : signing.namespace().member();
    }

    /** Like {@link BatchAppender#appendFirst}, with one transaction. */
    List<Appended> appendFirst(List<NewEntry> entries) throws InterruptedException {
        List<NewEntry> batch = firstNew(entries);
        List<Appended> outcomes;
        try {
            outcomes = batch.isEmpty()
                    ? List.of(append(entries.getFirst(), Optional.empty()))
                    : send(batch, Optional.empty());
        } catch (OperatorException e) {
            if (batch.size() <= 1 || e.isInDoubt()) {
                throw e;
            }
            batchLimit = 1; // a window or a quota may have room for fewer entries
            return appendFirst(entries);
        }
        batchLimit = Math.min(2 * outcomes.size(), Transaction.MAX_OPERATIONS);
        return outcomes;
    }

    /** The first entries whose ids are unused. A conflict fails no transaction, so the entries after it would leave a gap. */
    private List<NewEntry> firstNew(List<NewEntry> entries) throws InterruptedException {
        requireLog();
        List<NewEntry> batch = new ArrayList<>();
        for (NewEntry entry : BatchAppender.fitting(log, entries, 1)) {
            if (batch.size() == batchLimit || indexOf(entry).isPresent()) {
                break;
            }
            batch.add(entry);
        }
        return batch;
    }

    Appended append(NewEntry entry, Optional<Long> ifIndex) throws InterruptedException {
        requireLog();
        Optional<Long> index = indexOf(entry);
        if (index.isPresent()) {
            Optional<Appended> earlier = signing.client().typed("log.read", node -> repeated(node, index.get(), entry));
            if (earlier.isPresent()) {
                return earlier.get();
            }
        }
        return send(List.of(entry), ifIndex).getFirst();
    }

    private Operation call(NewEntry entry, Optional<Long> ifIndex) {
        return OperatorException.check(
                "",
                () -> LogCalls.append(log, entry.data(), Optional.of(entry.id()), ifIndex, conditions.ifRevision()));
    }

    private List<Appended> send(List<NewEntry> entries, Optional<Long> ifIndex) throws InterruptedException {
        SigningClient.Done done = signing.perform(
                entries.stream().map(entry -> call(entry, ifIndex)).toArray(Operation[]::new));
        return done
                .results(entries.size(), LogModule.SCHEMA, result -> !result.hasTrimmed() && !result.hasAttested())
                .stream()
                .map(result -> Appended.of(log, result, done.height(), done.id(), logExists))
                .toList();
    }

    private void requireLog() throws InterruptedException {
        logExists = logExists || LogNames.isShared(log) || lookUpLog();
        if (conditions.ifExists() && !logExists) {
            throw OperatorException.failure("NO_SUCH_LOG: " + LogAnswers.noSuchLog(log));
        }
    }

    private boolean lookUpLog() throws InterruptedException {
        return signing.client()
                .typed("log.get", node -> new LogClient(node, Optional.empty()).get(log))
                .log()
                .exists();
    }

    /** The index of the entry that has this one's id. */
    private Optional<Long> indexOf(NewEntry entry) throws InterruptedException {
        return logExists && earlierWriter.isPresent()
                ? signing.client().typed("log.find", node -> reader(node).find(log, earlierWriter.get(), entry.id()))
                : Optional.empty();
    }

    private LogClient reader(QuorateClient node) {
        return new LogClient(
                node,
                signing.verifier()
                        .map(trust ->
                                new VerifyingReader(node, trust.genesis(), trust.trusted(), ReceiptTrust.RECENT)));
    }

    /** The outcome if the log has the entry at this index. A transaction would learn the same, but spend storage budget. */
    private Optional<Appended> repeated(QuorateClient node, long index, NewEntry entry)
            throws RpcErrorException, IOException, InterruptedException {
        try {
            EntryPage page = reader(node).read(log, index, 1, Duration.ZERO);
            return page.entries().stream()
                    .filter(found -> found.dataHex().equals(entry.data()))
                    .map(found -> Appended.found(log, found.index(), page.asOf().height()))
                    .findFirst();
        } catch (RpcErrorException e) {
            if (e.data("oldest").isEmpty()) {
                throw e;
            }
            return Optional.empty(); // the entry is deleted, so only the chain can compare its data
        }
    }
}
