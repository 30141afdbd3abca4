package io.quorate.node.log;

import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.staking.EpochEnd;
import io.quorate.node.health.ValidatorNames;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.NullifyReason;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.SigningChange;
import io.quorate.protocol.types.TransactionId;
import io.quorate.protocol.types.TransactionResult;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs consensus events for operators. A final block with transactions is one line, unless the chain is so busy that these would flood the
 * log. Several blocks then share a line, as do the empty blocks of a minute.
 */
public final class LogObserver implements Observer {
    private static final Logger LOG = LoggerFactory.getLogger("quorate.consensus");
    /** A busy chain gets one line in this time, after a burst of {@link #BURST_LINES}. */
    private static final long LINE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int BURST_LINES = 10;
    private static final int MAX_NAMED_SIGNERS = 7;
    private static final long IDLE_LINE_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final ValidatorNames names;
    private final LongSupplier nanoClock;
    /** Each leader's invalid proposals cause one warning a minute. Further ones are debug lines. */
    private final LogRateLimit invalidWarnings;

    /** A validator that is down fails every view that it leads, so each leader and reason gets one line a minute. */
    private final LogRateLimit nullifications;

    private long lastNanos;

    /** The time at which the lines so far would have been written at the steady rate. */
    private long paidUntilNanos;

    private long blocks;
    private long transactions;

    public LogObserver(ValidatorNames names, LongSupplier nanoClock) {
        this.names = names;
        this.nanoClock = nanoClock;
        this.invalidWarnings = new LogRateLimit(1, Duration.ofMinutes(1), nanoClock);
        this.nullifications = new LogRateLimit(1, Duration.ofMinutes(1), nanoClock);
        this.lastNanos = nanoClock.getAsLong() - IDLE_LINE_INTERVAL_NANOS;
        this.paidUntilNanos = lastNanos;
    }

    @Override
    public void nullified(Round round, ValidatorIndex leader, NullifyReason reason) {
        LOG.atLevel(nullifications.tryLog(leader + " " + reason) ? Level.INFO : Level.DEBUG)
                .log(
                        "view {}, led by {}, was nullified: {} ({})",
                        round,
                        names.of(round.epoch(), leader),
                        reason.text(),
                        reason.label());
    }

    @Override
    public void signingChanged(SigningChange change) {
        LOG.info("{}", change.text());
    }

    @Override
    public void refused(VoteSubject subject, Rejection rejection) {
        LOG.error("refused to sign {}: {}", subject, rejection.message());
    }

    @Override
    public void silenced(String proof) {
        LOG.error(
                "another node runs with this validator's key: {}. This node signs nothing more, even after a restart."
                        + " Stop one of the two nodes permanently; if this one is to be kept, stop it too, "
                        + "run 'quorate key protection resume', and start it again",
                proof);
    }

    @Override
    public void invalid(Round round, ValidatorIndex leader, Block block, Rejection rejection) {
        // Views fail at the speed of the network while validators disagree about a result.
        LOG.atLevel(invalidWarnings.tryLog(leader.toString()) ? Level.WARN : Level.DEBUG)
                .log(
                        "view {}: the proposal of {} is invalid and was nullified: {}",
                        round,
                        names.of(round.epoch(), leader),
                        rejection.message());
    }

    @Override
    public void unproposable(Round round, Optional<TransactionId> culprit, String reason) {
        LOG.error(
                "view {}: this node's own block failed, which is a bug: {}; {}",
                round,
                reason,
                culprit.map(id -> "transaction " + id + " caused it and was dropped")
                        .orElse("it proposes nothing"));
    }

    @Override
    public void evidenceFound(Evidence evidence) {
        LOG.warn(
                "{} {} proven Byzantine in view {} ({}): {}; the evidence is gossiped and submitted to the " + "chain",
                evidence.accused().stream()
                        .map(accused -> names.of(evidence.round().epoch(), accused))
                        .collect(Collectors.joining(", ")),
                evidence.accused().size() == 1 ? "is" : "are",
                evidence.round(),
                evidence.misbehaviour().label(),
                proof(evidence));
    }

    private static String proof(Evidence evidence) {
        if (evidence instanceof Evidence.ConflictingVotes votes) {
            return "it voted to " + ViewLog.words(votes.first().subject()) + " and to "
                    + ViewLog.words(votes.second().subject())
                    + (ViewLog.words(votes.first().subject())
                                    .equals(ViewLog.words(votes.second().subject()))
                            ? " on another parent"
                            : "");
        }
        if (evidence instanceof Evidence.InvalidTransaction invalid) {
            return "its block " + invalid.header().id().shortHex() + " has an invalid signature in "
                    + invalid.transaction();
        }
        if (evidence instanceof Evidence.ConflictingCertificates certificates) {
            return "they signed both certificates, " + certificates.first().subject() + " and "
                    + certificates.second().subject();
        }
        return "the header of its block "
                + evidence.votes().getFirst().subject().block().shortHex() + " is over the limits";
    }

