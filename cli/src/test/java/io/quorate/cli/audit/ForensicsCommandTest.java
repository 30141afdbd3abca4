package io.quorate.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quorate.api.rpc.ChainAnswers;
import io.quorate.api.rpc.ConsensusAnswers;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.SlashRecords;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.state.Overlay;
import io.quorate.cli.CommandResult;
import io.quorate.cli.PartialAnswers;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.node.config.Chains;
import io.quorate.node.rpc.StoreServer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.port.BlockStore.Commit;
import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.port.MerkleState;
import io.quorate.protocol.port.StateChanges;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import io.quorate.protocol.types.VotingPower;
import io.quorate.storage.BasePath;
import io.quorate.storage.blocks.RocksBlockStore;
import io.quorate.storage.rocks.RocksLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** consensus.md, Evidence: the disks of nodes with diverging chains identify the guilty validators. */
class ForensicsCommandTest {
    private static final Genesis GENESIS = Chains.load("local");
    private static final Round ROUND = Round.of(1, 1);
    private static final String HEADER =
            ("00000001" + GENESIS.chain() + "00".repeat(BlockHeader.BYTES)).substring(0, 2 * BlockHeader.BYTES);

    @TempDir
    Path directory = Path.of("");

    private final List<RocksBlockStore> opened = new ArrayList<>();

    private static Block block(Height height, BlockId parent, long millis, List<Transaction> transactions) {
        return block(height, parent, millis, transactions, Hash.ZERO);
    }

    private static Block block(
            Height height, BlockId parent, long millis, List<Transaction> transactions, Hash stateRoot) {
        return Block.of(
                new BlockHeader(
                        BlockHeader.VERSION,
                        GENESIS.chain(),
                        new Epoch(1),
                        height,
                        parent,
                        new ValidatorIndex(0),
                        new BlockTime(millis),
                        transactions.size(),
                        Block.operationCount(transactions),
                        Block.bodySize(transactions),
                        MerkleTree.root(List.of()),
                        Hash.ZERO,
                        stateRoot,
                        GENESIS.validators().hash(),
                        GENESIS.validators().hash()),
                transactions);
    }

    private static Certificate certificate(VoteSubject subject, DevelopmentKeys... by) {
        ValidatorSet set = GENESIS.validators();
        BitSet bits = new BitSet();
        List<Signature> signatures = new ArrayList<>();
        for (ValidatorIndex index : set.indexes()) {
            for (DevelopmentKeys keys : by) {
                Signer signer = keys.consensus().signer();
                if (signer.publicKey().equals(set.get(index).key())) {
                    bits.set(index.number());
                    signatures.add(signer.sign(SigningBytes.of(GENESIS.chain(), subject)));
                }
            }
        }
        return new Certificate(subject, Signers.of(set.size(), bits), signatures);
    }

    /** Creates a base path with genesis, one block and a certificate. */
    private String node(String name, long millis, Certificate held) {
        return node(name, millis, held, List.of(), StateChanges.NONE);
    }

    private String node(
            String name, long millis, Certificate held, List<Transaction> transactions, StateChanges changes) {
        Path path = directory.resolve(name);
        Block genesis = block(Height.ZERO, new BlockId(Hash.ZERO), 0, List.of());
        EpochStart start = new EpochStart(
                new Epoch(1), genesis.id(), Height.ZERO, new BlockTime(0), Hash.ZERO, GENESIS.validators());
        try (BasePath base = BasePath.open(path);
                RocksBlockStore store = RocksBlockStore.open(base, GENESIS.chain(), RocksLimits.DEFAULT)) {
            store.commit(commit(genesis, StateChanges.NONE, Optional.of(start), List.of()));
            Block block = block(
                    new Height(1),
                    genesis.id(),
                    millis,
                    transactions,
                    changes.over(store.state()).root());
            store.commit(commit(block, changes, Optional.empty(), List.of(held)));
            store.sync();
        }
        return path.toString();
    }

    private static Commit commit(Block block, StateChanges changes, Optional<EpochStart> next, List<Certificate> held) {
        return new Commit(block, List.of(), changes, List.of(), Optional.empty(), next, held);
    }

    private static VoteSubject finalize(int block) {
        return VoteSubject.finalize(ROUND, View.ZERO, new BlockId(Sha256.hash(new byte[] {(byte) block})));
    }

