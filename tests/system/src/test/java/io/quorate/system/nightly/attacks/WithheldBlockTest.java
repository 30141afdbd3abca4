package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.cluster.InProcessCluster;
import io.quorate.protocol.types.Block;
import io.quorate.system.support.MemberProcess;
import io.quorate.system.support.Rpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * One validator of four, dave, attacks three honest processes as a {@link WithholdingLeader}. While he is silent, each
 * further block needs the vote of charlie, who first needs the withheld block from alice or bob.
 */
class WithheldBlockTest {

    /** Charlie has three parties to ask, so no fair order comes near this number. */
    private static final int MAX_REQUESTS_TO_ATTACKER = 20;

    /** On a busy machine dave's view may time out, and then nobody needs his block. */
    private static final int MAX_ATTACKS = 10;

    @Test
    void theChainGoesOnAlthoughALeaderWithholdsItsBlockAndKeepsChangingItsNodeKey(@TempDir Path directory)
            throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                        .shortIntervals()
                        .validators("alice", "bob", "charlie", "dave")
                        // Delta leaves dave the time to reconnect between two requests.
                        .genesis(json -> json.put("delta", "2s").put("epochDuration", "1h"))
                        .prepare();
                MemberProcess alice = new MemberProcess(cluster, "alice");
                MemberProcess bob = new MemberProcess(cluster, "bob");
                MemberProcess charlie = new MemberProcess(cluster, "charlie");
                WithholdingLeader dave = new WithholdingLeader(cluster, "dave", charlie, List.of(alice, bob))) {
            alice.start();
            bob.start("--bootnodes=" + alice.address());
            charlie.start("--bootnodes=" + alice.address() + "," + bob.address());
            List<Rpc> honest = List.of(alice.client(), bob.client(), charlie.client());
            for (Rpc node : honest) {
                node.awaitHeight(0);
            }
            dave.start();
            charlie.client().await("dave's connection", () -> dave.nodeKeys() == 1);
            // By then the others have charlie's status, and no longer relay dave's blocks to him.
            charlie.client().awaitHeight(charlie.client().height() + 8);

            for (int attacks = 1; !outlastAttack(dave, charlie.client()); attacks++) {
                assertThat(attacks).as("attacks whose block nobody needed").isLessThan(MAX_ATTACKS);
            }

            writeThrough(charlie.client());
            Rpc.assertSameChain(honest);
            for (Rpc node : honest) {
                node.assertNobodyIsPunished();
            }
        }
    }

    /** The view of a silent leader lasts several Deltas, which is longer than {@code kv.put} waits for its block. */
    private static void writeThrough(Rpc node) throws IOException, InterruptedException {
        JsonNode answer = node.answer("kv.put", Map.of("key", "key", "value", "written while dave is silent"));
        JsonNode pending = answer.at("/error/data/txId");
        if (pending.isString()) {
            answer = node.answer("tx.wait", Map.of("id", pending.asString(), "timeoutMillis", 60_000));
        }
        assertThat(answer.at("/result/height").isNumber()).as(answer.toString()).isTrue();
    }

    /** Waits until the chain has grown beyond a withheld block. Returns whether the whole attack has taken place. */
    private static boolean outlastAttack(WithholdingLeader dave, Rpc victim) throws InterruptedException {
        int keysBefore = dave.nodeKeys();
        dave.attack();
        victim.await("dave's proposal", () -> dave.withheld().isPresent());
        Block withheld = dave.withheld().orElseThrow();
        long height = withheld.height().number();

        victim.await("a block after the withheld one", () -> {
            long reached = victim.height();
            assertThat(dave.requests())
                    .as("requests for block %d to %d keys of dave, at height %d", height, dave.nodeKeys(), reached)
                    .isLessThan(MAX_REQUESTS_TO_ATTACKER);
            return reached > height;
        });

        JsonNode finalized = victim.result("chain.block", Map.of("height", height));
        if (!finalized.required("id").asString().equals(withheld.id().hash().toHex())) {
            return false;
        }
        assertThat(dave.requests()).as("requests to dave").isPositive();
        victim.await("dave's new node key", () -> dave.nodeKeys() > keysBefore);
        return true;
    }
}
