package io.quorate.system.verification;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.json.Json;
import io.quorate.api.rpc.ChainAnswers.EncodedProof;
import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.KeyProofs;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.cli.CommandResult;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.values.KvCalls;
import io.quorate.node.cluster.ClusterNode;
import io.quorate.node.cluster.InProcessCluster;
import io.quorate.node.cluster.TestMember;
import io.quorate.node.runtime.clients.FinalTransaction;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.receipt.BlockProof;
import io.quorate.protocol.receipt.ReceiptBuilder;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.system.support.Rpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/**
 * reading.md, What is verified. Alice founds a chain, and erin joins it, equivocates and is slashed. The commands read
 * that history through a proxy, which lies where a test says so.
 */
@TestInstance(Lifecycle.PER_CLASS)
class ReadingTest {

    @AutoClose
    private InProcessCluster cluster;

    @AutoClose
    private LyingNode proxy;

    private BlockStore store;
    private FinalTransaction written;
    private FinalTransaction slashing;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = InProcessCluster.in(directory)
                .shortIntervals()
                .validators("alice")
                .start();
        ClusterNode alice = cluster.node("alice");
        store = alice.node().blocks();
        proxy = new LyingNode(new Rpc(alice));
        written = cluster.write("alice", "first");

        TestMember erin = TestMember.of("erin");
        Signer key = erin.consensus().signer();
        ChainId chain = cluster.genesis().chain();
        cluster.admit(erin, 10);
        Operation join = StakingCalls.join(
                key.publicKey(), key.sign(KeyProofs.join(chain, erin.owner().publicKey(), key.publicKey())));
        Transaction.Draft draft = new Transaction.Draft(
                chain,
                erin.operator().publicKey(),
                new Transaction.Salt(0, 0),
                alice.head().time().plus(Duration.ofMinutes(5)),
                List.of(join.encode()));
        cluster.succeed(alice.submit(draft.signed(erin.operator().signer().sign(draft.signingBytes()))));
        cluster.await(
                "erin is a validator",
                () -> alice.node().consensus().epoch().set().size() == 2);

