package io.quorate.apps.log.cli;

import io.quorate.apps.log.client.AppendConditions;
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
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Appends to one log with a key of the caller's, and does what a node does for the appends that it signs. Not thread-safe. */
final class LocalAppender {
    private final SigningClient signing;
    private final String log;
    private final AppendConditions conditions;

    /** The member that may have used the ids already; empty if they are new. */
    private final Optional<String> earlierWriter;

    private boolean logExists;

    LocalAppender(SigningClient signing, String log, AppendConditions conditions, boolean hasNewIds)
            throws InterruptedException {
        this.signing = signing;
        this.log = log;
        this.conditions = conditions;
        this.earlierWriter = hasNewIds ? Optional.empty() : signing.namespace().member();
    }

    /** Like {@link LogClient#appendAll}, with a transaction for each entry. */
    boolean appendAll(List<NewEntry> entries, Consumer<Appended> each) throws InterruptedException {
        for (NewEntry entry : entries) {
            Appended result = append(entry, Optional.empty());
            each.accept(result);
            if (result.index().isEmpty()) {
                return false;
            }
        }
        return true;
    }

    Appended append(NewEntry entry, Optional<Long> ifIndex) throws InterruptedException {
        Operation append = OperatorException.check(
                "",
                () -> LogCalls.append(log, entry.data(), Optional.of(entry.id()), ifIndex, conditions.ifRevision()));
        logExists = logExists || LogNames.isShared(log) || lookUpLog();
        if (conditions.ifExists() && !logExists) {
            throw OperatorException.failure("NO_SUCH_LOG: " + LogAnswers.noSuchLog(log));
        }
        if (logExists && earlierWriter.isPresent()) {
            Optional<Appended> earlier =
                    signing.client().typed("log.find", node -> find(node, earlierWriter.get(), entry));
            if (earlier.isPresent()) {
                return earlier.get();
            }
        }
        SigningClient.Done done = signing.perform(append);
        return Appended.of(
                log,
                done.result(LogModule.SCHEMA, result -> !result.hasTrimmed() && !result.hasAttested()),
                done.height(),
                done.id(),
                logExists);
    }

    private boolean lookUpLog() throws InterruptedException {
        return signing.client()
                .typed("log.get", node -> new LogClient(node, Optional.empty()).get(log))
                .log()
                .exists();
    }

    /** The outcome if the log has the entry. A transaction would learn the same, but spend storage budget. */
    private Optional<Appended> find(QuorateClient node, String member, NewEntry entry)
            throws RpcErrorException, IOException, InterruptedException {
        LogClient logs = new LogClient(
                node,
                signing.verifier()
                        .map(trust ->
                                new VerifyingReader(node, trust.genesis(), trust.trusted(), ReceiptTrust.RECENT)));
        Optional<Long> index = logs.find(log, member, entry.id());
        if (index.isEmpty()) {
            return Optional.empty();
        }
        try {
            EntryPage page = logs.read(log, index.get(), 1, Duration.ZERO);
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
