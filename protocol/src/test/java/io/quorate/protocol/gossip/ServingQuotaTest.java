package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.types.PeerId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Serving is rate limited, and greedy peers can't lock out others: network.md, Defence. */
class ServingQuotaTest {
    private static final int ANSWER = 512 * 1024;
    private static final int TICKS = 200;

    private final ServingQuota quota = new ServingQuota();
    private final List<PeerId> greedy =
            IntStream.range(0, 100).mapToObj(i -> new PeerId("greedy " + i)).toList();

    private long serveGreedy() {
        long served = 0;
        for (PeerId peer : greedy) {
            while (quota.tryCharge(peer, false, 0)) {
                quota.charge(peer, false, ANSWER);
                served += ANSWER;
            }
        }
        return served;
    }

    @Test
    void manyUntrustedPeersTogetherAreServedLittleMoreThanOne() {
        long one = 0;
        ServingQuota singleQuota = new ServingQuota();
        for (int tick = 0; tick < TICKS; tick++) {
            while (singleQuota.tryCharge(greedy.get(0), false, 0)) {
                singleQuota.charge(greedy.get(0), false, ANSWER);
                one += ANSWER;
            }
            singleQuota.refill(peer -> true);
        }

        long many = 0;
        for (int tick = 0; tick < TICKS; tick++) {
            many += serveGreedy();
            quota.refill(peer -> true);
        }

        assertThat(many).isLessThanOrEqualTo(one + greedy.size() * (long) ANSWER);
    }

    @Test
    void modestPeersAndValidatorsAreServedDespiteGreedyPeers() {
        PeerId modest = new PeerId("modest");
        PeerId validator = new PeerId("validator");
        settle(modest);
        for (int tick = 0; tick < TICKS; tick++) {
            serveGreedy();
            assertThat(quota.tryCharge(modest, false, 4 * 1024))
                    .as("tick " + tick)
                    .isTrue();
            for (int i = 0; i < 8; i++) {
                assertThat(quota.tryCharge(validator, true, ANSWER)).isTrue();
            }
            quota.refill(peer -> true);
        }
    }

    @Test
    void freshKeysAreServedNoMoreThanOnePeerAndDoNotKeepAnOldPeerWaiting() {
        PeerId follower = new PeerId("follower");
        settle(follower);
        long fresh = 0;
        for (int tick = 0; tick < TICKS; tick++) {
            for (int i = 0; i < 25; i++) {
                fresh += quota.tryCharge(new PeerId(tick + "/" + i), false, ANSWER) ? ANSWER : 0;
            }
            assertThat(quota.tryCharge(follower, false, ANSWER))
                    .as("tick " + tick)
                    .isTrue();
            quota.refill(follower::equals);
        }

        assertThat(fresh).isBetween(TICKS * (2L << 20), TICKS * (4L << 20));
    }

    private void settle(PeerId untrusted) {
        quota.tryCharge(untrusted, false, 0);
        for (int tick = 0; tick < ServingQuota.PROBATION_TICKS; tick++) {
            quota.refill(peer -> true);
        }
    }
}
