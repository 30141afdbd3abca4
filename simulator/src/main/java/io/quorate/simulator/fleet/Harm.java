package io.quorate.simulator.fleet;

import io.quorate.protocol.codec.MessageSize;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.VoteKind;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.Scenario;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Measures how close one run comes to breaking a guarantee. */
public final class Harm implements RunObserver {
    /** A message takes about as long to simulate as this many of its bytes, or of its signatures. */
    private static final long BYTES_PER_EFFORT = 4_000;

    private static final long SIGNATURES_PER_EFFORT = 4;

    private static final long MAX_EFFORT = 25_000;

    private static final long EFFORTS_OF_A_STEADY_LOAD = 4;

    private static final int BASE_TIMER_DELTAS = 6;

    /** A silent attacker would otherwise seem infinitely efficient. */
    private static final long FREE_BYTES_PER_SECOND = 10_000;

    /** What a link of 100 Mbit/s sends in the microsecond for which a core computes. */
    private static final long BYTES_PER_MICROSECOND = 12;

    /** The measures of harm. More is worse for each. */
    public enum Measure {
        /** The views that honest leaders have lost. The longest share of a timer that one of theirs has used counts as a part of a view. */
        LOST_VIEWS("Honest leaders lost %.0f views.", 1),
        /** The slowest write, as a share of its bound. */
        WRITE("A write took %.0f %% of its bound.", 100),
        /** The longest view timer of an honest validator, in a run without restarts and slow steps. */
        TIMER("The longest view timer lasted %.0f Delta.", 1),
        /** The greatest ratio between the view timers of two honest validators, in such a run. */
        DRIFT("The view timers differed by a factor of %.1f.", 1),
        /** The longest time for which an honest node has lacked a final block, less what it was given to catch up after a restart. */
        LAG("An honest node fell behind by %.0f Delta.", 1),
        /** The share of the steady load that was refused although the network had room for it. */
        REFUSALS("A node needlessly refused %.0f %% of the steady writes.", 100),
        /** The bytes that honest nodes send and the time that they compute beyond a run without the attack, for each further byte of the attackers. */
        COST("Honest nodes spent %.1f bytes for each byte of the attack.", 1);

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
    private final Map<Measure, Double> worst = new EnumMap<>(Measure.class);
    private long effort;
    private long honestBytes;
    private long attackerBytes;
    private long computedMicros;
    private long lastMicros;
    private Optional<Harm> control = Optional.empty();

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
            return control.map(calm -> Math.max(0, honestRate() - calm.honestRate())
                            / (FREE_BYTES_PER_SECOND
                                    + Math.max(0, perSecond(attackerBytes) - calm.perSecond(calm.attackerBytes))))
                    .orElse(0.0);
        }
        if (measure == Measure.LOST_VIEWS) {
            return lostViews.size() + Math.min(mostDeltas, BASE_TIMER_DELTAS) / (BASE_TIMER_DELTAS + 1.0);
        }
        return worst.getOrDefault(measure, 0.0);
    }

    private double honestRate() {
        return perSecond(honestBytes + BYTES_PER_MICROSECOND * computedMicros);
    }

    private double perSecond(long amount) {
        return 1e6 * amount / Math.max(1, lastMicros);
    }

    /** Gives it the same run without the attack, which {@link Measure#COST} needs. */
    public void compareWith(Harm calm) {
        control = Optional.of(calm);
    }

    boolean hasSlowStep() {
        return scenario.hasStepBeyondDelta();
    }

    boolean hasSteadyLoad() {
        return scenario.onlyTimely()
                .filter(timely -> timely.steadyPerSecond() > 0)
                .isPresent();
    }

    @Override
    public boolean hasSeenEnough() {
        // The bound grows with the slow step, and so do the messages that nodes repeat until it has passed.
        long seconds = scenario.slowStep().map(slow -> slow.millis() / 1_000).orElse(0L);
        return isLimited && effort > MAX_EFFORT * (1 + seconds / 2 + (hasSteadyLoad() ? EFFORTS_OF_A_STEADY_LOAD : 0));
    }

    @Override
    public void delivered(long now, int from, int to, Message message) {
        lastMicros = now;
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
    public void timed(long shortestMicros, long longestMicros) {
        worst.merge(Measure.TIMER, longestMicros / deltaMicros, Math::max);
        worst.merge(Measure.DRIFT, (double) longestMicros / shortestMicros, Math::max);
    }

    @Override
    public void lagged(long micros) {
        worst.merge(Measure.LAG, micros / deltaMicros, Math::max);
    }

    @Override
    public void refusedNeedlessly(double share) {
        worst.put(Measure.REFUSALS, share);
    }

    @Override
    public void wrote(long micros, long boundMicros) {
        worst.merge(Measure.WRITE, (double) micros / boundMicros, Math::max);
    }
}
