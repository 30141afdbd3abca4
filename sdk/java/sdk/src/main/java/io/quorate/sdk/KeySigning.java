package io.quorate.sdk;

import io.quorate.apps.log.client.AppendConditions;
import io.quorate.apps.log.client.AppendTransaction;
import io.quorate.apps.log.client.LogAnswers;
import io.quorate.apps.log.client.LogProducer;
import io.quorate.apps.log.client.NewEntry;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Operation;
import io.quorate.client.About;
import io.quorate.client.RpcErrorException;
import io.quorate.client.Submission;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.log.LogFailures;
import io.quorate.modules.log.LogFailuresV3;
import io.quorate.modules.log.LogNames;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/** Signs with the caller's key. A retry submits the same transaction, so it is safe at any node. */
final class KeySigning implements Signing {
    /** It must cover an outage that the client waits for, and is the time for which an unknown outcome can still change. */
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(2);

    /** A node refuses a transaction that expires more than an hour after its newest block. */
    private static final Duration MAX_LIFETIME = Duration.ofMinutes(45);

    /** Asking a node for the time with each transaction would cost a round trip. */
    private static final Duration EXPIRY_REUSE = Duration.ofMinutes(1);

    private static final Duration VERSION_REUSE = Duration.ofSeconds(1);
    private static final Duration WAIT = Duration.ofSeconds(5);

    private final ChainAccess chain;
    private final Signer signer;
    private final Duration lifetime;

    /** A log never ceases to exist. */
    private final Set<String> existingLogs = ConcurrentHashMap.newKeySet();

    private volatile boolean hasBatches;
    private volatile long versionAskedNanos = System.nanoTime() - 2 * VERSION_REUSE.toNanos();
    private volatile Optional<Expiry> expiry = Optional.empty();

    private record Expiry(BlockTime time, long sinceNanos) {}

    KeySigning(ChainAccess chain, Signer signer) {
        this.chain = chain;
        this.signer = signer;
        long millis =
                Math.max(MIN_LIFETIME.toMillis(), chain.retries().timeout().toMillis());
        this.lifetime =
                Duration.ofMillis(Math.min(millis, MAX_LIFETIME.toMillis())).plus(EXPIRY_REUSE);
    }

    @Override
    public Executed execute(Operation operation, String method, ObjectNode parameters) {
        Write write = new Write(List.of(operation));
        return chain.retries().repeat(write.effect, () -> {
            Execution done = write.attempt();
            return new Executed(done.height().number(), done.resultOf(operation, chain));
        });
    }

    @Override
    public Appender appender(String log, AppendConditions conditions) {
        return (entries, ifIndex) -> {
            if (conditions.ifExists() && !LogNames.isShared(log) && !existingLogs.contains(log)) {
                requireLog(log);
            }
            AppendTransaction calls = transaction(log, entries, ifIndex, conditions);
            Write write = new Write(calls.operations());
            try {
                return chain.retries().repeat(write.effect, () -> appended(calls, write.attempt()));
            } catch (QuorateException e) {
                Optional<LogProducer> sealed = entries.getFirst()
                        .producer()
                        .filter(LogProducer::isTemporary)
                        .filter(_ -> e.code().equals(Optional.of(LogFailuresV3.FENCED.code())));
                sealed.orElseThrow(() -> e).retire();
                return appender(log, conditions).appendFirst(entries, ifIndex);
            }
        };
    }

    private AppendTransaction transaction(
            String log, List<NewEntry> entries, Optional<Long> ifIndex, AppendConditions conditions) {
        // Asking an older chain with each transaction would cost a round trip.
        if (!hasBatches
                && (System.nanoTime() - versionAskedNanos > VERSION_REUSE.toNanos()
                        || entries.getFirst().producer().isPresent())) {
            hasBatches = chain.retries().read(() -> chain.logs().get(log)).hasBatches();
            versionAskedNanos = System.nanoTime();
        }
        try {
            return AppendTransaction.of(log, entries, ifIndex, conditions, hasBatches, signer.publicKey());
        } catch (IllegalArgumentException e) {
            throw refusal(LogNames.isPrivate(log) ? "PRIVATE_LOG" : "OLD_LOG_MODULE", String.valueOf(e.getMessage()));
        }
    }

    private List<LogAnswers.Appended> appended(AppendTransaction calls, Execution done)
            throws RpcErrorException, IOException, InterruptedException {
        if (done.result() instanceof TransactionResult.Failed failed) {
            throw Execution.rejection(failed, chain);
        }
        List<LogAnswers.Appended> outcomes = calls.outcomes((TransactionResult.Ok) done.result(), done.height(), false);
        if (!outcomes.isEmpty()) {
            return outcomes;
        }
        About row =
                new About.TableEntry(Members.KEYS, signer.publicKey().address().toHex());
        String member = Members.KEYS
                .decode(((Receipt.Entry) chain.reader().prove(row).claim())
                        .value()
                        .orElseThrow())
                .getMember();
        return List.of(chain.logs()
                .earlier(calls.log(), member, calls.entries().getFirst())
                .orElseThrow(() -> refusal("SEQUENCE_USED", LogAnswers.SEQUENCE_USED)));
    }

    private QuorateException refusal(String code, String message) {
        return new QuorateException(
                FailureFacts.ofRule(code, message, chain.client().connection().url()), false, null);
    }

    /** The chain has no such condition, so a node checks it for the appends that it signs. */
    private void requireLog(String log) {
        if (!chain.retries().read(() -> chain.logs().get(log)).log().exists()) {
            throw refusal(LogFailures.NOT_SHARED.code(), LogAnswers.noSuchLog(log));
        }
        existingLogs.add(log);
    }

    private BlockTime expiry() throws RpcErrorException, IOException, InterruptedException {
        long now = System.nanoTime();
        Optional<Expiry> known = expiry.filter(last -> now - last.sinceNanos() < EXPIRY_REUSE.toNanos());
        if (known.isEmpty()) {
            known = Optional.of(new Expiry(chain.client().expiry(lifetime), now));
            expiry = known;
        }
        return known.orElseThrow().time();
    }

    /** Operations that take effect at most once, in one transaction. Not thread-safe. */
    private final class Write {
        private final Effect effect = new Effect();
        private List<Operation> operations;

        /** Only a proof of its failure allows signing another. */
        private Optional<Transaction> signed = Optional.empty();

        Write(List<Operation> operations) {
            this.operations = operations;
        }

        /** If an operation after the first fails, those before it are executed without it. */
        Execution attempt() throws RpcErrorException, IOException, InterruptedException {
            Execution done = Execution.ofOwn(chain, finalized());
            if (done.result() instanceof TransactionResult.Failed failed) {
                effect.exclude();
                signed = Optional.empty();
                if (failed.operation() > 0) {
                    operations = operations.subList(0, failed.operation());
                    return attempt();
                }
            }
            return done;
        }

        private Transaction finalized() throws RpcErrorException, IOException, InterruptedException {
            if (signed.isEmpty()) {
                TransactionBuilder builder =
                        new TransactionBuilder(chain.genesis().chain(), expiry());
                operations.forEach(builder::add);
                signed = Optional.of(builder.sign(signer));
            }
            Transaction transaction = signed.orElseThrow();
            if (!(effect.send(() -> chain.client().submit(transaction, WAIT)) instanceof Submission.Executed)) {
                throw new IOException("the transaction " + transaction.id() + " is not final");
            }
            return transaction;
        }
    }
}
