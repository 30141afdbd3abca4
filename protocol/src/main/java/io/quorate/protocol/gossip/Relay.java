package io.quorate.protocol.gossip;

import io.quorate.protocol.port.Network;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.Timers;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gets each new certificate to the peers that lack it, and each proposal to the next leader. Most validators form a
 * certificate themselves, so it is announced to them, and they request it if they need it. Announcements are only
 * hints: a few holders send it a round trip later to the peers that have not shown that they hold it, and in the end
 * all do. See consensus.md, Relay and Fetch.
 *
 * <p>When a queue is full, its oldest entry is dropped. The answers to status messages make up for that.
 */
public final class Relay {
    private static final int CAPACITY = 1_024;

    /**
     * Nothing is sent unasked before this many ticks of the relay's own timer. A tick is an eighth of Delta, and the
     * first one may be partial.
     */
    private static final int DUE_TICKS = 3;

    /** The number of validators that send a certificate to a peer after a round trip. */
    private static final int EARLY_SENDERS = 2;

    /** The others send it after this many repair ticks of the replica, in which every peer has sent a status. */
    private static final int LATE_REPAIR_TICKS = 12;

    /** After a finalization that was not unanimous, this many are announced even if they are. */
    private static final int ANNOUNCED_FINALIZATIONS = 16;

    private final Peers peers;
    private final Network network;
    private final Timers timers;
    private final Supplier<BlockTime> clock;
    private final AnnouncedCertificates announced;
    private final MessageDelay delay = new MessageDelay();
    private final RecentSubjects ownFinalizeVotes = new RecentSubjects();

    // Each queue has its oldest entry first. A certificate moves from the second to the third.
    private final Deque<NewProposal> proposals = new ArrayDeque<>();
    private final Deque<HeldCertificate> certificates = new ArrayDeque<>();
    private final Deque<LateCertificate> late = new ArrayDeque<>();

    private Duration delta;
    private boolean armed;
    private long tick;
    private long repairTick;
    private int finalizationsToAnnounce;

    /** What the relay needs to know of its replica when a timer fires. */
    public interface Holder {
        /** Returns the current epoch. */
        Epoch epoch();

        /** Returns the validators of the current epoch. */
        ValidatorSet set();

        /** Returns the replica's index, if it is one of them. */
        Optional<ValidatorIndex> self();

        /** Returns the highest finalization held. Lower ones are not relayed any more. */
        Optional<Certificate> newest();

        /** Returns whether a validator is known to have voted for a proposal. */
        boolean hasVoted(ValidatorIndex validator, Subject subject);

        /** Returns whether the replica needs an announced certificate. */
        boolean isMissing(Announcement announcement);

        /** Sends the replica's status to all peers. */
        void broadcastStatus();
    }

    private record NewProposal(long tick, Proposal proposal, ValidatorIndex nextLeader) {}

    private static final class HeldCertificate {
        private final long tick;
        private final Certificate certificate;
        private final Set<PeerId> sentTo = new TreeSet<>();
        private boolean announced;

        HeldCertificate(long tick, Certificate certificate) {
            this.tick = tick;
            this.certificate = certificate;
        }
    }

    private record LateCertificate(long repairTick, HeldCertificate held) {}

    /** Creates the relay of one replica. */
    public Relay(Peers peers, Network network, Timers timers, Supplier<BlockTime> clock, Duration delta) {
        this.peers = peers;
        this.network = network;
        this.timers = timers;
        this.clock = clock;
        this.delta = delta;
        this.announced = new AnnouncedCertificates(network);
    }

    /** Sets the Delta of the current epoch. */
    public void setDelta(Duration delta) {
        this.delta = delta;
    }

    /** Adds a certificate that was formed here or received for the first time. */
    public void add(Certificate certificate) {
        delay.onCertificate(certificate.subject(), clock.get());
        enqueue(certificates, new HeldCertificate(tick, certificate));
        arm();
    }

    /** Adds a proposal that was received for the first time. */
    public void add(Proposal proposal, ValidatorIndex nextLeader) {
        enqueue(proposals, new NewProposal(tick, proposal, nextLeader));
        arm();
    }

    /** Records a vote that this replica sends to all peers. It announces the certificates that it rests on. */
    public void onOwnVote(Subject vote) {
        if (vote.kind() == VoteKind.FINALIZE) {
            ownFinalizeVotes.add(vote);
        }
        for (HeldCertificate entry : certificates) {
            Certificate certificate = entry.certificate;
            entry.announced |= certificate.kind() != VoteKind.FINALIZE
                    && (vote.round().isAfter(certificate.round())
                            || (vote.kind() == VoteKind.FINALIZE
                                    && certificate.subject().equals(vote.as(VoteKind.NOTARIZE))));
        }
    }

    /** Records a vote that came from its author. */
    public void onVote(PeerId author, Subject vote, Holder holder) {
        announced.onVote(vote);
        onAnnounced(author, Announcement.of(vote), holder);
    }

    /** Records an announcement of a peer that is a validator. */
    public void onAnnounced(PeerId validator, Announcement announcement, Holder holder) {
        if (holder.isMissing(announcement)) {
            announced.add(validator, announcement, tick, holder::isMissing);
            arm();
        }
    }

    /** Returns whether every validator has voted for each of the recent finalizations. */
    public boolean isSteady() {
        return finalizationsToAnnounce == 0;
    }

    /** Returns whether a certificate is so new that peers are probably about to form it. */
    public boolean isNew(Certificate certificate) {
        return certificates.stream()
                .anyMatch(entry -> entry.certificate.subject().equals(certificate.subject()));
    }

