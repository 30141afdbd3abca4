package io.quorate.node.health;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.consensus.ConsensusConfig;
import io.quorate.protocol.port.Observer;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Records whose votes of the last views have reached this node. {@link Participation} says what follows from that.
 *
 * <p>A vote counts only for its own view, and only if it was verified or came over its author's own connection. So nobody can
 * make another validator look alive, and recording costs no signature check. Thread-safe; the lock is never held while the store
 * is read.
 */
public final class VoteHistory implements Observer {
    /** How many views are kept. */
    public static final int MAX_VIEWS = 300;

    private final Function<Epoch, Optional<ValidatorSet>> sets;
    private final Function<PublicKey, String> names;
    private final Supplier<Duration> delta;
    private final LongSupplier nanos;

    /** The views that this node has entered or passed, oldest first. */
    private final NavigableMap<Round, Tally> views = new TreeMap<>();
    /** Later views of the current epoch. They are kept apart, so that votes for them cannot displace the past. */
    private final NavigableMap<Round, Tally> ahead = new TreeMap<>();

    private Round current = Round.GENESIS;
    private Optional<ValidatorSet> set = Optional.empty();
    private Set<PublicKey> connected = new TreeSet<>();

    private static final class Tally {
        final ValidatorSet set;
        final BitSet inTime = new BitSet();
        final BitSet received = new BitSet();
        final Set<VoteKind> certificates = EnumSet.noneOf(VoteKind.class);
        Optional<ValidatorIndex> leader = Optional.empty();
        Set<PublicKey> connected = new TreeSet<>();
        long endNanos;

        Tally(ValidatorSet set) {
            this.set = set;
        }

        Participation.SeenView seen(Round round, long now) {
            return new Participation.SeenView(
                    round,
                    set,
                    leader.filter(any -> !certificates.isEmpty()),
                    certificates.contains(VoteKind.NULLIFY),
                    Signers.of(set.size(), inTime),
                    Signers.of(set.size(), received),
                    connected,
                    Duration.ofNanos(now - endNanos));
        }
    }

    /**
     * Starts without views.
     *
     * @param sets returns the set of an epoch that has begun
     * @param names returns the name of a validator, which outlasts a rotation of its key
     * @param delta returns the Delta of the current epoch
     * @param nanos a monotonic clock
     */
    public VoteHistory(
            Function<Epoch, Optional<ValidatorSet>> sets,
            Function<PublicKey, String> names,
            Supplier<Duration> delta,
            LongSupplier nanos) {
        this.sets = sets;
        this.names = names;
        this.delta = delta;
        this.nanos = nanos;
    }

    /** Notes the validators that send their votes to this node themselves, including its own. Call this every second. */
    public synchronized void setConnected(Collection<PublicKey> validators) {
        connected = Collections.unmodifiableSet(new TreeSet<>(validators));
    }

    @Override
    public void entered(Round round, ValidatorIndex leader, Optional<Certificate> by) {
        sets.apply(round.epoch()).ifPresent(entered -> enter(round, leader, entered));
    }

    private synchronized void enter(Round round, ValidatorIndex leader, ValidatorSet entered) {
        long now = nanos.getAsLong();
        long view = round.view().number();
        Optional.ofNullable(views.get(current)).ifPresent(left -> {
            left.endNanos = now;
            left.connected = connected;
        });
        long first = view;
        if (set.isPresent() && round.epoch().equals(current.epoch())) {
            first = Math.max(current.view().number() + 1, view - MAX_VIEWS);
        } else {
            endEpoch(now);
        }
        for (long number = first; number <= view; number++) {
            Round passed = Round.of(round.epoch().number(), number);
            Tally tally = ahead.getOrDefault(passed, new Tally(entered));
            tally.endNanos = now;
            tally.leader = Optional.of(leader).filter(any -> passed.equals(round));
            views.put(passed, tally);
        }
        ahead.headMap(round, true).clear();
        while (views.size() > MAX_VIEWS + 1) {
            views.pollFirstEntry();
        }
        current = round;
        set = Optional.of(entered);
    }

    private void endEpoch(long now) {
        ahead.clear();
        // The epoch ends in the middle of a view, in which nobody has to vote.
        views.tailMap(current).values().removeIf(tally -> tally.certificates.isEmpty());
        // The replica drops the votes of an epoch that is over, so those that are still on their way are never
        // reported.
        long transit = transit().toNanos();
        views.values().stream()
                .filter(tally -> now - tally.endNanos < transit)
                .forEach(tally -> tally.connected = new TreeSet<>());
    }

    /** Another validator needs one Delta to follow this node into a view, and its vote one to arrive. */
    private Duration transit() {
        return delta.get().multipliedBy(2);
    }

    @Override
    public synchronized void counted(Vote vote) {
        heard(vote);
        tallyOf(vote.subject().round())
                .filter(tally -> tally.certificates.isEmpty())
                .ifPresent(tally -> tally.inTime.set(vote.validator().number()));
    }

    @Override
    public synchronized void heard(Vote vote) {
        tallyOf(vote.subject().round())
                .ifPresent(tally -> tally.received.set(vote.validator().number()));
    }

    @Override
    public synchronized void certified(Certificate certificate) {
        tallyOf(certificate.round()).ifPresent(tally -> {
            tally.certificates.add(certificate.kind());
            certificate.signers().indexes().forEach(signer -> tally.inTime.set(signer.number()));
        });
    }

    private Optional<Tally> tallyOf(Round round) {
        if (!round.isAfter(current)) {
            return Optional.ofNullable(views.get(round));
        }
        boolean isNear = round.epoch().equals(current.epoch())
                && round.view().number() - current.view().number() <= ConsensusConfig.WINDOW;
        return set.filter(any -> isNear).map(known -> ahead.computeIfAbsent(round, first -> new Tally(known)));
    }

    /** Returns what the validators did in the views before the current one. */
    public Participation participation() {
        List<Participation.SeenView> seen = new ArrayList<>();
        synchronized (this) {
            long now = nanos.getAsLong();
            views.headMap(current).forEach((round, tally) -> seen.add(tally.seen(round, now)));
        }
        return new Participation(seen, names, transit());
    }
}
