package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Proposal;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Forwards each new certificate once to the peers that have not shown within Delta/4 that they hold it, and each
 * proposal to the next leader. Most peers form a certificate themselves, so the wait saves nearly all of this traffic.
 * See consensus.md, Relay and Fetch.
 *
 * <p>When the queue is full, the oldest entry is dropped. The answers to status messages make up for that.
 */
public final class Relay {
    private static final int CAPACITY = 1_024;

    /**
     * An entry is due after this many ticks of the relay's own timer. A tick is half of the delay, and the first one
     * may be partial.
     */
    private static final int DUE_TICKS = 3;

    private final Peers peers;
    private final Network network;
    private final Timers timers;

    /** The entries that are not due yet, oldest first. */
    private final Deque<Entry> waiting = new ArrayDeque<>();

    private Duration period;
    private boolean armed;
    private long tick;

    private sealed interface Entry {
        /** Returns the timer tick in which the entry was added. */
        long tick();

        record OfCertificate(long tick, Certificate certificate) implements Entry {}

        record OfProposal(long tick, Proposal proposal, ValidatorIndex nextLeader) implements Entry {}
    }

    /** Creates a relay that forwards an entry after between 2/8 and 3/8 of {@code delta}. */
    public Relay(Peers peers, Network network, Timers timers, Duration delta) {
        this.peers = peers;
        this.network = network;
        this.timers = timers;
        setDelta(delta);
    }

    /** Sets the Delta of the current epoch. */
    public void setDelta(Duration delta) {
        period = delta.dividedBy(8);
    }

    /** Adds a certificate that was formed here or received for the first time. */
    public void add(Certificate certificate) {
        enqueue(new Entry.OfCertificate(tick, certificate));
    }

    /** Adds a proposal that was received for the first time. */
    public void add(Proposal proposal, ValidatorIndex nextLeader) {
        enqueue(new Entry.OfProposal(tick, proposal, nextLeader));
    }

    private void enqueue(Entry entry) {
        if (waiting.size() >= CAPACITY) {
            waiting.removeFirst();
        }
        waiting.addLast(entry);
        arm();
    }

    private void arm() {
        // All entries share one timer. With a timer for each, every certificate would wake the replica a second time.
        if (!armed) {
            armed = true;
            timers.arm(new Timer.Relay(), period);
        }
    }

    /**
     * Forwards the entries that are due. The replica calls this when the timer fires.
     *
     * @param newest the highest finalization held; lower ones are not forwarded any more
     * @param voted whether a validator is known to have voted for a subject
     */
    public void onTimer(ValidatorSet set, Optional<Certificate> newest, BiPredicate<ValidatorIndex, Subject> voted) {
        armed = false;
        tick++;
        for (Entry entry = waiting.peekFirst(); entry != null && entry.tick() + DUE_TICKS <= tick; ) {
            waiting.removeFirst();
            forward(entry, set, newest, voted);
            entry = waiting.peekFirst();
        }
        if (!waiting.isEmpty()) {
            arm();
        }
    }

    private void forward(
            Entry entry, ValidatorSet set, Optional<Certificate> newest, BiPredicate<ValidatorIndex, Subject> voted) {
        if (entry instanceof Entry.OfCertificate of) {
            Certificate certificate = of.certificate();
            boolean superseded = certificate.kind() == VoteKind.FINALIZE
                    && newest.map(other -> other.round().isAfter(certificate.round()))
                            .orElse(false);
            for (PeerId peer : peers.all()) {
                if (!superseded && !peers.hasOrIsPast(peer, certificate)) {
                    network.send(peer, new Message.CertificateMessage(certificate));
                }
            }
        } else if (entry instanceof Entry.OfProposal of) {
            Subject subject = of.proposal().vote().subject();
            if (!voted.test(of.nextLeader(), subject)) {
                peers.of(of.nextLeader(), set)
                        .filter(peer -> peers.validator(peer, set)
                                .filter(of.proposal().vote().validator()::equals)
                                .isEmpty())
                        .ifPresent(peer ->
                                network.send(peer, new Message.ProposalMessage(of.proposal(), Optional.empty())));
            }
        }
    }
}
