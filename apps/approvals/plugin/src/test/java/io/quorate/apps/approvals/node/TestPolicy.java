package io.quorate.apps.approvals.node;

import com.google.protobuf.ByteString;
import io.quorate.api.module.ProtoJson;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.approvals.StatementCalls;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.ChainId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Builds the parameters of {@code approvals.send} and {@code approvals.relay} for version 1 of a policy. Any two of
 * ann, ben and cat approve, each in a group of its own. The requesters are ci and bot, of the policy's member. Each has
 * one key, which is derived from the name.
 */
public final class TestPolicy {
    private final ChainId chain;
    private final Version version;
    private final long deadline;

    /**
     * @param members those of ann, ben and cat
     * @param now a day before the deadline of each attempt
     */
    public TestPolicy(ChainId chain, String name, List<String> members, Instant now) {
        Version.Builder first = Version.newBuilder()
                .setChain(ByteString.copyFrom(chain.hash().toBytes()))
                .setPolicy(name)
                .setNumber(1)
                .setMinGroups(2)
                .setPerGroup(1)
                .setAmendmentGroups(2);
        List<String> people = List.of("ann", "ben", "cat");
        for (int index = 0; index < people.size(); index++) {
            first.addGroupsBuilder()
                    .setName("team " + (index + 1))
                    .setMember(members.get(index))
                    .addPeople(person(people.get(index)));
        }
        for (String requester : List.of("ci", "bot")) {
            first.addRequestersBuilder()
                    .setMember(name.substring(0, name.indexOf('/')))
                    .setPerson(person(requester));
        }
        this.chain = chain;
        this.version = first.build();
        this.deadline = now.plus(Duration.ofDays(1)).getEpochSecond() * 1_000;
    }

    static Signer signer(String name) {
        return SignatureSchemes.ed25519().signer(sha256(name).toByteArray());
    }

    static VoterKey key(String name) {
        return VoterKey.of(signer(name).publicKey());
    }

    static Person person(String name) {
        return Person.newBuilder()
                .setName(name)
                .addKeys(PolicyKeys.encode(key(name)))
                .build();
    }

    private static ByteString sha256(String text) {
        return ByteString.copyFrom(
                Sha256.hash(text.getBytes(StandardCharsets.UTF_8)).toBytes());
    }

    public String name() {
        return version.getPolicy();
    }

    public String pin() {
        return new PolicyVersion(version).pin().toHex();
    }

    public Map<String, Object> publish() {
        return unsigned(Call.newBuilder().setPublish(version));
    }

    /** The first attempt of a request of ci for one file. */
    public Opening request(String name) {
        return request("ci", name, 1);
    }

    public Opening request(String signer, String name, int attempt) {
        Opening.Builder opening = opening(signer, name, false, attempt);
        opening.getRequestBuilder().addSubjectsBuilder().setName("app.bin").setSha256(sha256(name));
        return opening.build();
    }

    public Opening amendment(String name, Consumer<Version.Builder> change) {
        Version.Builder next = version.toBuilder().setNumber(2).setPrevious(PolicyVersion.hash(version));
        change.accept(next);
        return opening("ann", name, true, 1).setNextVersion(next).build();
    }

    private Opening.Builder opening(String signer, String name, boolean amendment, int attempt) {
        return Opening.newBuilder()
                .setId(AttemptId.newBuilder()
                        .setName(Name.newBuilder()
                                .setPolicy(name())
                                .setName(name)
                                .setAmendment(amendment))
                        .setNumber(attempt))
                .setVersion(PolicyVersion.hash(version))
                .setSigner(signer)
                .setDeadline(deadline)
                .setDescription("Ship it?\nIt passed all tests.");
    }

    public Map<String, Object> open(Opening opening) {
        return signed(StatementCalls.open(opening), opening.getSigner(), PolicyStatements.opening(chain, opening));
    }

    /** @param number that of the person's statement on this attempt, from 1 */
    public Map<String, Object> vote(String person, Choice choice, Opening opening, int number) {
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(person)
                .setNumber(number)
                .setChoice(choice)
                .build();
        return signed(StatementCalls.vote(opening.getId(), vote), person, PolicyStatements.vote(chain, opening, vote));
    }

    public Map<String, Object> cancel(Opening opening) {
        return signed(cancellation(opening), opening.getSigner(), PolicyStatements.cancellation(chain, opening));
    }

    Map<String, Object> cancelAsOperator(Opening opening) {
        return unsigned(cancellation(opening));
    }

    private static Call.Builder cancellation(Opening opening) {
        return Call.newBuilder().setCancel(Cancel.newBuilder().setAttempt(opening.getId()));
    }

    public Map<String, Object> revoke(String person, boolean stolen) {
        return unsigned(Call.newBuilder()
                .setRevoke(Revoke.newBuilder()
                        .setPolicy(name())
                        .setKey(PolicyKeys.encode(key(person)))
                        .setStolen(stolen)));
    }

    public static Map<String, Object> unsigned(Call.Builder call) {
        return Map.of("call", ProtoJson.of(call.build()));
    }

    static Map<String, Object> signed(Call.Builder call, String signer, StatementText statement) {
        JsonNode json = ProtoJson.of(call.build());
        return Map.of(
                "call",
                json,
                "signature",
                VoteSignature.sign(signer(signer), statement).toText());
    }
}
