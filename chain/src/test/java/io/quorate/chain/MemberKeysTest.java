package io.quorate.chain;

import static io.quorate.chain.MemberChain.OK;
import static io.quorate.chain.MemberChain.address;
import static io.quorate.chain.MemberChain.key;
import static io.quorate.chain.MemberChain.signed;
import static io.quorate.chain.MemberChain.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.governance.OwnerRequests;
import io.quorate.chain.governance.Proposals;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.KeySchemes;
import io.quorate.chain.members.MemberFiles;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.ChainProto;
import io.quorate.chain.proto.GovernanceProto;
import io.quorate.chain.proto.GovernanceProto.OwnerRequest;
import io.quorate.chain.proto.MembersProto.MemberFile;
import io.quorate.chain.proto.MembersProto.Role;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What each key of a member may do, and how its owner changes them. */
class MemberKeysTest {
    private final MemberChain chain = new MemberChain();

    @Test
    void aBlockWithATransactionOfAnUnknownKeyIsInvalid() {
        assertThat(chain.send("fresh", write("release-7"))).isEqualTo("invalid block: UNKNOWN_SENDER");
        assertThat(chain.send("fresh")).isEqualTo("invalid block: UNKNOWN_SENDER");
    }

    @Test
    void anOperatorWritesInItsOwnNamespaceOnly() {
        assertThat(chain.send("b operator", write("b/x"))).isEqualTo(OK);
        assertThat(List.of("a/x", "x", "bb/x", "nobody/x"))
                .allMatch(name -> chain.send("b operator", write(name)).equals("FORBIDDEN"));
    }

    @Test
    void nodeAndOwnerKeysCallNoModule() {
        assertThat(chain.send("b node", write("b/x"))).isEqualTo("invalid block: NOT_PERMITTED");
        assertThat(chain.send("b owner", write("b/x"))).isEqualTo("invalid block: NOT_PERMITTED");
        assertThat(chain.send("b node")).isEqualTo(OK);
    }

    @Test
    void anInstanceWritesUnderItsPrefixesAndRegistersNothing() {
        chain.send("b operator", chain.register("b/ci", "ci", "builds/"));

        assertThat(chain.send("ci", write("b/builds/7"))).isEqualTo(OK);
        assertThat(chain.send("ci", write("b/release-7"))).isEqualTo("FORBIDDEN");
        assertThat(chain.send("ci", chain.register("b/second", "second"))).isEqualTo("NOT_AN_OPERATOR");
        assertThat(chain.send("ci", StakingCalls.unjail())).isEqualTo("WRONG_ROLE");
    }

    @Test
    void noMemberChangesAnothersInstancesOrKeys() {
        chain.send("c operator", chain.register("c/ci", "ci"));

        assertThat(chain.send("b operator", chain.register("c/other", "other"))).isEqualTo("FOREIGN_NAME");
        assertThat(chain.send("b operator", InstanceKeyRules.revoke("c/ci"))).isEqualTo("FOREIGN_NAME");
        assertThat(chain.send("b operator", chain.register("b/ci", "ci"))).isEqualTo("KEY_TAKEN");
        assertThat(chain.ask("b", action -> action.getRevokeKeyBuilder().setAddress(address("c node"))))
                .isEqualTo("UNKNOWN_KEY");
    }

    @Test
    void aProofOfPossessionServesOneMemberAndOneRole() {
        for (GovernanceProto.NewKey proof :
                List.of(chain.newKey("c", "spare", Role.OPERATOR), chain.newKey("b", "spare", Role.NODE))) {
            assertThat(chain.ask(
                            "b",
                            action -> action.getAddKeyBuilder()
                                    .setRole(Role.OPERATOR)
                                    .setKey(proof)))
                    .isEqualTo("INVALID_PROOF");
        }

        chain.ask(
                "b",
                action -> action.getAddKeyBuilder()
                        .setRole(Role.OPERATOR)
                        .setKey(chain.newKey("b", "spare", Role.OPERATOR)));
        assertThat(chain.send("spare", write("b/x"))).isEqualTo(OK);
    }

    @Test
    void aNewKeyOfAnInstanceRevokesItsOldOneForEver() {
        chain.send("b operator", chain.register("b/ci", "old"));
        chain.send("b operator", chain.register("b/ci", "new"));

        assertThat(chain.send("old")).isEqualTo("invalid block: KEY_REVOKED");
        assertThat(chain.send("new")).isEqualTo(OK);
        assertThat(chain.send("b operator", chain.register("b/ci", "old"))).isEqualTo("KEY_TAKEN");
        assertThat(new Members(chain.state()).keysOf(chain.member("b")))
                .extracting(key -> Members.bytes(key.address()))
                .containsExactlyInAnyOrder(
                        address("b owner"), address("b operator"), address("b node"), address("new"));
    }

