package io.quorate.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.proto.GovernanceProto.Action;
import io.quorate.chain.proto.GovernanceProto.Leave;
import io.quorate.chain.proto.GovernanceProto.OwnerAction;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.system.support.BrowserScript;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard, {@code status} and {@code diagnose} say the same of validators that leave or stop, and it is true. */
class ValidatorStatesBrowserTest {
    @Test
    void allThreeSayWhoLeavesAndWhyAndThatTheChainHasHalted(@TempDir Path directory, @TempDir Path scripts)
            throws Exception {
        BrowserScript.install(scripts);
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .validators("alice", "bob", "charlie", "dave")
                .genesis(json -> json.put("blockInterval", "1s").put("epochDuration", "24h"))
                .prepare()) {
            String url =
                    cluster.start("alice", Map.of("halt-height", "1000000")).rpcUrl();
            List.of("bob", "charlie", "dave").forEach(cluster::start);
            cluster.awaitBlocks(2);
            new Rpc(cluster.node("bob"))
                    .results(
                            "system.register",
                            IntStream.range(0, 50)
                                    .mapToObj(number -> Map.of("instanceId", "worker-" + number))
                                    .toList());
            propose(cluster);
            decideDepartures(cluster);

            assertThat(printed("diagnose", url))
                    .contains("dave was expelled by a proposal, and the chain now tolerates no Byzantine validator")
                    .doesNotContain("conflicting");
            assertThat(printed("status", url))
                    .containsPattern("pending +from epoch .*: dave leaves the validator set: it was expelled")
                    .contains("bob leaves the validator set at its own request")
                    .contains("the voting power of charlie changes from 100 to 1\n")
                    .contains("delta changes from");

            try (BrowserScript script = BrowserScript.start(scripts, "validators.js", url + "/")) {
                script.awaitRequest("stop charlie and dave");
                cluster.stop("charlie");
                cluster.stop("dave");
                script.done();

                script.awaitRequest("stop bob");
                for (String command : List.of("status", "diagnose")) {
                    assertThat(printed(command, url))
                            .contains("The chain has halted")
                            .containsPattern("the chain has halted at 20\\S+Z, and charlie, dave are missing");
                }
                cluster.stop("bob");
                script.done();
                script.awaitSuccess();
            }
            for (String command : List.of("status", "diagnose")) {
                assertThat(printed(command, url))
                        .contains("No quorum is in reach of this node")
                        .doesNotContainIgnoringCase("the chain has halted");
            }
        }
    }

    private static String printed(String command, String url) {
        return Cli.run(command + " --rpc " + url).out();
    }

    private static Action stake(String member, long stake) {
        Action.Builder action = Action.newBuilder();
        action.getSetStakeBuilder().setMember(member).setStake(stake);
        return action.build();
    }

    /** Opens more proposals than a page holds, of which one has eight actions. */
    private static void propose(InProcessCluster cluster) throws InterruptedException {
        Action[] eight = IntStream.rangeClosed(1, 8)
                .mapToObj(number -> stake("bob", 900 + number))
                .toArray(Action[]::new);
        cluster.request(
                "bob",
                OwnerAction.newBuilder().setApprove(cluster.proposal(eight)).build());
        for (int number = 0; number < 12; number++) {
            cluster.request(
                    "alice",
                    OwnerAction.newBuilder()
                            .setApprove(cluster.proposal(stake("alice", 101 + number)))
                            .build());
        }
    }

    private static void decideDepartures(InProcessCluster cluster) throws InterruptedException {
        cluster.request(
                "bob",
                OwnerAction.newBuilder().setLeave(Leave.getDefaultInstance()).build());
        Action.Builder delta = Action.newBuilder();
        delta.getSetParametersBuilder().getParametersBuilder().setDeltaMillis(2_000);
        Action.Builder expel = Action.newBuilder();
        expel.getExpelBuilder().setMember("dave");
        cluster.govern(stake("charlie", 1), delta.build(), expel.build());
    }
}