    @Test
    void aValidatorThatSignedForBothChainsIsNamedWithItsPower() {
        String alice = node("alice", 1, certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB));
        String charlie = node(
                "charlie", 2, certificate(VoteSubject.nullify(ROUND), DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE));
        CommandResult commandResult = CommandResult.of("forensics", "--chain", "local", alice, charlie);
        assertThat(commandResult.out())
                .contains("Fork at height 1: " + alice + " has ")
                .contains("Misbehaviour: bob (key ")
                .contains("power 100 of 300")
                .contains("nullify")
                .contains("finalize")
                .contains("at least a third of the voting power")
                .doesNotContain("Misbehaviour: alice", "Misbehaviour: charlie");
        assertThat(commandResult.status()).isEqualTo(1);
        assertThat(CommandResult.of("forensics", "--chain", "local", "--json", alice, charlie)
                        .out())
                .contains("\"namesAThird\" : true", "\"name\" : \"bob\"", "\"evidence\" : [");
    }

    /** The evidence is in a block. The certificates that this node kept show nothing. */
    @Test
    void slashedValidatorIsReportedWithItsEvidence() {
        ValidatorIndex bob = GENESIS.validators()
                .indexOf(DevelopmentKeys.BOB.consensus().publicKey())
                .orElseThrow();
        Evidence evidence =
                Evidence.of(vote(finalize(1), bob), vote(finalize(2), bob)).orElseThrow();
        Signer sender = DevelopmentKeys.ALICE.operator().signer();
        Transaction.Draft draft = new Transaction.Draft(
                GENESIS.chain(),
                sender.publicKey(),
                new Transaction.Salt(1, 2),
                new BlockTime(1_000),
                List.of(new SubmitEvidence(evidence).encode()));
        Transaction transaction = draft.signed(sender.sign(draft.signingBytes()));
        Overlay state = new Overlay(key -> Optional.empty());
        SlashRecords.add(
                state,
                new Slash(
                        DevelopmentKeys.BOB.operator().publicKey(),
                        DevelopmentKeys.BOB.consensus().publicKey(),
                        Slash.Reason.EQUIVOCATION,
                        ROUND,
                        new VotingPower(5),
                        new VotingPower(95),
                        Hash.ZERO,
                        new Height(1),
                        new BlockTime(1),
                        transaction.id()));

        Path path = Path.of(node(
                "alice",
                1,
                certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.CHARLIE),
                List.of(transaction),
                StateChanges.of(MerkleState.empty(), state.changes())));

        CommandResult ofDisk = CommandResult.of("forensics", "--chain", "local", path.toString());
        assertThat(ofDisk.out()).contains("Misbehaviour: bob (key ").doesNotContain("No conflicting votes");
        assertThat(ofDisk.status()).isEqualTo(1);
        try (BasePath base = BasePath.open(path);
                StoreServer server = serve(path, base)) {
            assertThat(CommandResult.of("forensics", "--chain", "local", "--rpc", server.url(), "--json")
                            .out())
                    .contains("\"name\" : \"bob\"")
                    .contains(HexFormat.of().formatHex(StoredForms.encode(evidence)));
        }
    }

    private static Vote vote(VoteSubject subject, ValidatorIndex bob) {
        Signer signer = DevelopmentKeys.BOB.consensus().signer();
        return new Vote(subject, bob, signer.sign(SigningBytes.of(GENESIS.chain(), subject)));
    }

    @Test
    void identicalChainsYieldNoEvidence() {
        Certificate final1 = certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB);
        CommandResult commandResult =
                CommandResult.of("forensics", "--chain", "local", node("alice", 1, final1), node("bob", 1, final1));
        assertThat(commandResult.out()).contains("The chains agree.", "No conflicting votes");
        assertThat(commandResult.status()).isZero();
    }

    @Test
    void aDirectoryWithoutANodeIsReportedInOneLineAndNotChanged() {
        for (Path none : List.of(directory, directory.resolve("nowhere"))) {
            CommandResult commandResult = CommandResult.of("forensics", "--chain", "local", none.toString());
            assertThat(commandResult.status()).isEqualTo(1);
            assertThat(commandResult.err())
                    .contains(none + " is not a node's base path")
                    .hasLineCount(1);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aBasePathInUseIsReportedInOneLine() {
        String alice = node("alice", 1, certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB));
        try (BasePath used = BasePath.open(Path.of(alice))) {
            CommandResult commandResult = CommandResult.of("forensics", "--chain", "local", alice);
            assertThat(commandResult.status())
                    .as("while %s is open", used.root())
                    .isEqualTo(1);
            assertThat(commandResult.err()).contains("in use").hasLineCount(1);
        }
    }

    private StoreServer serve(Path basePath, BasePath base) {
        RocksBlockStore store = RocksBlockStore.open(base, GENESIS.chain(), RocksLimits.DEFAULT);
        opened.add(store);
        return StoreServer.of(basePath.resolve("server"), GENESIS, store);
    }

    @AfterEach
    void close() {
        opened.forEach(RocksBlockStore::close);
    }

    @Test
    void runningNodesAreExaminedOverRpc() {
        Path alice = Path.of(node("alice", 1, certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB)));
        Path bob = Path.of(node("bob", 1, certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB)));
        Path charlie = Path.of(node(
                "charlie", 2, certificate(VoteSubject.nullify(ROUND), DevelopmentKeys.BOB, DevelopmentKeys.CHARLIE)));
        try (BasePath first = BasePath.open(alice);
                BasePath second = BasePath.open(charlie);
                StoreServer one = serve(alice, first);
                StoreServer other = serve(charlie, second)) {
            CommandResult commandResult =
                    CommandResult.of("forensics", "--chain", "local", "--rpc", one.url(), "--rpc", other.url());
            assertThat(commandResult.out())
                    .contains("Fork at height 1: " + one.url() + " has ", ", " + other.url() + " has ")
                    .contains("Misbehaviour: bob (key ", "power 100 of 300", "at least a third of the voting power")
                    .doesNotContain("Misbehaviour: alice", "Misbehaviour: charlie");
            assertThat(commandResult.status()).isEqualTo(1);
            CommandResult mixed =
                    CommandResult.of("forensics", "--chain", "local", bob.toString(), "--rpc", other.url());
            assertThat(mixed.out())
                    .contains("Fork at height 1: " + bob + " has ", other.url() + " has ")
                    .contains("Misbehaviour: bob (key ");
            CommandResult equal = CommandResult.of("forensics", "--chain", "local", bob.toString(), "--rpc", one.url());
            assertThat(equal.out()).contains("The chains agree.", "No conflicting votes");
            assertThat(equal.status()).isZero();
        }
    }

    @Test
    void wrongOrMissingNodesAreReportedInOneLine() {
        Path alice = Path.of(node("alice", 1, certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB)));
        try (BasePath base = BasePath.open(alice);
                StoreServer server = serve(alice, base)) {
            CommandResult commandResult = CommandResult.of("forensics", "--chain", "dev", "--rpc", server.url());
            assertThat(commandResult.status()).isEqualTo(1);
            assertThat(commandResult.err())
                    .contains(server.url() + " is on a different chain")
                    .hasLineCount(1);
        }
        CommandResult nobody = CommandResult.of("forensics", "--chain", "local", "--rpc", "http://127.0.0.1:1");
        assertThat(nobody.status()).isEqualTo(1);
        assertThat(nobody.err())
                .contains("cannot connect to http://127.0.0.1:1")
                .hasLineCount(1);
        CommandResult none = CommandResult.of("forensics", "--chain", "local");
        assertThat(none.status()).isEqualTo(2);
        assertThat(none.err()).contains("base paths of stopped nodes, or --rpc URL for running ones");
    }

    private static String certificatesJson(Certificate... certificates) {
        return Stream.of(certificates)
                .map(one -> "{\"certificate\":\"" + HexFormat.of().formatHex(StoredForms.encode(one)) + "\"}")
                .collect(Collectors.joining(",", "{\"certificates\":[", "]}"));
    }

    /** A finalization that differs for each number, with a signature that nobody checks here. */
    private static Certificate endless(int number) {
        byte[] signature = new byte[64];
        signature[0] = (byte) number;
        signature[1] = (byte) (number >> 8);
        BitSet bits = new BitSet();
        bits.set(0);
        return new Certificate(finalize(1), Signers.of(3, bits), List.of(Signature.of(signature)));
    }

    /**
     * Runs the command against a fake node with these answers. All other methods answer like a node that has only
     * genesis.
     */
    private static CommandResult examine(Map<String, Supplier<String>> answers) throws IOException {
        return examine(answers, "30m");
    }

    private static CommandResult examine(Map<String, Supplier<String>> answers, String timeout) throws IOException {
        HttpServer fakeNode = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        fakeNode.createContext("/", exchange -> {
            JsonNode call = new JsonMapper().readTree(exchange.getRequestBody());
            String method = call.path("method").asString();
            String result = answers.containsKey(method)
                    ? answers.get(method).get()
                    : switch (method) {
                        case "chain.head" -> "{\"header\":\"" + HEADER + "\"}";
                        case "consensus.state" -> "{\"epoch\":9,\"view\":9}";
                        default -> "{\"height\":0,\"oldestHeight\":0,\"certificates\":[]}";
                    };
            JsonNode complete = PartialAnswers.complete(
                    new JsonMapper().readTree(result),
                    switch (method) {
                        case "consensus.state" -> ConsensusAnswers.ConsensusReport.class;
                        case "consensus.evidence" -> ConsensusAnswers.Faults.class;
                        case "consensus.certificates" -> ChainAnswers.Certificates.class;
                        case "chain.epoch" -> ChainAnswers.FirstBlock.class;
                        case "chain.block" -> ChainAnswers.BlockPage.class;
                        default -> ChainAnswers.Head.class;
                    });
            byte[] answer = ("{\"jsonrpc\":\"2.0\",\"id\":" + call.get("id") + ",\"result\":" + complete + "}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        fakeNode.start();
        try {
            String url = "http://127.0.0.1:" + fakeNode.getAddress().getPort();
            return CommandResult.of("forensics", "--chain", "local", "--rpc", url, "--timeout", timeout);
        } finally {
            fakeNode.stop(0);
        }
    }

    static Stream<Supplier<String>> invalidAnswers() {
        Certificate held = certificate(finalize(1), DevelopmentKeys.ALICE, DevelopmentKeys.BOB);
        AtomicInteger number = new AtomicInteger();
        return Stream.of(
                () -> "{\"certificates\":[{\"certificate\":\"00\"}]}",
                () -> "{\"certificates\":[{\"certificate\":\"\"}]}",
                () -> certificatesJson(certificate(VoteSubject.nullify(Round.of(1, 2)), DevelopmentKeys.ALICE), held),
                () -> certificatesJson(endless(number.incrementAndGet())));
    }

    /** Invalid, unordered or endless answers must not keep the examination running for ever. */
    @ParameterizedTest
    @MethodSource("invalidAnswers")
    void aNodeWithInvalidAnswersIsNamedInOneLine(Supplier<String> certificates) throws Exception {
        CommandResult commandResult = examine(Map.of("consensus.certificates", certificates));

        assertThat(commandResult.status()).as(commandResult.toString()).isEqualTo(1);
        assertThat(commandResult.err()).contains("omit this node").hasLineCount(1);
    }

    @Test
    void aNodeWithAMalformedAnswerIsNamedInOneLine() throws Exception {
        CommandResult result =
                examine(Map.of("consensus.certificates", () -> "{\"certificates\":[{\"certificate\":\"x\"}]}"));

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err())
                .contains("http://127.0.0.1:", "certificates[0].certificate")
                .hasLineCount(1);
    }

    @Test
    void endlessPaginationStopsAtTheTimeout() throws Exception {
        AtomicInteger view = new AtomicInteger();
        Supplier<String> nextPage = () -> certificatesJson(
                certificate(VoteSubject.nullify(Round.of(1, view.incrementAndGet())), DevelopmentKeys.ALICE));

        CommandResult result = examine(Map.of("consensus.certificates", nextPage), "1s");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err())
                .contains("timeout while reading the node at http://127.0.0.1:")
                .hasLineCount(1);
    }

    /**
     * A validator set of one invented key, with votes really signed by that key. The set must be proven from genesis
     * on.
     */
    @Test
    void forgedValidatorSetYieldsNoEvidence() throws Exception {
        Signer outsider = SignatureSchemes.ed25519().signer(new byte[32]);
        ValidatorSet invented =
                ValidatorSet.of(List.of(new Validator(outsider.publicKey(), new VotingPower(100), 100)));
        Round round = Round.of(2, 1);
        BitSet bits = new BitSet();
        bits.set(0);
        List<Certificate> contradicting = Stream.of(
                        VoteSubject.nullify(round),
                        VoteSubject.finalize(round, View.ZERO, new BlockId(Sha256.hash(new byte[] {1}))))
                .map(subject -> new Certificate(
                        subject,
                        Signers.of(1, bits),
                        List.of(outsider.sign(SigningBytes.of(GENESIS.chain(), subject)))))
                .toList();
        String epoch =
                "{\"height\":1,\"validators\":\"" + HexFormat.of().formatHex(StoredForms.encode(invented)) + "\"}";

        CommandResult commandResult = examine(Map.of(
                "chain.epoch",
                () -> epoch,
                "consensus.certificates",
                () -> certificatesJson(contradicting.get(0), contradicting.get(1))));

        assertThat(commandResult.out()).contains("No conflicting votes").doesNotContain("Misbehaviour");
        assertThat(commandResult.status()).isZero();
    }

    @Test
    void aTokenIsSentOnlyToItsNode() {
        CommandResult commandResult = CommandResult.of(
                "forensics",
                "--chain",
                "local",
                "--rpc",
                "http://127.0.0.1:1",
                "--rpc",
                "http://127.0.0.1:2",
                "--rpc-token-file",
                "token");
        assertThat(commandResult.status()).isEqualTo(2);
        assertThat(commandResult.err()).contains("pass one per --rpc, in the same order");
    }
}
