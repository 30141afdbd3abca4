package io.quorate.cli.hostile;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.ChainId;

/**
 * Builds the calls of the module "approvals" for a policy with one person, who both requests and approves.
 *
 * @param name the policy's full name; the person belongs to its member
 * @param key the person's key
 */
public record SoloPolicy(ChainId chain, String name, Signer key) {
    private static final String PERSON = "ann";

    public Version.Builder version() {
        Person person = Person.newBuilder().setName(PERSON).addKeys(listedKey()).build();
        Version.Builder version = Version.newBuilder()
                .setChain(ByteString.copyFrom(chain.hash().toBytes()))
                .setPolicy(name)
                .setNumber(1)
                .setMinGroups(1)
                .setPerGroup(1)
                .setAmendmentGroups(1)
                .setRequesterVotes(true);
        version.addGroupsBuilder().setName("all").setMember(member()).addPeople(person);
        version.addRequestersBuilder().setMember(member()).setPerson(person);
        return version;
    }

    public Opening request(String request, BlockTime deadline) {
        Opening.Builder opening =
                firstAttempt(request, deadline).setDescription("d").setLink("https://l");
        opening.getRequestBuilder()
                .setValidUntil(opening.getDeadline())
                .addSubjectsBuilder()
                .setName("app")
                .setSha256(opening.getVersion());
        return opening.build();
    }

    /** An amendment that changes only the number of the version. */
    public Opening amendment(String amendment, BlockTime deadline) {
        Opening.Builder opening = firstAttempt(amendment, deadline);
        opening.getIdBuilder().getNameBuilder().setAmendment(true);
        return opening.setNextVersion(version().setNumber(2).setPrevious(opening.getVersion()))
                .build();
    }

    private Opening.Builder firstAttempt(String attempt, BlockTime deadline) {
        Opening.Builder opening = Opening.newBuilder()
                .setVersion(PolicyVersion.hash(version().build()))
                .setSigner(PERSON)
                .setDeadline(deadline.millis() / 1_000 * 1_000);
        opening.getIdBuilder().setNumber(1).getNameBuilder().setPolicy(name).setName(attempt);
        return opening;
    }

    public Operation publish() {
        return publish(version());
    }

    static Operation publish(Version.Builder version) {
        return operation(Call.newBuilder().setPublish(version));
    }

    public Operation open(Opening opening) {
        return open(opening, sign(key, PolicyStatements.opening(chain, opening)));
    }

    static Operation open(Opening opening, ApprovalsProto.VoteSignature signature) {
        return operation(
                Call.newBuilder().setOpen(Open.newBuilder().setOpening(opening).setSignature(signature)));
    }

    /** @param number of the person's statements on this attempt, from 1 */
    public Operation vote(Opening opening, int number, Choice choice) {
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(PERSON)
                .setNumber(number)
                .setChoice(choice)
                .setComment("c")
                .build();
        Cast.Builder cast = Cast.newBuilder()
                .setAttempt(opening.getId())
                .setVote(vote)
                .setSignature(sign(key, PolicyStatements.vote(chain, opening, vote)));
        return operation(
                choice == Choice.APPROVE
                        ? Call.newBuilder().setApprove(cast)
                        : Call.newBuilder().setOppose(cast));
    }

    public Operation cancel(Opening opening) {
        return operation(Call.newBuilder()
                .setCancel(Cancel.newBuilder()
                        .setAttempt(opening.getId())
                        .setSignature(sign(key, PolicyStatements.cancellation(chain, opening)))));
    }

    public Operation reportStolen() {
        return operation(Call.newBuilder()
                .setRevoke(
                        Revoke.newBuilder().setPolicy(name).setKey(listedKey()).setStolen(true)));
    }

    /** Lifts the policy's first revocation. */
    public Operation lift(Signer owner) {
        StatementText statement = PolicyStatements.lift(chain, name, member(), VoterKey.of(key.publicKey()), 1);
        return operation(Call.newBuilder()
                .setLift(Lift.newBuilder()
                        .setPolicy(name)
                        .setMember(member())
                        .setKey(listedKey())
                        .setSignature(sign(owner, statement))));
    }

    public Operation prune(Opening opening) {
        return operation(Call.newBuilder().setPrune(opening.getId()));
    }

    private String member() {
        return Names.member(name).orElseThrow();
    }

    private ApprovalsProto.Key listedKey() {
        return PolicyKeys.encode(VoterKey.of(key.publicKey()));
    }

    private static ApprovalsProto.VoteSignature sign(Signer signer, StatementText statement) {
        return VoteSignature.sign(signer, statement).toProto();
    }

    private static Operation operation(Call.Builder call) {
        return Operation.of(ApprovalsModule.NAME, call.build());
    }
}
