package io.quorate.modules.approvals;

import static io.quorate.modules.proto.ApprovalsProto.Choice.APPROVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.Chain;
import io.quorate.chain.MemberChain;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Operation;
import io.quorate.chain.module.StateReader;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.modules.proto.ApprovalsProto;
import io.quorate.modules.proto.ApprovalsProto.AttemptId;
import io.quorate.modules.proto.ApprovalsProto.Call;
import io.quorate.modules.proto.ApprovalsProto.Cancel;
import io.quorate.modules.proto.ApprovalsProto.Cast;
import io.quorate.modules.proto.ApprovalsProto.Choice;
import io.quorate.modules.proto.ApprovalsProto.Lift;
import io.quorate.modules.proto.ApprovalsProto.Name;
import io.quorate.modules.proto.ApprovalsProto.Open;
import io.quorate.modules.proto.ApprovalsProto.Opening;
import io.quorate.modules.proto.ApprovalsProto.Person;
import io.quorate.modules.proto.ApprovalsProto.Query;
import io.quorate.modules.proto.ApprovalsProto.Revoke;
import io.quorate.modules.proto.ApprovalsProto.Settings;
import io.quorate.modules.proto.ApprovalsProto.Status;
import io.quorate.modules.proto.ApprovalsProto.Verdict;
import io.quorate.modules.proto.ApprovalsProto.Version;
import io.quorate.modules.statements.StatementText;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoterKey;
import io.quorate.protocol.types.StorageBudget;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A chain of the members a to d that runs the module "approvals", with one published policy. A key has the name of its
 * holder, and a further key has a digit after that name. Calls return {@link #OK} or the code of their failure.
 */
final class PolicyChain extends MemberChain {
    static final String OK = "OK";
    static final String POLICY = "a/releases";
    static final Duration HOUR = Duration.ofHours(1);

    /** The member whose operator key relays statements. */
    String relay = "d";

    PolicyChain() {
        this(firstVersion(), ApprovalsModule.SCHEMA.settings(), StorageBudget.DEFAULT);
    }

    PolicyChain(Version.Builder first, Settings settings, StorageBudget budget) {
        super(
                genesis(
                                false,
                                Stream.of("a", "b", "c", "d")
                                        .map(name -> founder(name, 10))
                                        .toList())
                        .withModules(List.of(ApprovalsModule.SCHEMA.spec(settings)))
                        .withStorageBudget(budget),
                List.of(new ApprovalsModule()));
        assertThat(send("a", Call.newBuilder().setPublish(first))).isEqualTo(OK);
    }

    /** Any two of ann, bob and cat, each in a group of its own. The requesters are the pipeline ci, and ann. */
    static Version.Builder firstVersion() {
        Version.Builder version = Version.newBuilder()
                .setChain(Formats.bytes(ID.hash()))
                .setPolicy(POLICY)
                .setNumber(1)
                .setMinGroups(2)
                .setPerGroup(1)
                .setAmendmentGroups(2);
        for (String name : List.of("ann", "bob", "cat")) {
            String member = name.substring(0, 1);
            version.addGroupsBuilder().setName(member).setMember(member).addPeople(person(name, name, name + "2"));
        }
        version.addRequestersBuilder().setMember("a").setPerson(person("ci", "ci", "ci2"));
        version.addRequestersBuilder().setMember("a").setPerson(person("ann", "ann"));
        return version;
    }

    static Person person(String name, String... keys) {
        return Person.newBuilder()
                .setName(name)
                .addAllKeys(Stream.of(keys)
                        .map(key -> PolicyKeys.encode(voterKey(key)))
                        .toList())
                .build();
    }

    static VoterKey voterKey(String name) {
        return VoterKey.of(key(name).publicKey());
    }

    static String holder(String key) {
        return key.replaceAll("\\d$", "");
    }

    static ApprovalsProto.VoteSignature sign(String key, StatementText statement) {
        return VoteSignature.sign(key(key), statement).toProto();
    }

    StateReader tables() {
        return new TableReader(state());
    }

    Version current() {
        return Attempt.readVersion(tables(), Calls.policy(tables(), POLICY).getCurrent())
                .message();
    }

    /** The next attempt of a request for one file with this content, with a deadline in an hour. */
    Opening.Builder request(String name, String content) {
        Opening.Builder opening =
                nextAttempt(Name.newBuilder().setPolicy(POLICY).setName(name).build());
        opening.getRequestBuilder()
                .addSubjectsBuilder()
                .setName("app.bin")
                .setSha256(Formats.bytes(Sha256.hash(Encoding.utf8(content))));
        return opening;
    }

    Opening.Builder amendment(String name, Consumer<Version.Builder> change) {
        Version.Builder next = current().toBuilder()
                .setChain(Formats.bytes(genesis().chain().hash()))
                .setNumber(current().getNumber() + 1)
                .setPrevious(PolicyVersion.hash(current()));
        change.accept(next);
        return nextAttempt(Name.newBuilder()
                        .setPolicy(POLICY)
                        .setName(name)
                        .setAmendment(true)
                        .build())
                .setNextVersion(next);
    }

    private Opening.Builder nextAttempt(Name name) {
        int last = tables().getOrDefault(ApprovalTables.NAMES, ApprovalTables.keyOf(name))
                .getLastAttempt();
        return Opening.newBuilder()
                .setId(AttemptId.newBuilder().setName(name).setNumber(last + 1))
                .setVersion(PolicyVersion.hash(current()))
                .setSigner("ci")
                .setDeadline(time().plus(HOUR).millis() / 1_000 * 1_000);
    }

    String tryOpen(String key, Opening opening) {
        return relay(Call.newBuilder()
                .setOpen(Open.newBuilder()
                        .setOpening(opening)
                        .setSignature(
                                sign(key, PolicyStatements.opening(genesis().chain(), opening)))));
    }

    String tryOpen(Opening.Builder opening) {
        return tryOpen(opening.getSigner(), opening.build());
    }

    /** Opens an attempt, and has these keys approve it. */
    Opening open(Opening.Builder opening, String... approving) {
        assertThat(tryOpen(opening)).isEqualTo(OK);
        approve(opening.build(), approving);
        return opening.build();
    }

    void approve(Opening attempt, String... keys) {
        for (String key : keys) {
            assertThat(vote(key, APPROVE, attempt)).as(key).isEqualTo(OK);
        }
    }

    String vote(String key, Choice choice, Opening attempt) {
        return relay(signedVote(
                key, choice, attempt, Attempt.require(tables(), attempt.getId()).nextNumber(voterKey(key))));
    }

    Call.Builder signedVote(String key, Choice choice, Opening attempt, int number) {
        ApprovalsProto.Vote vote = ApprovalsProto.Vote.newBuilder()
                .setSigner(holder(key))
                .setNumber(number)
                .setChoice(choice)
                .build();
        Cast.Builder cast = Cast.newBuilder()
                .setAttempt(attempt.getId())
                .setVote(vote)
                .setSignature(sign(key, PolicyStatements.vote(genesis().chain(), attempt, vote)));
        return choice == APPROVE
                ? Call.newBuilder().setApprove(cast)
                : Call.newBuilder().setOppose(cast);
    }

    String cancel(String key, Opening attempt) {
        return relay(Call.newBuilder()
                .setCancel(Cancel.newBuilder()
                        .setAttempt(attempt.getId())
                        .setSignature(sign(
                                key, PolicyStatements.cancellation(genesis().chain(), attempt)))));
    }

    String revoke(String member, String key) {
        return revoke(member, key, false);
    }

    String reportStolen(String member, String key) {
        return revoke(member, key, true);
    }

    private String revoke(String member, String key, boolean stolen) {
        return send(
                member,
                Call.newBuilder()
                        .setRevoke(Revoke.newBuilder()
                                .setPolicy(POLICY)
                                .setKey(PolicyKeys.encode(voterKey(key)))
                                .setStolen(stolen)));
    }

    Call.Builder signedLift(String signer, String member, String key) {
        long revocation = tables().getOrDefault(
                        ApprovalTables.KEYS, ApprovalTables.keyOf(POLICY, member, voterKey(key)))
                .getRevocation();
        return Call.newBuilder()
                .setLift(Lift.newBuilder()
                        .setPolicy(POLICY)
                        .setMember(member)
                        .setKey(PolicyKeys.encode(voterKey(key)))
                        .setSignature(sign(
                                signer,
                                PolicyStatements.lift(genesis().chain(), POLICY, member, voterKey(key), revocation))));
    }

    String prune(Opening attempt) {
        return relay(Call.newBuilder().setPrune(attempt.getId()));
    }

    String relay(Call.Builder call) {
        return send(relay, call);
    }

    String send(String member, Call.Builder call) {
        return block(transactionOf(member, call)).get(0) instanceof TransactionResult.Failed failed
                ? failed.code()
                : OK;
    }

    Transaction transactionOf(String member, Call.Builder... calls) {
        return transaction(
                operator(member),
                Stream.of(calls)
                        .map(call -> Operation.of(ApprovalsModule.NAME, call.build()))
                        .toArray(Operation[]::new));
    }

    void pass(Duration duration) {
        block(time().plus(duration), List.of());
    }

    Verdict verdict(Opening attempt) {
        return ask(Query.newBuilder().setAttempt(attempt.getId()));
    }

    Status status(Opening attempt) {
        return verdict(attempt).getStatus();
    }

    /** The verdict on the attempt that stands for this attempt's name. */
    Verdict standing(Opening attempt) {
        return ask(Query.newBuilder().setStanding(attempt.getId().getName()));
    }

    private Verdict ask(Query.Builder query) {
        return (Verdict) ((Chain.Answer.Found) ledger().query(
                                state(),
                                height(),
                                time(),
                                ApprovalsModule.NAME,
                                query.build().toByteString()))
                .message();
    }
}
