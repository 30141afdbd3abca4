package io.quorate.system.nightly.attacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.KeyEntry;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.HostileReplica;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Height;
import io.quorate.system.harness.ParentAttack;
import io.quorate.system.support.Cli;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The attack with which one validator stopped all honest writes on a post-quantum chain of release 0.5.0. */
class DecoyTest {
    private static final int TURNS = 12;
    private static final List<String> HONEST = List.of("alice", "bob", "charlie");

    @Test
    void decoysCostNoWriteAndNoReputationAndAreEvidence(@TempDir Path directory) throws Exception {
        Path genesis = directory.resolve("genesis.json");
        Cli.succeed("genesis new --development 4 --scheme ed25519+ml-dsa-65 --epoch-duration 1h --out " + genesis);
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .developmentChain(genesis.toString())
                .absent("dave")
                .start()) {
            SignatureScheme votes = Chains.votes(cluster.genesis());
            KeyEntry consensus = DevelopmentKeys.DAVE.consensus(votes);
            try (HostileReplica dave = new HostileReplica(cluster, "dave", DevelopmentKeys.DAVE.node(), consensus);
                    ParentAttack attack = new ParentAttack(
                            dave,
                            cluster.genesis(),
                            consensus.signer(),
                            DevelopmentKeys.DAVE.operator(votes).signer(),
                            ParentAttack.Tactic.DECOYS)) {
                dave.start(attack);
                ClusterNode alice = cluster.node("alice");
                cluster.await("a block of dave", () -> alice.head().proposer().number() == 3);
                long from = alice.head().height().number();

                attack.begin();
                // The votes of the decoys count, so dave loses most of these views itself.
                for (int write = 0; attack.turns() < TURNS; write++) {
                    assertThat(write)
                            .as("writes before the attack has taken place")
                            .isLessThan(20 * TURNS);
                    cluster.write(HONEST.get(write % HONEST.size()), "key-" + write);
                }

                List<Integer> proposers = LongStream.rangeClosed(
                                from + 1, alice.head().height().number())
                        .mapToObj(height -> alice.node()
                                .blocks()
                                .header(new Height(height))
                                .orElseThrow()
                                .proposer()
                                .number())
                        .toList();
                for (int honest = 0; honest < HONEST.size(); honest++) {
                    // validators.md: a validator loses reputation below half of its share.
                    assertThat(2 * 4 * Collections.frequency(proposers, honest))
                            .as("the blocks of validator %d among %s", honest, proposers)
                            .isGreaterThanOrEqualTo(proposers.size());
                }
                assertThat(new Rpc(alice)
                                .result("consensus.evidence", Map.of())
                                .at("/penalties/0/name")
                                .asString())
                        .isEqualTo("dave");
            }
        }
    }
}
