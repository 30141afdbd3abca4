package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;

import io.quorate.chain.FailureCode;
import io.quorate.chain.MemberChain;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.Names;
import io.quorate.chain.module.Operation;
import io.quorate.chain.store.TableReader;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.BuiltInQueries.DecisionView;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.decisions.SignedDecisions;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A test helper for one signed decision, which anna opens. Each voter has an SSH key, and its member's operator relays. */
final class SignedPoll {
    static final String TOPIC = "anna/release";
    static final RequestSubject APP = new RequestSubject("app.tar.gz", Sha256.hash(Encoding.utf8("app")));
    static final Request RELEASE =
            new Request("Release 1.4", "https://example.org/1.4", List.of(APP), Optional.empty());

    final BuiltInTestChain chain;
    final List<String> voters;
    private final BlockTime start;
    private Request request = RELEASE;

    SignedPoll(BuiltInTestChain chain, List<String> voters) {
        this.chain = chain;
        this.voters = voters;
        chain.plant(state ->
                voters.forEach(voter -> new MemberRegistry(state, event -> {}).registerInstance(voter, sshKey(voter))));
        start = chain.time();
    }

    /** With the voters alice/a, bob/b, charlie/c and ben/d. */
    static SignedPoll ofFour() {
        return new SignedPoll(BuiltInTestChain.fresh(), List.of("alice/a", "bob/b", "charlie/c", "ben/d"));
    }

    static SshPublicKey sshKey(String name) {
        return SshPublicKey.ofEd25519(MemberChain.key(name).publicKey());
    }

    static PublicKey operatorOf(String voter) {
        return MemberChain.operator(Names.member(voter).orElseThrow());
    }

    BlockTime at(int seconds) {
        return new BlockTime(start.millis() / 1000 * 1000).plus(Duration.ofSeconds(seconds));
    }

    /** A majority of all voters, until a deadline after 1,000 seconds. */
    DecisionRules majority() {
        return Poll.rules(
                new Electorate.Listed(voters), QuorumKind.MAJORITY, new BallotRule.Open(Optional.of(at(1000))));
    }

    SignedPoll open() {
        return open(majority(), RELEASE);
    }

    SignedPoll open(DecisionRules rules, Request asked) {
        request = asked;
        chain.succeed(ANNA, QuorumCalls.open(TOPIC, rules, Optional.of(asked)));
        return this;
    }

    VoteStatement statement(String voter, String value) {
        return VoteStatement.vote(chain.genesis().chain(), TOPIC, request, voter, value, "");
    }

    VoteStatement withdrawal(String voter) {
        return VoteStatement.withdrawal(chain.genesis().chain(), TOPIC, request, voter, "by mistake");
    }

    static Operation signed(VoteStatement statement) {
        return signed(statement, statement.voter());
    }

    static Operation signed(VoteStatement statement, String key) {
        return QuorumCalls.relay(statement, VoteSignature.sign(MemberChain.key(key), statement));
    }

    /** Casts one vote for each voter, and returns the status after them. */
    Decision.Status vote(String value, String... names) {
        Stream.of(names).forEach(voter -> chain.succeed(operatorOf(voter), signed(statement(voter, value))));
        return view().status();
    }

    FailureCode refusedVote(String value, String voter) {
        return chain.fail(operatorOf(voter), signed(statement(voter, value)));
    }

    /** Withdraws by the voter's signature, which anna relays. */
    Decision.Status withdraw(String voter) {
        chain.succeed(ANNA, signed(withdrawal(voter)));
        return view().status();
    }

    /** Executes a call of the module "members" by the voter's operator, and returns "OK" or its failure code. */
    String manage(String voter, Operation operation) {
        return chain.apply(operatorOf(voter), operation) instanceof TransactionResult.Failed failed
                ? failed.code()
                : "OK";
    }

    String steal(String voter) {
        return manage(voter, InstanceKeyRules.revokeAsStolen(voter, Optional.empty()));
    }

    DecisionView view() {
        return chain.decision(TOPIC).orElseThrow();
    }

    List<String> tallied() {
        return view().votes().stream().map(Ballot::instance).toList();
    }

    SignedBallot ballot(String voter) {
        return view().signed().orElseThrow().ballots().stream()
                .filter(ballot -> ballot.voter().equals(voter))
                .findFirst()
                .orElseThrow();
    }

    /** The instances whose votes are waited for, of one member. */
    List<String> waiting(String member) {
        return SignedDecisions.waiting(new TableReader(chain.state()), member, "", 1000).stream()
                .map(SignedDecisions.Waiting::instance)
                .toList();
    }
}