    @Test
    void aKeyRevokedEarlierInTheSameBlockMakesItsTransactionFail() {
        OwnerRequest revoke =
                chain.request("b", action -> action.getRevokeKeyBuilder().setAddress(address("b operator")));

        Execution block = (Execution) chain.block(
                false,
                chain.transaction("c node", signed(revoke, "b owner")),
                chain.transaction("b operator", write("b/x")),
                chain.transaction("b operator"));

        assertThat(block.results()).map(MemberChain::code).containsExactly(OK, "KEY_REVOKED", "KEY_REVOKED");
        assertThat(chain.send("b operator", write("b/x"))).isEqualTo("invalid block: KEY_REVOKED");
    }

    @Test
    void failedOwnerRequestConsumesItsSequenceNumber() {
        Operation early =
                signed(chain.request("b", action -> action.getRevokeKeyBuilder().setAddress(address("ci"))), "b owner");
        assertThat(chain.send("c node", early)).isEqualTo("UNKNOWN_KEY");
        chain.send("b operator", chain.register("b/ci", "ci"));

        assertThat(chain.send("c node", early)).isEqualTo("WRONG_SEQUENCE");
        assertThat(chain.send("ci")).isEqualTo(OK);
    }

    @Test
    void onlyTheOwnerCanConsumeItsSequenceNumber() {
        OwnerRequest leave = chain.request("b", action -> action.getLeaveBuilder());
        long now = chain.time.millis();
        GovernanceProto.SignedOwnerRequest forged = OwnerRequests.sign(leave, key("c owner")).toBuilder()
                .setOwnerKey(address("b owner"))
                .build();

        assertThat(chain.send("c node", signed(leave, "b operator"))).isEqualTo("WRONG_OWNER_KEY");
        assertThat(chain.send("c node", OwnerRequests.operation(forged))).isEqualTo("WRONG_OWNER_KEY");
        assertThat(chain.send(
                        "c node",
                        signed(
                                leave.toBuilder()
                                        .setChainId(Proposals.bytes(Hash.ZERO))
                                        .build(),
                                "b owner")))
                .isEqualTo("WRONG_CHAIN");
        assertThat(chain.send("c node", signed(leave.toBuilder().setExpiry(now).build(), "b owner")))
                .isEqualTo("REQUEST_EXPIRED");
        assertThat(chain.send(
                        "c node",
                        signed(
                                leave.toBuilder()
                                        .setExpiry(now + Duration.ofDays(31).toMillis())
                                        .build(),
                                "b owner")))
                .isEqualTo("EXPIRY_TOO_FAR");
        assertThat(chain.send("c operator", signed(leave, "b owner"), write("b/x")))
                .isEqualTo("MALFORMED_OPERATION");
        assertThat(chain.member("b").getSequence()).isZero();
    }

    @Test
    void aNewOwnerKeyKeepsTheStakeAndMayRevokeAllOtherKeys() {
        chain.send("b operator", chain.register("b/ci", "ci"));

        chain.ask(
                "b",
                action -> action.getReplaceOwnerBuilder()
                        .setKey(chain.newKey("b", "heir", Role.OWNER))
                        .setRevokeOtherKeys(true));

        assertThat(List.of("b owner", "b operator", "b node", "ci"))
                .allMatch(old -> chain.send(old).equals("invalid block: KEY_REVOKED"));
        assertThat(chain.ask("b", action -> action.getLeaveBuilder())).isEqualTo("WRONG_OWNER_KEY");
        assertThat(chain.send("a node", signed(chain.request("b", action -> action.getLeaveBuilder()), "heir")))
                .isEqualTo(OK);
        chain.endEpoch();
        assertThat(chain.validators()).containsExactly("a:10", "c:10", "d:10");
    }

    @Test
    void anOwnerReplacesALostConsensusKeyFromTheNextSetOn() {
        chain.ask("b", action -> action.setReplaceConsensusKey(chain.newKey("b", "spare", Role.CONSENSUS)));
        assertThat(chain.ask("c", action -> action.setReplaceConsensusKey(chain.newKey("c", "spare", Role.CONSENSUS))))
                .isEqualTo("KEY_TAKEN");
        chain.endEpoch();

        assertThat(chain.set.indexOf(key("spare").publicKey())).contains(new ValidatorIndex(1));
    }

    @Test
    void onlyTheOwnerLeavesAndTheMemberReturnsOnlyByAProposal() {
        assertThat(chain.send("d operator", StakingCalls.leave())).isEqualTo("WRONG_ROLE");
        chain.ask("d", action -> action.getLeaveBuilder());
        chain.endEpoch();
        assertThat(chain.send("d operator", MemberChain.join("d"))).isEqualTo("MEMBER_LEFT");

        chain.approve(
                chain.propose(
                        action -> action.getSetStakeBuilder().setMember("d").setStake(5)),
                "a",
                "b");
        chain.send("d operator", MemberChain.join("d"));
        chain.endEpoch();

        assertThat(chain.validators()).containsExactly("a:10", "b:10", "c:10", "d:5");
    }

