package io.quorate.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.ChainQueries;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.cli.CommandResult;
import io.quorate.client.TransactionBuilder;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.runtime.StoppedNode;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.replica.ReplicaSnapshot;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erin is admitted after genesis, and signs conflicting votes. */
class KeyOwnersTest {
    private final TestMember erin = TestMember.of("erin");
    private final PublicKey guilty = erin.consensus().publicKey();

    @Test
    void forensicsNamesALaterMemberAndNoWitnessCanBlameAnother(@TempDir Path directory) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .start()) {
            ClusterNode alice = cluster.node("alice");
            join(cluster, alice);
            String trusted = alice.head().height() + ":" + alice.head().id();
            equivocate(cluster, alice);
            String chain = "--chain=" + cluster.genesisFile();

            assertThat(CommandResult.of("forensics", chain, "--rpc", alice.rpcUrl())
                            .out())
                    .contains("Misbehaviour: erin (key ");
            assertThat(CommandResult.of("forensics", chain, "--rpc", alice.rpcUrl(), "--trusted", trusted)
                            .out())
                    .contains("Misbehaviour: erin (key ");
            cluster.stop("alice");
            assertThat(CommandResult.of(
                                    "forensics",
                                    chain,
                                    "--json",
                                    cluster.basePath("alice").toString())
                            .out())
                    .contains("\"name\" : \"erin\"");

            try (StoppedNode stopped = StoppedNode.open(LoadedChain.of(cluster.genesis()), cluster.basePath("alice"))) {
                assertForgeriesNameNobody(stopped.blocks(), cluster.genesis());
            }
        }
    }

    private void assertForgeriesNameNobody(BlockStore store, Genesis genesis) {
        PublicKey innocent = genesis.members().get(0).consensusKey();
        KeyOwners.Prover honest = KeyOwners.proverOf(store, genesis);
        List<Receipt.Entry> ofErin = entries(honest, guilty);
        List<Receipt.Entry> ofAlice = entries(honest, innocent);
        List<List<Receipt.Entry>> forgeries = List.of(
                ofAlice,
                List.of(ofErin.get(0), ofAlice.get(1)),
                List.of(withValueOf(ofErin.get(0), ofAlice.get(0)), ofAlice.get(1)),
                List.of(ofErin.get(0), withValueOf(ofErin.get(1), ofAlice.get(1))));
        for (List<Receipt.Entry> forged : forgeries) {
            var built = (ReceiptBuilder.Built.Ready) new ReceiptBuilder(store, genesis)
                    .build(store.head().orElseThrow().block().height(), new Receipt.Entries(forged), Optional.empty());
            KeyOwners.Prover liar = (key, from) -> Optional.of(built.receipt());

            assertThat(new KeyOwners(genesis, Optional.empty(), List.of(liar)).name(guilty))
                    .isEmpty();
            assertThat(new KeyOwners(genesis, Optional.empty(), List.of(liar, honest)).name(guilty))
                    .contains("erin");
        }
    }

    private static List<Receipt.Entry> entries(KeyOwners.Prover node, PublicKey key) {
        return ((Receipt.Entries)
                        node.keyOwner(key, Optional.empty()).orElseThrow().claim())
                .entries();
    }

    private static Receipt.Entry withValueOf(Receipt.Entry entry, Receipt.Entry other) {
        return new Receipt.Entry(entry.kind(), entry.name(), other.value(), entry.proof());
    }

    private void join(InProcessCluster cluster, ClusterNode alice) throws InterruptedException {
        cluster.admit(erin, 10);
        ChainId chain = cluster.genesis().chain();
        PublicKey account = new ChainQueries(alice.node().blocks().state())
                .accountOf(erin.operator().publicKey());
        Signature proof = erin.consensus().signer().sign(KeyProofs.join(chain, account, guilty));
        cluster.succeed(
                alice.submit(new TransactionBuilder(chain, alice.head().time().plus(Duration.ofMinutes(5)))
                        .add(StakingCalls.join(guilty, proof))
                        .sign(erin.operator().signer())));
        cluster.await(
                "erin is in the set",
                () -> alice.node().consensus().epoch().set().size() == 2);
    }

    private void equivocate(InProcessCluster cluster, ClusterNode alice) throws InterruptedException {
        ReplicaSnapshot now = alice.node().consensus();
        List<Vote> votes = Stream.of(
                        VoteSubject.nullify(now.round()),
                        VoteSubject.finalize(now.round(), View.ZERO, now.head().id()))
                .map(subject -> new Vote(
                        subject,
                        now.epoch().set().indexOf(guilty).orElseThrow(),
                        erin.consensus()
                                .signer()
                                .sign(SigningBytes.of(cluster.genesis().chain(), subject))))
                .toList();
        cluster.succeed(alice.submit(
                new SubmitEvidence(Evidence.of(votes.get(0), votes.get(1)).orElseThrow())));
    }
}