    private static void slashed(Block block, Map<String, String> fields) {
        LOG.warn(
                "block {} slashes {} for {} in view {}/{}: it loses {} of its stake, keeps {} and is {} (evidence {})",
                block.height(),
                part(fields, "name"),
                part(fields, "reason"),
                part(fields, "epoch"),
                part(fields, "view"),
                part(fields, "penalty"),
                part(fields, "stake"),
                part(fields, "status"),
                part(fields, "evidence"));
    }

    /** validators.md, Faults: the last validator stays in the set, and the log must make this obvious. */
    private static void kept(Block block, Map<String, String> fields) {
        LOG.warn(
                "block {}: {} is the last validator and STAYS IN THE SET although it is {}: an empty set "
                        + "could finalize nothing. Add other validators (quorate validator join)",
                block.height(),
                part(fields, "name"),
                part(fields, "reason"));
    }

    private static void epochEnded(Block block, Map<String, String> fields, List<Application.Event> events) {
        String changes = setChanges(events);
        if (!changes.isEmpty()) {
            LOG.info(
                    "validator set changed after {}: {}; now {} validators with power {}",
                    block,
                    changes,
                    part(fields, "validators"),
                    part(fields, "power"));
        } else {
            LOG.info(
                    "epoch {} ends with {}: validator set unchanged ({} validators)",
                    part(fields, "epoch"),
                    block,
                    part(fields, "validators"));
        }
    }

    static String setChanges(List<Application.Event> events) {
        return events.stream()
                .filter(event ->
                        event.name().equals(EpochEnd.JOINED) || event.name().equals(EpochEnd.LEFT))
                .map(LogObserver::change)
                .collect(Collectors.joining(", "));
    }

    private static String change(Application.Event event) {
        String name = part(event.fields(), "name");
        return (event.name().equals(EpochEnd.JOINED) ? "added " : "removed ")
                + (name.isEmpty() ? part(event.fields(), "account") : name);
    }

    private static String part(Map<String, String> fields, String name) {
        return fields.getOrDefault(name, "?");
    }

    @Override
    public void finalized(
            Round round,
            Block block,
            List<TransactionResult> results,
            List<Application.Event> events,
            Optional<Certificate> certificate) {
        blocks++;
        transactions += block.transactions().size();
        long now = nanoClock.getAsLong();
        boolean isDue = transactions > 0
                ? paidUntilNanos - now < BURST_LINES * LINE_INTERVAL_NANOS
                : now - lastNanos >= IDLE_LINE_INTERVAL_NANOS;
        if (isDue) {
            logFinal(block, certificate);
            paidUntilNanos = (paidUntilNanos - now > 0 ? paidUntilNanos : now) + LINE_INTERVAL_NANOS;
            lastNanos = now;
            blocks = 0;
            transactions = 0;
        }
        for (Application.Event event : events) {
            if (event.name().equals(EvidenceRules.VALIDATOR_SLASHED)) {
                slashed(block, event.fields());
            } else if (event.name().equals(EpochEnd.VALIDATOR_KEPT)) {
                kept(block, event.fields());
            } else if (event.name().equals(EpochEnd.EPOCH_ENDED)) {
                epochEnded(block, event.fields(), events);
            } else if (!GovernanceLog.write(block.height(), event)) {
                LOG.debug("{} {}", event.name(), event.fields());
            }
        }
    }

    private void logFinal(Block block, Optional<Certificate> certificate) {
        int own = block.transactions().size();
        String before = blocks > 1
                ? " (" + (blocks - 1) + (blocks == 2 ? " block" : " blocks") + " with " + count(transactions - own)
                        + " since the last line)"
                : "";
        LOG.info(
                "finalized block {} {} with {}: proposed by {}, {}{}",
                block.height(),
                block.id().shortHex(),
                count(own),
                names.of(block.header().epoch(), block.header().proposer()),
                certificate
                        .map(known -> signers(names, known) + " in view " + known.round())
                        .orElse("final through a later block"),
                before);
    }

    static String signers(ValidatorNames names, Certificate certificate) {
        Epoch epoch = certificate.round().epoch();
        Signers signers = certificate.signers();
        String who = signers.count() > MAX_NAMED_SIGNERS
                ? signers.count() + " validators"
                : signers.indexes().stream()
                        .map(index -> names.of(epoch, index))
                        .collect(Collectors.joining(", "));
        return "signed by " + who
                + names.set(epoch)
                        .map(set -> " with power " + set.powerOf(signers) + " of " + set.total())
                        .orElse("");
    }

    static String count(long transactions) {
        return transactions + (transactions == 1 ? " transaction" : " transactions");
    }
}
