package io.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.simulator.cluster.NodeRoles;
import io.quorate.simulator.cluster.RunObserver;
import io.quorate.simulator.scenario.ChainSettings;
import io.quorate.simulator.scenario.ClientLoad;
import io.quorate.simulator.scenario.Conditions;
import io.quorate.simulator.scenario.Delays;
import io.quorate.simulator.scenario.Fault;
import io.quorate.simulator.scenario.GraphLink;
import io.quorate.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A validator that is only connected through a sentry leads its share of views, and a full mesh forwards no extra
 * votes for that.
 */
@Tag("simulation")
@Tag("full")
class SentryTest {
    private static final int HIDDEN = 3;
    private static final long VIEWS = SampleSize.of(120);
    /** By this time all nodes have exchanged statuses that list their connections. */
    private static final long CONNECTED_MICROS = 2_000_000;

    /** Counts the final blocks of the hidden validator, and the votes that other nodes forward. */
    private static final class Counter implements RunObserver {
        private final TreeSet<Round> all = new TreeSet<>();
        private final TreeSet<Round> hidden = new TreeSet<>();
        private int forwarded;
        private Optional<NodeRoles> roles = Optional.empty();

        @Override
        public void begins(Scenario scenario, NodeRoles nodeRoles) {
            roles = Optional.of(nodeRoles);
        }

        @Override
        public void finalized(long now, int machine, Round round, Block block) {
            all.add(round);
            if (roles.orElseThrow()
                            .nodeOf(block.header().epoch(), block.header().proposer())
                            .orElse(-1)
                    == HIDDEN) {
                hidden.add(round);
            }
        }

        @Override
        public void sent(long now, int from, int to, Message message, long arrives) {
            if (now > CONNECTED_MICROS
                    && message instanceof Message.VoteMessage one
                    && one.vote().validator().number() != from) {
                forwarded++;
            }
        }

        @Override
        public boolean hasSeenEnough() {
            return all.size() >= VIEWS;
        }
    }

    private static Counter run(int nodes, List<Fault> faults) {
        Counter counter = new Counter();
        Scenario scenario = new Scenario(
                11,
                Collections.nCopies(nodes, 1L),
                List.of(),
                Conditions.healthy(Delays.parse("5..15ms")),
                faults,
                new ChainSettings(250, 250, 3_600_000),
                new ClientLoad(false, 10),
                2 * VIEWS);
        assertThat(Simulation.run(scenario, counter).violation()).isEmpty();
        return counter;
    }

    /** A full mesh in which a full node of the hidden validator's member takes that validator's place. */
    private static Fault.Graph behindASentry(int validators) {
        int sentry = validators;
        List<GraphLink> links = new ArrayList<>(List.of(new GraphLink(HIDDEN, sentry)));
        for (int one = 0; one <= sentry; one++) {
            for (int other = 0; other < one; other++) {
                if (one != HIDDEN && other != HIDDEN) {
                    links.add(new GraphLink(one, other));
                }
            }
        }
        return new Fault.Graph(List.of(HIDDEN), links);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 12, 20})
    void aValidatorBehindASentryLeadsItsShare(int nodes) {
        Counter counter = run(nodes, List.of(behindASentry(nodes)));
        assertThat(counter.hidden.size()).isGreaterThanOrEqualTo((int) (0.8 * VIEWS / nodes));
    }

    @Test
    void inAFullMeshNobodyForwardsVotes() {
        assertThat(run(20, List.of()).forwarded).isZero();
    }
}