    private static <T> void enqueue(Deque<T> queue, T entry) {
        if (queue.size() >= CAPACITY) {
            queue.removeFirst();
        }
        queue.addLast(entry);
    }

    private void arm() {
        // All entries share one timer. With a timer for each, every certificate would wake the replica a second time.
        if (!armed) {
            armed = true;
            timers.arm(new Timer.Relay(), period());
        }
    }

    private Duration period() {
        return delta.dividedBy(8);
    }

    /** Announces, requests and sends what is due. The replica calls this when the timer fires. */
    public void onTimer(Holder holder) {
        armed = false;
        tick++;
        long roundTrip = delay.roundTrip(delta).toNanos() / period().toNanos();
        // A request is given at least the rest of its tick to be answered.
        announced.onTick(tick, roundTrip + 1, holder::isMissing);
        announce(holder);
        while (!proposals.isEmpty() && proposals.getFirst().tick() + DUE_TICKS <= tick) {
            forward(proposals.removeFirst(), holder);
        }
        for (HeldCertificate entry : certificates) {
            if (entry.tick + DUE_TICKS == tick) {
                send(entry, holder, peer -> !takesAnnouncements(peer, entry.certificate, holder));
            }
        }
        while (!certificates.isEmpty() && certificates.getFirst().tick + DUE_TICKS + roundTrip <= tick) {
            sendEarly(certificates.removeFirst(), holder);
        }
        if (!proposals.isEmpty() || !certificates.isEmpty() || !announced.isIdle()) {
            arm();
        }
    }

    /** Sends the certificates that peers have still not shown. The replica calls this in each repair tick. */
    public void onRepairTick(Holder holder) {
        repairTick++;
        while (!late.isEmpty() && late.getFirst().repairTick() + LATE_REPAIR_TICKS <= repairTick) {
            send(late.removeFirst().held(), holder, peer -> true);
        }
    }

    /** Sends a status if this replica holds a certificate that none of its votes has announced. */
    private void announce(Holder holder) {
        // consensus.md, Relay: while all validators vote to finalize, each forms the finalizations itself.
        if (holder.self().isPresent()
                && certificates.stream()
                        .anyMatch(entry -> !entry.announced
                                && !(entry.certificate.kind() == VoteKind.FINALIZE && isSteady())
                                && !isSuperseded(entry.certificate, holder))) {
            holder.broadcastStatus();
            certificates.forEach(entry -> entry.announced = true);
        }
    }

    /** Returns whether this replica and a peer are both validators in the epoch of a certificate, which still lasts. */
    private boolean takesAnnouncements(PeerId peer, Certificate certificate, Holder holder) {
        return holder.self().isPresent()
                && certificate.round().epoch().equals(holder.epoch())
                && peers.validator(peer, holder.set()).isPresent();
    }

    private void sendEarly(HeldCertificate entry, Holder holder) {
        Certificate certificate = entry.certificate;
        if (holder.self().isEmpty() || !certificate.round().epoch().equals(holder.epoch())) {
            send(entry, holder, peer -> true);
            return;
        }
        ValidatorSet set = holder.set();
        ValidatorIndex self = holder.self().get();
        boolean unanimous = false;
        if (certificate.kind() == VoteKind.FINALIZE) {
            unanimous = ownFinalizeVotes.contains(certificate.subject())
                    && peers.haveAllVoted(certificate.subject(), set, self);
            finalizationsToAnnounce = unanimous ? Math.max(0, finalizationsToAnnounce - 1) : ANNOUNCED_FINALIZATIONS;
        }
        if (!unanimous) {
            // Nobody can request a certificate that was not announced, so its holder cannot leave it to others.
            send(
                    entry,
                    holder,
                    peer -> !entry.announced
                            || peers.validator(peer, set)
                                    .filter(receiver -> isEarlySender(self, receiver, certificate, set))
                                    .isPresent());
        }
        enqueue(late, new LateCertificate(repairTick, entry));
    }

    /** The early senders differ for each receiver and view, so that the work is spread over all validators. */
    private static boolean isEarlySender(
            ValidatorIndex sender, ValidatorIndex receiver, Certificate certificate, ValidatorSet set) {
        int others = Math.max(1, set.size() - 1);
        int distance = Math.floorMod(sender.number() - receiver.number(), set.size());
        return Math.floorMod(distance - certificate.view().number(), others) < EARLY_SENDERS;
    }

    private static boolean isSuperseded(Certificate certificate, Holder holder) {
        return certificate.kind() == VoteKind.FINALIZE
                && holder.newest()
                        .filter(other -> other.round().isAfter(certificate.round()))
                        .isPresent();
    }

    /** Sends a certificate to those of the receivers that have not shown it, and to each only once. */
    private void send(HeldCertificate entry, Holder holder, Predicate<PeerId> receivers) {
        if (isSuperseded(entry.certificate, holder)) {
            return;
        }
        Message message = new Message.CertificateMessage(entry.certificate);
        for (PeerId peer : peers.all()) {
            if (receivers.test(peer) && !peers.hasOrIsPast(peer, entry.certificate) && entry.sentTo.add(peer)) {
                network.send(peer, message);
            }
        }
    }

    private void forward(NewProposal entry, Holder holder) {
        ValidatorSet set = holder.set();
        Proposal proposal = entry.proposal();
        if (!holder.hasVoted(entry.nextLeader(), proposal.vote().subject())) {
            peers.of(entry.nextLeader(), set)
                    .filter(peer -> peers.validator(peer, set)
                            .filter(proposal.vote().validator()::equals)
                            .isEmpty())
                    .ifPresent(peer -> network.send(peer, new Message.ProposalMessage(proposal, Optional.empty())));
        }
    }
}
