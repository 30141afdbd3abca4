package io.quorate.simulator.fleet;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.Scenario;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Measures how close one run comes to breaking a guarantee. */
public final class Harm implements RunObserver {
    /** A message takes about as long to simulate as this many of its bytes, or of its signatures. */
    private static final long BYTES_PER_EFFORT = 4_000;

    private static final long SIGNATURES_PER_EFFORT = 4;

    private static final long MAX_EFFORT = 25_000;

    private static final int BASE_TIMER_DELTAS = 6;

    /** A silent attacker would otherwise seem infinitely efficient. */
    private static final long FREE_BYTES_PER_VIEW = 10_000;

    /** What a link of 100 Mbit/s sends in the microsecond for which a core computes. */
    private static final long BYTES_PER_MICROSECOND = 12;

    /** The measures of harm. More is worse for each. */
    public enum Measure {
        /** The views that honest leaders have lost. The longest share of a timer that one of theirs has used counts as a part of a view. */
        LOST_VIEWS("Honest leaders lost %.0f views.", 1),
        /** The slowest write, as a share of its bound. */
        WRITE("A write took %.0f %% of its bound.", 100),
        /** The longest time for which an honest node has lacked a block that another had as final. */
        LAG("An honest node lacked a final block for %.2f Delta.", 1),
        /** The bytes that honest nodes send and the time that they compute, for each byte of the attackers. */
        COST("Honest nodes spent %.1f bytes for each byte of the attackers.", 1);

        private final String format;
        private final int factor;

        Measure(String format, int factor) {
            this.format = format;
            this.factor = factor;
        }

        public String describe(double score) {
            return String.format(Locale.ROOT, format, this == LOST_VIEWS ? Math.floor(score) : factor * score);
        }
    }

    private record Alarm(int machine, Round round) {}

    private final Scenario scenario;
    private final boolean isLimited;
    private final double deltaMicros;
    private final Set<Round> views = new TreeSet<>();
    private final Set<Round> honestViews = new TreeSet<>();
    private final Set<Round> lostViews = new TreeSet<>();
    private final Map<Alarm, Integer> deltas = new LinkedHashMap<>();
    private int mostDeltas;
    private final Map<Height, Long> firstFinal = new TreeMap<>();
    private final Map<Measure, Double> worst = new EnumMap<>(Measure.class);
    private long effort;
    private long honestBytes;
    private long attackerBytes;
    private long computedMicros;

    public Harm(Scenario scenario) {
        this(scenario, false);
    }

    /** @param isLimited whether it ends a run that would take the time of many others */
    Harm(Scenario scenario, boolean isLimited) {
        this.isLimited = isLimited;
        this.scenario = scenario;
        this.deltaMicros = 1e3 * scenario.chain().deltaMillis();
    }

    /** Returns a measure of the run so far. */
    public double of(Measure measure) {
        if (measure == Measure.COST) {
            return (honestBytes + BYTES_PER_MICROSECOND * computedMicros)
                    / (1.0 + attackerBytes + FREE_BYTES_PER_VIEW * honestViews.size());
        }
        if (measure == Measure.LOST_VIEWS) {
            return lostViews.size() + Math.min(mostDeltas, BASE_TIMER_DELTAS) / (BASE_TIMER_DELTAS + 1.0);
        }
        return worst.getOrDefault(measure, 0.0);
    }

    boolean hasSlowStep() {
        return scenario.slowStep().isPresent();
    }

    @Override
    public boolean hasSeenEnough() {
        // The bound grows with the slow step, and so do the messages that nodes repeat until it has passed.
        long seconds = scenario.slowStep().map(slow -> slow.millis() / 1_000).orElse(0L);
        return isLimited && effort > MAX_EFFORT * (1 + seconds / 2);
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        effort += 1 + message.signatureCount() / SIGNATURES_PER_EFFORT + MessageSize.of(message) / BYTES_PER_EFFORT;
        if (scenario.isHonest(from)) {
            honestBytes += MessageSize.of(message);
        } else {
            attackerBytes += MessageSize.of(message);
        }
    }

    @Override
    public void computed(long micros) {
        computedMicros += micros;
    }

    @Override
    public void entered(long now, int machine, Round round, int leader) {
        // In the first views, a validator may still wait to sign.
        if (views.add(round) && views.size() > scenario.views() && scenario.isHonest(leader)) {
            honestViews.add(round);
        }
    }

    @Override
    public void armed(int machine, Timer timer, long expires) {
        if (scenario.isHonest(machine) && timer instanceof Timer.Delta next && honestViews.contains(next.round())) {
            mostDeltas = Math.max(mostDeltas, deltas.merge(new Alarm(machine, next.round()), 1, Integer::sum));
        }
    }

    @Override
    public void certified(long now, int machine, Certificate certificate) {
        if (certificate.kind() == VoteKind.NULLIFY && honestViews.contains(certificate.round())) {
            lostViews.add(certificate.round());
        }
    }

    @Override
    public void finalized(long now, int machine, Round round, Block block) {
        if (scenario.isHonest(machine)) {
            worst.merge(
                    Measure.LAG,
                    (now - firstFinal.computeIfAbsent(block.height(), first -> now)) / deltaMicros,
                    Math::max);
        }
    }

    @Override
    public void wrote(long micros, long boundMicros) {
        worst.merge(Measure.WRITE, (double) micros / boundMicros, Math::max);
    }
}