    @Test
    void revocationsAndOwnerRequestsUseTheReservedLaneUnlessAnInstanceSendsThem() {
        chain.send("b operator", chain.register("b/ci", "ci"));
        Operation request = signed(chain.request("c", action -> action.getLeaveBuilder()), "c owner");

        assertThat(Stream.of(
                        chain.transaction("b operator", InstanceKeyRules.revoke("b/ci")),
                        chain.transaction("b node", request),
                        chain.transaction("b operator", write("b/x")),
                        chain.transaction("ci", request)))
                .map(transaction ->
                        chain.chain.share(chain.state(), transaction).orElseThrow())
                .containsExactly(
                        new Application.Share("b", Application.Share.Kind.GOVERNANCE),
                        new Application.Share("b", Application.Share.Kind.GOVERNANCE),
                        new Application.Share("b", Application.Share.Kind.GENERAL),
                        new Application.Share("b", Application.Share.Kind.GENERAL));
    }

    @Test
    void longEvidenceWithMoreSignersThanTheSetHasIsNotForwarded() {
        Signers signers = Signers.none(600);
        for (int number = 0; number < 600; number++) {
            signers = signers.with(new ValidatorIndex(number));
        }
        List<Certificate> forged = new ArrayList<>();
        for (byte block = 0; block < 2; block++) {
            VoteSubject subject = VoteSubject.finalize(
                    new Round(chain.epoch, new View(1)), View.ZERO, new BlockId(Sha256.hash(new byte[] {block})));
            forged.add(new Certificate(subject, signers, Collections.nCopies(600, Signature.of(new byte[64]))));
        }
        Transaction junk = chain.transaction(
                "d node",
                new SubmitEvidence(Evidence.of(forged.get(0), forged.get(1)).orElseThrow()));

        assertThat(junk.size()).isGreaterThan(Transaction.MAX_BYTES);
        assertThat(chain.chain.checkAdmission(chain.state(), chain.time, junk))
                .map(Rejection::code)
                .contains("INVALID_EVIDENCE");
    }

    @Test
    void aSchemaCannotRedefineAWellKnownType() {
        com.google.protobuf.Duration none = com.google.protobuf.Duration.getDefaultInstance();
        ChainProto.Schema.Builder forged = Encoding.decode(
                ChainProto.Schema.getDefaultInstance(),
                SchemaCodec.encode(ModuleSchema.of("timer", 1, none, none, none, none))
                        .toByteArray())
                .toBuilder();
        forged.getFilesBuilder(0).getMessageTypeBuilder(0).getFieldBuilder(0).setName("days");

        assertThat(SchemaCodec.decode(forged.build().toByteString())
                        .settings()
                        .getDescriptorForType()
                        .findFieldByNumber(1)
                        .getName())
                .isEqualTo("seconds");
    }

    @Test
    void aMemberFileWithAnotherOwnerKeyIsRefused() {
        KeySchemes schemes = new KeySchemes(MemberChain.SCHEME, MemberChain.SCHEME);
        MemberFile.Builder swapped = MemberChain.file("b").toBuilder();
        MemberFiles.check(swapped.build(), schemes);
        swapped.getKeysBuilder(0).setKey(address("assembler"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> MemberFiles.check(MemberFiles.sign(swapped.build(), key("assembler")), schemes))
                .withMessageContaining("has not signed this member file");
    }

    @Test
    void theSignedStatementsAreThoseOfTheDocumentation() {
        HexFormat hex = HexFormat.of();
        PublicKey owner = PublicKey.fromHex("11".repeat(32));
        MemberFile.Builder file = MemberFile.newBuilder().setName("b");
        file.addKeysBuilder().setRole(Role.OWNER).setKey(Members.bytes(owner)).setProof(address("ignored"));

        assertThat(hex.formatHex(KeyPossession.statement("b", owner, Role.NODE)))
                .isEqualTo(hex.formatHex(Encoding.utf8("quorate.possession.v1")) + "0162" + "20" + owner + "04");
        assertThat(hex.formatHex(MemberFiles.statement(file.build())))
                .isEqualTo(hex.formatHex(Encoding.utf8("quorate.member.v1")) + "0a0162" + "1224" + "0801" + "1220"
                        + owner);
        assertThat(OwnerRequests.statement(ByteString.copyFromUtf8("x"))).isEqualTo(Encoding.utf8("quorate.owner.v1x"));
        assertThat(Proposals.id(
                        GovernanceProto.Proposal.newBuilder().setExpiry(1).build()))
                .isEqualTo(Sha256.hash(Encoding.utf8("quorate.proposal.v1"), hex.parseHex("1801")));
    }
}
