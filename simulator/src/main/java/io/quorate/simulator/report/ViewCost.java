package io.quorate.simulator.report;

import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.Run;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Costs;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Scenario;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What a view costs in a healthy simulated network whose leaders always have one transaction. Messages take 1 ms, and
 * only signatures and links take more time. Delta is one second.
 *
 * @param millis mean time from one view to the next
 * @param checks signatures that a validator checks in a view
 * @param bytes what a validator sends in a view, on average
 */
public record ViewCost(double millis, double checks, double bytes) {
    private static final int WARMUP_VIEWS = 5;

    /**
     * Simulates some views.
     *
     * @throws IllegalStateException if the run breaks an invariant
     */
    public static ViewCost of(int validators, Costs costs, int views) {
        Scenario scenario = new Scenario(
                1,
                Collections.nCopies(validators, 1L),
                List.of(),
                Conditions.healthy(Delays.parse("1ms")),
                List.of(),
                new ChainSettings(1_000, 1_000, 3_600_000),
                new ClientLoad(true, 0),
                2L * (WARMUP_VIEWS + views));
        Meter meter = new Meter(WARMUP_VIEWS + views);
        Run.of(scenario, List.of(meter), Optional.of(costs)).violation().ifPresent(violation -> {
            throw new IllegalStateException("the simulated network fails", violation);
        });
        double shares = (double) views * validators;
        return new ViewCost(
                (meter.end - meter.start) / 1e3 / views, (double) meter.checks / shares, (double) meter.bytes / shares);
    }

    private static final class Meter implements RunObserver {
        private final int last;
        private long view;
        private long start;
        private long end;
        private long checks;
        private long bytes;

        Meter(int last) {
            this.last = last;
        }

        @Override
        public void entered(long now, int machine, Round round, int leader) {
            if (round.view().number() > view && !hasSeenEnough()) {
                view = round.view().number();
                start = view == WARMUP_VIEWS ? now : start;
                end = now;
            }
        }

        @Override
        public void spent(int machine, long checked, long sent) {
            if (view >= WARMUP_VIEWS && !hasSeenEnough()) {
                checks += checked;
                bytes += sent;
            }
        }

        @Override
        public boolean hasSeenEnough() {
            return view >= last;
        }
    }
}