        EpochStart epoch = alice.node().consensus().epoch();
        Round round = new Round(epoch.epoch(), new View(1));
        List<Vote> votes = Stream.of(VoteSubject.nullify(round), VoteSubject.finalize(round, View.ZERO, epoch.block()))
                .map(subject -> new Vote(
                        subject,
                        epoch.set().indexOf(key.publicKey()).orElseThrow(),
                        key.sign(SigningBytes.of(chain, subject))))
                .toList();
        slashing = cluster.succeed(alice.submit(
                new SubmitEvidence(Evidence.of(votes.get(0), votes.get(1)).orElseThrow())));
        cluster.awaitNextEpoch();
    }

    @AfterEach
    void stopLying() {
        proxy.stopLying();
    }

    private CommandResult run(String line) {
        return CommandResult.of((line + " --rpc " + proxy.url()).split(" ", -1));
    }

    private String output(String line) {
        CommandResult result = run(line);
        assertThat(result.status()).as(result.err()).isZero();
        return result.out();
    }

    private String refusal(String line) {
        CommandResult result = run(line);
        assertThat(result.out()).isEmpty();
        assertThat(result.status()).isEqualTo(1);
        return result.err();
    }

    private String verifying(Height height) {
        return "block " + height + " --chain " + cluster.genesisFile();
    }

    private BlockProof proofOf(Height height) {
        return ((ReceiptBuilder.BuiltProof.Ready)
                        new ReceiptBuilder(store, cluster.genesis()).prove(height, Optional.empty()))
                .proof();
    }

    private void serve(List<Receipt.Step> steps, List<BlockHeader> descent) {
        proxy.change(
                "chain.proof", truth -> Json.of(EncodedProof.of(new BlockProof(Optional.empty(), steps, descent))));
    }

    /** Proves a block by the certificate of a later one. */
    private void serveThrough(Height height, Height later) {
        BlockProof proof = proofOf(later);
        serve(
                proof.steps(),
                LongStream.range(height.number(), proof.last().header().height().number())
                        .mapToObj(number -> store.header(new Height(number)).orElseThrow())
                        .toList());
    }

    @Test
    void aBlockShowsItsSlashingAndTheValidatorsOfItsOwnEpoch() {
        assertThat(output(verifying(slashing.height())))
                .contains("leader        alice\n", "slashed erin for Equivocation", "with power 100 of 110")
                .contains("alice (100); not in the certificate: erin* (10)", "* this key is not in the genesis")
                .contains("verified      the header and the certificate, from the genesis");
        assertThat(output(verifying(written.height())))
                .contains("alice  kv.put  ok")
                .doesNotContain("erin", "*")
                .hasLineCount(8);
    }

    @Test
    void withoutTheGenesisNothingIsCalledVerified() {
        assertThat(output("block " + slashing.height()))
                .contains("erin (10)", "NOT VERIFIED", "--chain")
                .doesNotContain("verified");
        assertThat(output("block --json")).contains("\"verified\" : false");
        assertThat(refusal("block --chain local")).contains("at check chain");
    }

    @Test
    void genesisAndABlockWithoutItsOwnCertificateAreProvenByADescendant() {
        assertThat(output(verifying(Height.ZERO)))
                .contains("the genesis block has no leader", "verified      the header,");

        serveThrough(written.height(), written.height().next());
        assertThat(output(verifying(written.height()))).contains("finalized through its descendant, block ");
    }

    @Test
    void aProofMustContainTheTrustedBlock() {
        String trusting = verifying(slashing.height()) + " --trusted " + written.height() + ":";

        assertThat(output(trusting + written.block().id())).contains("from the trusted block " + written.height());
        assertThat(refusal(trusting + slashing.block().id())).contains("at check start");
    }

    @Test
    void aForgedSignatureIsRefused() {
        BlockProof proof = proofOf(written.height());
        Receipt.Step step = proof.last();
        Certificate forged = new Certificate(
                step.certificate().subject(),
                step.certificate().signers(),
                proofOf(slashing.height()).last().certificate().signatures());
        serve(List.of(new Receipt.Step(step.header(), forged, step.set())), proof.descent());

        assertThat(refusal(verifying(written.height()))).contains("at check signatures");
    }

    @Test
    void aForgedHeaderOrAnotherBlockIsRefused() {
        byte[] bytes = written.block().header().toBytes();
        bytes[bytes.length - 1] ^= 1;
        proxy.change("chain.block", block -> block.put("header", HexFormat.of().formatHex(bytes)));
        assertThat(refusal(verifying(written.height()))).contains("its proof is for another block");
        assertThat(refusal(verifying(slashing.height()))).contains("in place of block " + slashing.height());

        serve(proofOf(written.height().next()).steps(), List.of(BlockHeader.fromBytes(bytes)));
        assertThat(refusal(verifying(written.height()))).contains("at check descent");
    }

    @Test
    void theValidatorsOfALaterEpochCannotStandForThoseOfTheBlock() {
        serveThrough(written.height(), slashing.height());

        assertThat(refusal(verifying(written.height()))).contains("not of the validators of block");
    }

    @Test
    void whatTheNodeClaimsBesideItsProofChangesOnlyTheMarkedNames() {
        String truth = output(verifying(slashing.height()));
        proxy.change(
                "chain.block",
                block -> block.put("timeMillis", 1).put("proposer", 1).put("id", "00".repeat(32)));
        proxy.change("chain.certificate", certificate -> {
            certificate.put("view", 999).putArray("signers").add(0).add(1);
            certificate
                    .get("set")
                    .forEach(
                            one -> ((ObjectNode) one).put("name", "bob (9),\nx").put("power", 7));
            return certificate;
        });

        assertThat(output(verifying(slashing.height()))).isEqualTo(truth.replace("erin*", "\"bob (9),\\nx\"*"));
    }

    @Test
    void transactionsAreListedInPagesAndShownAlsoIfTheyFailed() throws Exception {
        assertThat(output("tx list --member erin"))
                .contains("erin  staking.join  ok")
                .hasLineCount(1);
        assertThat(output("tx " + slashing.result().transaction())).contains("slashed       erin for Equivocation");
        String first = output("tx list --from 0 --limit 1").strip();
        assertThat(first).contains("kv.put");
        assertThat(output("tx list --from 0 " + first.substring(first.indexOf("--cursor"))))
                .contains("slashed erin")
                .doesNotContain("kv.put");

        FinalTransaction failed = cluster.node("alice")
                .submit(KvCalls.deleteIfEqual("alice/first", Bytes.ofText("other")))
                .get();
        CommandResult shown = run("tx " + failed.result().transaction());
        assertThat(shown.status()).isEqualTo(6);
        assertThat(shown.out())
                .startsWith("EXECUTED: failed with ")
                .contains("member        alice", "kv.delete {", "call 1 failed");
    }

    @Test
    void aBuiltInChainIsRecognisedAndWithoutAQuorumItsTransactionsArePending(@TempDir Path directory) throws Exception {
        try (InProcessCluster local =
                InProcessCluster.in(directory).developmentChain("local").start()) {
            ClusterNode alice = local.node("alice");
            String rpc = "--rpc=" + alice.rpcUrl();
            local.write("alice", "k");
            assertThat(CommandResult.of("block", rpc).out()).contains("from the genesis of local, a development chain");

            local.stop("bob");
            local.stop("charlie");
            var _ = alice.write("waits", "v");
            local.await(
                    "the write is pending",
                    () -> alice.node().pending().stream()
                            .anyMatch(one -> alice.node().find(one.id()).isEmpty()));
            String listed = CommandResult.of("tx", "list", "--pending", rpc).out();
            assertThat(listed).contains("  alice  kv\n", "listed 1 of 1");
            assertThat(CommandResult.of("tx", listed.substring(0, 64), rpc).out())
                    .startsWith("PENDING")
                    .hasLineCount(1);
        }
    }
}
