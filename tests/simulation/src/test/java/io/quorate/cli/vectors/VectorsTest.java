package io.quorate.cli.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.api.genesis.GenesisFormat;
import io.quorate.apps.approvals.client.ApprovalResult;
import io.quorate.apps.log.secrets.GenerationSecret;
import io.quorate.apps.log.secrets.ReaderSecret;
import io.quorate.chain.module.Encoding;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.merkle.MerkleProof;
import io.quorate.crypto.merkle.MerkleTree;
import io.quorate.crypto.merkle.SparseMerkleProof;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.Openings;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.proto.LogV3Proto;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.VerificationResult;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.receipt.Check;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The published vectors are a promise: every later version gives these verdicts on these bytes. */
class VectorsTest {
    private final Vectors vectors = new Vectors();

    @ParameterizedTest
    @ValueSource(strings = {"receipts", "approvals"})
    void receiptVectorsGiveTheExpectedVerdicts(String file) {
        List<String> wrong = new ArrayList<>();
        for (ObjectNode vector : Vectors.cases(file)) {
            ObjectNode verdict = vectors.judge(vector);
            if (!verdict.equals(vector.deepCopy().retain(Vectors.VERDICT))) {
                wrong.add(Vectors.text(vector, "name") + ": " + verdict);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void everyCheckHasAVectorThatFailsIt() {
        assertThat(Vectors.cases("receipts"))
                .map(vector -> vector.path("check").asString())
                .containsAll(Stream.of(Check.values()).map(Check::id).toList());
    }

    @Test
    void everyOutcomeOfARequestHasAVector() {
        List<ObjectNode> cases = Vectors.cases("approvals");
        assertThat(cases)
                .map(vector -> vector.path("cause").asString())
                .containsAll(Stream.of(ApprovalResult.Cause.values())
                        .map(ApprovalResult.Cause::id)
                        .toList());
        assertThat(cases)
                .map(vector -> vector.path("status").asString())
                .contains("WAITING", "APPROVED", "REJECTED", "LAPSED", "EXPIRED", "CANCELLED");
        assertThat(cases)
                .map(vector -> vector.path("lapse").asString())
                .contains("OPENER_KEY_STOLEN", "POLICY_AMENDED", "DEADLINE_PASSED", "LATER_ATTEMPT", "TOO_FEW_KEYS");
    }

    @Test
    void versionsAreWellFormedAndHaveTheirHashesAsTheVectorsSay() {
        for (JsonNode vector : Vectors.cases("versions")) {
            Version version = Encoding.decode(Version.getDefaultInstance(), Vectors.bytes(vector, "version"));
            if (vector.required("valid").asBoolean()) {
                assertMember(vector, "hash", new PolicyVersion(version).pin());
            } else {
                assertThatIllegalArgumentException()
                        .as(Vectors.text(vector, "name"))
                        .isThrownBy(() -> new PolicyVersion(version));
            }
        }
    }

    @Test
    void statementsHaveTheirTextsAndSignatures() {
        for (JsonNode vector : Vectors.cases("statements")) {
            if (!vector.required("valid").asBoolean()) {
                assertThatIllegalArgumentException()
                        .as(Vectors.text(vector, "name"))
                        .isThrownBy(() -> statement(vector));
                continue;
            }
            StatementText statement = statement(vector);
            assertMember(vector, "statement", statement.text());
            SignatureScheme scheme =
                    SignatureSchemes.byId(Vectors.text(vector, "scheme")).orElseThrow();
            VoteSignature signature = VoteSignature.parse(Vectors.text(vector, "signature"));
            assertThat(signature.verifies(statement, scheme)).isTrue();
            assertThat(signature.key())
                    .isEqualTo(VoterKey.of(
                            scheme.signer(Vectors.bytes(vector, "seed")).publicKey()));
        }
    }

    private StatementText statement(JsonNode vector) {
        ChainId chain = vectors.genesis(Vectors.text(vector, "genesis")).chain();
        String action = Vectors.text(vector, "action");
        if (action.equals("lift")) {
            return PolicyStatements.lift(
                    chain,
                    Vectors.text(vector, "policy"),
                    Vectors.text(vector, "member"),
                    VoterKey.parse(Vectors.text(vector, "key")),
                    vector.required("revocation").asLong());
        }
        Opening opening = Encoding.decode(Opening.getDefaultInstance(), Vectors.bytes(vector, "opening"));
        Openings.check(opening);
        if (vector.has("hash")) {
            assertMember(vector, "hash", Bytes.of(Openings.hash(opening).toByteArray()));
        }
        if (action.equals("vote")) {
            ApprovalsProto.Vote vote =
                    Encoding.decode(ApprovalsProto.Vote.getDefaultInstance(), Vectors.bytes(vector, "vote"));
            // The module checks the form of a vote only in a call, which needs some signature.
            VoteSignature any = VoteSignature.sign(SignatureSchemes.ed25519().signer(new byte[32]), () -> "");
            new ApprovalsModule()
                    .check(StatementCalls.signed(
                            StatementCalls.vote(opening.getId(), vote).build(), any));
            return PolicyStatements.vote(chain, opening, vote);
        }
        return action.equals("opening")
                ? PolicyStatements.opening(chain, opening)
                : PolicyStatements.cancellation(chain, opening);
    }

    @Test
    void signatureVectorsGiveTheExpectedVerdictsAndKeys() {
        for (JsonNode vector : Vectors.cases("signatures")) {
            SignatureScheme scheme =
                    SignatureSchemes.byId(Vectors.text(vector, "scheme")).orElseThrow();
            PublicKey key = PublicKey.of(Vectors.bytes(vector, "key"));
            assertMember(
                    vector,
                    "valid",
                    scheme.verify(
                            key, Vectors.bytes(vector, "message"), Signature.of(Vectors.bytes(vector, "signature"))));
            if (vector.has("seed")) {
                assertMember(
                        vector,
                        "key",
                        scheme.signer(Vectors.bytes(vector, "seed")).publicKey());
                assertMember(vector, "address", key.address());
            }
        }
    }

    @Test
    void transactionVectorsGiveTheExpectedVerdictsAndIds() {
        for (JsonNode vector : Vectors.cases("transactions")) {
            byte[] bytes = Vectors.bytes(vector, "transaction");
            Optional<String> failed = failedCheck(vectors.genesis(Vectors.text(vector, "genesis")), bytes);
            assertMember(vector, "valid", failed.isEmpty());
            failed.ifPresentOrElse(
                    check -> assertMember(vector, "check", check),
                    () -> assertMember(
                            vector, "id", Transaction.fromBytes(bytes).id()));
        }
    }

    private static Optional<String> failedCheck(Genesis genesis, byte[] bytes) {
        Transaction transaction;
        try {
            transaction = Transaction.fromBytes(bytes);
        } catch (IllegalArgumentException e) {
            return Optional.of("form");
        }
        Verifier verifier =
                Verifier.of(genesis, SignatureSchemes.byId(genesis.scheme()).orElseThrow(), SignatureSchemes.ed25519());
        return verifier.transaction(transaction) instanceof VerificationResult.Invalid<Transaction> rejected
                ? Optional.of(rejected.peerFault() == PeerFault.WRONG_CHAIN ? "chain" : "signature")
                : Optional.empty();
    }

    @Test
    void genesisFilesHaveTheirChainIdsAndFirstSets() {
        for (JsonNode vector : Vectors.cases("chains")) {
            Genesis genesis = vectors.genesis(Vectors.text(vector, "name"));
            assertMember(vector, "canonical", new String(GenesisFormat.canonical(genesis), UTF_8));
            assertMember(vector, "chainId", genesis.chain().hash());
            assertMember(vector, "validatorsHash", genesis.validators().hash());
        }
    }

    @Test
    void auditPathsLeadToTheirRoots() {
        for (JsonNode vector : Vectors.cases("lists")) {
            JsonNode leaves = vector.required("leaves");
            assertMember(
                    vector,
                    "root",
                    MerkleTree.root(leaves.valueStream()
                            .map(leaf -> Vectors.bytes(leaf, "leaf"))
                            .toList()));
            for (int i = 0; i < leaves.size(); i++) {
                MerkleProof proof = new MerkleProof(i, leaves.size(), siblings(leaves.path(i)));
                assertThat(proof.proves(hash(vector, "root"), Vectors.bytes(leaves.path(i), "leaf")))
                        .isTrue();
            }
        }
    }

    @Test
    void stateProofsLeadToTheirRoots() {
        for (JsonNode vector : Vectors.cases("states")) {
            Hash root = hash(vector, "root");
            for (JsonNode entry : vector.required("keys")) {
                SparseMerkleProof proof = new SparseMerkleProof(
                        siblings(entry),
                        Optional.ofNullable(entry.get("other"))
                                .map(leaf ->
                                        new SparseMerkleProof.Leaf(hash(leaf, "keyHash"), hash(leaf, "valueHash"))));
                byte[] key = Vectors.bytes(entry, "key");
                assertThat(
                                entry.has("value")
                                        ? proof.includes(root, key, Vectors.bytes(entry, "value"))
                                        : proof.excludes(root, key))
                        .isTrue();
            }
        }
    }

    @Test
    void headersHaveTheirIdsAndVotes() {
        for (JsonNode vector : Vectors.cases("headers")) {
            BlockHeader header = BlockHeader.fromBytes(Vectors.bytes(vector, "header"));
            VoteSubject subject = VoteSubject.finalize(
                    new Round(header.epoch(), new View(vector.path("view").asLong())),
                    new View(vector.path("parentView").asLong()),
                    header.id());
            assertMember(vector, "id", header.id());
            assertMember(vector, "finalizeMessage", Bytes.of(SigningBytes.of(header.chain(), subject)));
        }
    }

    @Test
    void secretVotesHaveTheirCommitments() {
        for (JsonNode vector : Vectors.cases("commitments")) {
            assertMember(
                    vector,
                    "commitment",
                    Commitment.of(
                            vectors.genesis(Vectors.text(vector, "genesis")).chain(),
                            Vectors.text(vector, "topic"),
                            Vectors.text(vector, "instance"),
                            Vectors.text(vector, "value"),
                            Bytes.of(Vectors.bytes(vector, "nonce"))));
        }
    }

    private static void assertMember(JsonNode vector, String member, Object actual) {
        assertThat(actual).as("%s: %s", Vectors.text(vector, "name"), member).hasToString(Vectors.text(vector, member));
    }

    private static Hash hash(JsonNode vector, String member) {
        return Hash.of(Vectors.bytes(vector, member));
    }

    private static List<Hash> siblings(JsonNode proof) {
        return proof.required("siblings")
                .valueStream()
                .map(sibling -> Hash.fromHex(sibling.asString()))
                .toList();
    }

    @Test
    void privateEntriesAreSealedAndUnwrappedAsTheVectorsSay() {
        for (JsonNode vector : Vectors.cases("private-logs")) {
            Function<String, ByteString> field = name -> ByteString.copyFrom(Vectors.bytes(vector, name));
            String member = Vectors.text(vector, "member");
            ReaderSecret key = new ReaderSecret(Vectors.bytes(vector, "seed"));
            GenerationSecret secret = key.unwrap(
                            Vectors.text(vector, "log"),
                            vector.required("generation").asLong(),
                            member,
                            field.apply("wrap"))
                    .orElseThrow();
            LogV3Proto.Content content =
                    Encoding.decode(LogV3Proto.Content.getDefaultInstance(), Vectors.bytes(vector, "content"));
            LogV3Proto.NewEntry sealed = secret.seal(
                    member,
                    key,
                    LogV3Proto.NewEntry.newBuilder()
                            .setId(Vectors.text(vector, "id"))
                            .setData(field.apply("data"))
                            .setEntryKey(field.apply("key"))
                            .addAllHeaders(content.getHeadersList())
                            .build(),
                    Vectors.bytes(vector, "salt"));

            assertThat(List.of(key.publicKey(), secret.check(), sealed.getEntryKey(), sealed.getData()))
                    .isEqualTo(Stream.of("publicKey", "check", "tag", "envelope")
                            .map(field)
                            .toList());
            assertThat(key.unwrap("other/+log", secret.generation(), member, field.apply("wrap")))
                    .isEmpty();
            assertThat(key.unwrap(
                            Vectors.text(vector, "log"),
                            secret.generation(),
                            member,
                            ByteString.copyFrom(new byte[1_168])))
                    .isEmpty();
        }
    }
}
