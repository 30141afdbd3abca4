package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.AppendTransaction;
import io.quorate.apps.log.client.BatchAppender;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogAnswers.Appended;
import io.quorate.apps.log.client.LogClient;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.module.Operation;
import io.quorate.cli.options.ReceiptTrust;
import io.quorate.cli.transactions.SigningClient;
import io.quorate.client.QuorateClient;
import io.quorate.client.VerifyingReader;
import io.quorate.modules.log.LogNames;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Transaction;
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

    private Optional<Boolean> hasBatches = Optional.empty();

    /** Before version 3, how many entries the next transaction may have. It doubles for as long as they succeed. */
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
        requireLog();
        Optional<Appended> earlier = earlier(entries.getFirst());
        if (earlier.isPresent()) {
            return List.of(earlier.get());
        }
        if (hasBatches()) {
            return send(entries, Optional.empty());
        }
        List<NewEntry> batch = firstNew(entries);
        List<Appended> outcomes;
        try {
            outcomes = send(batch.isEmpty() ? entries.subList(0, 1) : batch, Optional.empty());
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

    /** The first entries whose ids are unused. A conflict fails no transaction, so the appends after it would leave a gap. */
    private List<NewEntry> firstNew(List<NewEntry> entries) throws InterruptedException {
        List<NewEntry> batch = new ArrayList<>();
        for (NewEntry entry : entries) {
            if (batch.size() == batchLimit || indexOf(entry).isPresent()) {
                break;
            }
            batch.add(entry);
        }
        return batch;
    }

    Appended append(NewEntry entry, Optional<Long> ifIndex) throws InterruptedException {
        requireLog();
        Optional<Appended> earlier = earlier(entry);
        return earlier.isPresent()
                ? earlier.get()
                : send(List.of(entry), ifIndex).getFirst();
    }

    private Optional<Appended> earlier(NewEntry entry) throws InterruptedException {
        return logExists && earlierWriter.isPresent()
                ? signing.client().typed("log.read", node -> reader(node).earlier(log, earlierWriter.get(), entry))
                : Optional.empty();
    }

    private List<Appended> send(List<NewEntry> entries, Optional<Long> ifIndex) throws InterruptedException {
        boolean isBatch = hasBatches();
        AppendTransaction calls = OperatorException.check(
                "",
                () -> AppendTransaction.of(
                        log,
                        entries,
                        ifIndex,
                        conditions,
                        isBatch,
                        signing.signer().publicKey()));
        SigningClient.Done done = signing.perform(calls.operations().toArray(Operation[]::new));
        List<Appended> outcomes;
        try {
            outcomes = calls.outcomes(done.result(), done.height(), logExists);
        } catch (IllegalArgumentException e) {
            throw OperatorException.failure(String.valueOf(e.getMessage()), e);
        }
        return outcomes.isEmpty()
                ? List.of(earlier(entries.getFirst())
                        .orElseThrow(() -> OperatorException.failure("SEQUENCE_USED: " + LogAnswers.SEQUENCE_USED)))
                : outcomes;
    }

    private boolean hasBatches() throws InterruptedException {
        if (hasBatches.isEmpty()) {
            var _ = lookUpLog();
        }
        return hasBatches.orElseThrow();
    }

    private void requireLog() throws InterruptedException {
        logExists = logExists || LogNames.isShared(log) || lookUpLog();
        if (conditions.ifExists() && !logExists) {
            throw OperatorException.failure("NO_SUCH_LOG: " + LogAnswers.noSuchLog(log));
        }
    }

    private boolean lookUpLog() throws InterruptedException {
        LogAnswers.LogDetails details =
                signing.client().typed("log.get", node -> new LogClient(node, Optional.empty()).get(log));
        hasBatches = Optional.of(details.hasBatches());
        return details.log().exists();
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
}
