package io.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Kills four validators under load with SIGKILL at random moments, and restarts them. Finality continues without any
 * one of them. One is killed again while it starts, and in the end all are killed at once.
 *
 * <p>{@code -Dkills=N} sets the number of kills, {@code -Dseed=N} the random seed.
 * {@code -Dkills.clients=25 -Dkills.pause=0} gives a full load.
 */
class KillTest extends CrashFixture {
    private static final int KILLS = Integer.getInteger("kills", 5);

    private static final long SEED = Long.getLong("seed", 1);
    /**
     * Number of clients of each node, and the pause between their calls. Low by default, so that a restarting node gets
     * enough CPU time.
     */
    private static final int CLIENTS = Integer.getInteger("kills.clients", 1);

    private static final int CLIENT_PAUSE_MS = Integer.getInteger("kills.pause", 100);

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void killedValidatorsLoseNoAcknowledgedWriteAndNeverEquivocate() throws Exception {
        Random random = new Random(SEED);
        prepare("seed " + SEED);
        startAll();
        startClients(CLIENTS, CLIENT_PAUSE_MS);

        for (int kills = 0; kills < KILLS; kills += members.size() + 1) {
            killEachOnce(random);
        }
        kill(members);
        startAll();
        assertRecovered();
        for (MemberProcess member : members) {
            assertThat(member.process().err())
                    .as("seed %s: %s", SEED, member.name())
                    .isEmpty();
            assertThat(member.process().out())
                    .as("seed %s: %s", SEED, member.name())
                    .doesNotContain(" ERROR ", "Exception");
        }
        kill(members);
        assertThat(signed.values())
                .as("seed %s: rounds that each signed in", SEED)
                .hasSameSizeAs(members)
                .allSatisfy(votes -> assertThat(votes.rounds()).isGreaterThan(KILLS));
    }

    /** Kills one validator after another, in random order, and one of them twice. */
    private void killEachOnce(Random random) throws IOException, InterruptedException {
        List<MemberProcess> victims = new ArrayList<>(members);
        Collections.shuffle(victims, random);
        MemberProcess killedAgain = victims.get(random.nextInt(victims.size()));
        for (MemberProcess victim : victims) {
            awaitMore(1 + random.nextInt(20));
            kill(List.of(victim));
            awaitMore(10);
            start(victim);
            if (victim.equals(killedAgain)) {
                // A random delay, so that the second kill hits any phase of the start.
                TimeUnit.MILLISECONDS.sleep(random.nextInt(2_000));
                kill(List.of(victim));
                start(victim);
            }
            // Wait until the victim is back, because the next kill would otherwise leave only two validators, which are
            // not a quorum.
            victim.client().awaitHeight(0);
        }
    }

    private void kill(List<MemberProcess> victims) throws IOException, InterruptedException {
        for (MemberProcess victim : victims) {
            victim.process().kill();
        }
        checkJournals(victims);
    }
}
