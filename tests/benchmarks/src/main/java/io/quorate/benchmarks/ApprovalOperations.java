package io.quorate.benchmarks;

import com.google.protobuf.ByteString;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.modules.approvals.ApprovalsModule;
import io.quorate.modules.approvals.PolicyKeys;
import io.quorate.modules.approvals.PolicyStatements;
import io.quorate.modules.approvals.PolicyVersion;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Group;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Request;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import java.time.Duration;

/**
 * Builds the calls of the module "approvals", under one policy that needs all of its {@value Workload#VOTES} people.
 */
final class ApprovalOperations {
    private static final String POLICY = Names.of(LedgerState.CLIENT, "releases");
    private static final String REQUESTER = "pipeline";

    private ApprovalOperations() {}

    static Operation publish(LedgerState state) {
        return operation(Call.newBuilder().setPublish(version(state)));
    }

    static Operation open(LedgerState state, int request) {
        Opening opening = opening(state, request);
        Open.Builder open = Open.newBuilder()
                .setOpening(opening)
                .setSignature(sign(REQUESTER, PolicyStatements.opening(state.chain(), opening)));
        return operation(Call.newBuilder().setOpen(open));
    }

    /** An approval is a person's first statement on the request, and any other choice the second. */
    static Operation vote(LedgerState state, int request, int voter, Choice choice) {
        boolean approves = choice == Choice.APPROVE;
        Opening opening = opening(state, request);
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(voter(voter))
                .setNumber(approves ? 1 : 2)
                .setChoice(choice)
                .build();
        Cast.Builder cast = Cast.newBuilder()
                .setAttempt(opening.getId())
                .setVote(vote)
                .setSignature(sign(voter(voter), PolicyStatements.vote(state.chain(), opening, vote)));
        return operation(
                approves
                        ? Call.newBuilder().setApprove(cast)
                        : Call.newBuilder().setOppose(cast));
    }

    private static Version version(LedgerState state) {
        Version.Builder version = Version.newBuilder()
                .setChain(ByteString.copyFrom(state.chain().hash().toBytes()))
                .setPolicy(POLICY)
                .setNumber(1)
                .setMinGroups(1)
                .setPerGroup(Workload.VOTES)
                .setAmendmentGroups(1);
        Group.Builder group = version.addGroupsBuilder().setName("approvers").setMember(LedgerState.CLIENT);
        for (int number = 0; number < Workload.VOTES; number++) {
            group.addPeople(person(voter(number)));
        }
        version.addRequestersBuilder().setMember(LedgerState.CLIENT).setPerson(person(REQUESTER));
        return version.build();
    }

    private static Opening opening(LedgerState state, int request) {
        Opening.Builder opening = Opening.newBuilder()
                .setVersion(PolicyVersion.hash(version(state)))
                .setSigner(REQUESTER)
                .setDeadline(Duration.ofDays(1).toMillis())
                .setDescription("Release " + request)
                .setRequest(Request.getDefaultInstance());
        opening.getIdBuilder().setNumber(1).getNameBuilder().setPolicy(POLICY).setName("request-" + request);
        return opening.build();
    }

    private static String voter(int number) {
        return "person-" + number;
    }

    private static Person person(String name) {
        return Person.newBuilder()
                .setName(name)
                .addKeys(PolicyKeys.encode(VoterKey.of(LedgerState.key(name))))
                .build();
    }

    private static ApprovalsProto.VoteSignature sign(String name, StatementText statement) {
        return VoteSignature.sign(LedgerState.signer(name), statement).toProto();
    }

    private static Operation operation(Call.Builder call) {
        return Operation.of(ApprovalsModule.NAME, call.build());
    }
}
