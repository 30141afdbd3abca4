package io.quorate.modules;

import static io.quorate.chain.FailureCode.ALREADY_VOTED;
import static io.quorate.chain.FailureCode.DECISION_CLOSED;
import static io.quorate.chain.FailureCode.NOT_IN_ELECTORATE;
import static io.quorate.chain.FailureCode.NOT_OWNER;
import static io.quorate.chain.FailureCode.NOT_REGISTERED;
import static io.quorate.chain.FailureCode.NO_SUCH_DECISION;
import static io.quorate.chain.FailureCode.TOO_MANY_KEYS;
import static io.quorate.chain.FailureCode.TOO_MANY_OPEN_DECISIONS;
import static io.quorate.chain.MemberChain.account;
import static io.quorate.chain.MemberChain.operator;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.module.Operation;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.modules.ballots.Ballot;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.ballots.Commitment;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Elector;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.decisions.execution.QuorumCalls;
import io.quorate.modules.decisions.queries.Usage;
import io.quorate.modules.values.KvCalls;
import io.quorate.protocol.port.Application.Outcome;
import io.quorate.protocol.types.Bytes;
import io.quorate.protocol.types.TransactionResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** members.md, Names: the built-in modules on a chain with the members alice, bob and charlie. */
class NamesTest {
    private static final PublicKey ALICE = operator("alice");
    private static final PublicKey BOB = operator("bob");
    private static final String RELEASE = "alice/release-7";
    private static final Bytes NONCE = Bytes.of(new byte[Commitment.NONCE_BYTES]);

    private BuiltInTestChain chain = BuiltInTestChain.fresh();
    private int keys;

    private Signer newKey() {
        return BuiltInTestChain.key("key " + keys++);
    }

    /** Registers an instance under a new key, which it returns. */
    private PublicKey register(String instance, String... prefixes) {
        String member = instance.substring(0, instance.indexOf('/'));
        Signer key = newKey();
        succeed(operator(member), KeyPossession.registerInstance(instance, key, account(member), List.of(prefixes)));
        return key.publicKey();
    }

    private void succeed(PublicKey sender, Operation... operations) {
        assertThat(chain.apply(sender, operations)).isInstanceOf(TransactionResult.Ok.class);
    }

    private String code(PublicKey sender, Operation operation) {
        return ((TransactionResult.Failed) chain.apply(sender, operation)).code();
    }

    /** The reason why a block with this transaction is invalid. */
    private String refusal(PublicKey sender, Operation... operations) {
        Outcome outcome = chain.tryBlock(
                chain.time().plus(Duration.ofSeconds(1)), List.of(chain.transaction(sender, operations)));
        return ((Outcome.Invalid) outcome).rejection().code();
    }

    private static Operation open(String topic, BallotRule ballot, String... electors) {
        Electorate electorate =
                electors.length == 0 ? new Electorate.Open(3) : new Electorate.Listed(List.of(electors));
        return QuorumCalls.open(
                topic, new DecisionRules(electorate, QuorumKind.SUPERMAJORITY, Weighting.EQUAL, ballot));
    }

    private static Operation open(String topic, String... electors) {
        return open(topic, BallotRule.withoutDeadline(), electors);
    }

    private static Operation vote(String instance, String topic) {
        return QuorumCalls.vote(instance, topic, "approve", Optional.empty());
    }

    private static Operation voteAlone(String instance, String topic) {
        return QuorumCalls.vote(instance, topic, "approve", Optional.of(1));
    }

    private static Operation put(String key, String value) {
        return KvCalls.put(key, Bytes.ofText(value));
    }

    private static Operation delete(String key) {
        return KvCalls.delete(key);
    }

    private Optional<String> result(String topic) {
        return chain.decision(topic).orElseThrow().result();
    }

    @Test
    void aKeyOfNoMemberSendsNothing() {
        assertThat(refusal(newKey().publicKey(), open(RELEASE))).isEqualTo("UNKNOWN_SENDER");
    }

    @Test
    void aProductionChainHasNoTopicWithoutASlash() {
        PublicKey ann = register("alice/ann", "");

        assertThat(chain.fail(ALICE, open("lunch"))).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(ann, vote("alice/ann", "lunch"))).isEqualTo(NO_SUCH_DECISION);
    }

    @Test
    void aDevelopmentChainSharesNothingButTopicsWithoutASlash() {
        chain = BuiltInTestChain.development(BuiltInSettings.DEFAULT, 10, 10, 10);

        assertThat(chain.fail(BOB, open(RELEASE))).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(BOB, open("nobody/lunch"))).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(BOB, put("colour", "blue"))).isEqualTo(NOT_OWNER);
    }

    @Test
    void aCiKeyCannotApproveItsOwnRelease() {
        PublicKey ci = register("alice/ci", "build-");
        register("bob/ann");

        assertThat(chain.fail(ci, voteAlone("alice/ci", RELEASE))).isEqualTo(NO_SUCH_DECISION);
        assertThat(chain.fail(ci, voteAlone("alice/ci", "bob/build-7"))).isEqualTo(NO_SUCH_DECISION);
        assertThat(chain.fail(ci, open(RELEASE, "alice/ci"))).isEqualTo(NOT_OWNER);
        succeed(ALICE, open(RELEASE, "bob/ann"));
        assertThat(chain.fail(ci, voteAlone("alice/ci", RELEASE))).isEqualTo(NOT_IN_ELECTORATE);
        assertThat(chain.fail(ci, vote("bob/ann", RELEASE))).isEqualTo(NOT_OWNER);
        assertThat(result(RELEASE)).isEmpty();
    }

    @Test
    void whatACiKeyDecidesUnderItsPrefixNamesItsMemberAsOpener() {
        PublicKey ci = register("alice/ci", "build-");
        succeed(ci, voteAlone("alice/ci", "alice/build-7"));

        assertThat(chain.decision("alice/build-7").orElseThrow().opening())
                .extracting(opening -> opening.member(), opening -> opening.opener())
                .containsExactly("alice", ci);
    }

    @Test
    void nobodyRegistersAnotherOrganisationsInstanceName() {
        PublicKey ci = register("alice/ci", "");
        Operation bobs = KeyPossession.registerInstance("bob/ann", newKey(), account("bob"), List.of());

        assertThat(code(ALICE, bobs)).isEqualTo("FOREIGN_NAME");
        assertThat(code(ci, bobs)).isEqualTo("NOT_AN_OPERATOR");
        assertThat(chain.fail(ALICE, open(RELEASE, "bob/ann"))).isEqualTo(NOT_REGISTERED);
        succeed(BOB, bobs);
    }

    @ParameterizedTest
    @EnumSource(names = {"STAKE", "EFFECTIVE"})
    void electorHasItsMembersWeightAndNoStakeCountsTwice(Weighting weighting) {
        chain = new BuiltInTestChain(BuiltInSettings.DEFAULT, 30, 20, 10);
        Stream.of("alice/ann", "alice/abe", "bob/ben").forEach(this::register);

        assertThat(code(ALICE, weighted(weighting, "alice/ann", "alice/abe", "bob/ben")))
                .isEqualTo("SHARED_WEIGHT");
        succeed(ALICE, weighted(weighting, "alice/ann", "bob/ben"));
        assertThat(chain.decision(RELEASE).orElseThrow().electors())
                .containsExactly(new Elector("alice/ann", 30), new Elector("bob/ben", 20));
    }

    private static Operation weighted(Weighting weighting, String... electors) {
        return QuorumCalls.open(
                RELEASE,
                new DecisionRules(
                        new Electorate.Listed(List.of(electors)),
                        QuorumKind.MAJORITY,
                        weighting,
                        BallotRule.withoutDeadline()));
    }

    @Test
    void openElectorateAcceptsOnlyInstancesOfTheOpenersMember() {
        PublicKey ann = register("alice/ann");
        PublicKey ben = register("bob/ben");
        succeed(ALICE, open(RELEASE));

        assertThat(chain.fail(ben, vote("bob/ben", RELEASE))).isEqualTo(NOT_IN_ELECTORATE);
        succeed(ann, vote("alice/ann", RELEASE));
    }

    @Test
    void onADevelopmentChainAnyInstanceOpensATopicWithoutASlashAndVotesInIt() {
        chain = BuiltInTestChain.development(new BuiltInSettings(2, 2, 1 << 20, Duration.ZERO, List.of()), 10, 10, 10);
        PublicKey ann = register("alice/ann");
        PublicKey ben = register("bob/ben");
        succeed(ann, vote("alice/ann", "lunch"));
        succeed(ben, open("tea"));
        assertThat(chain.queries().usage("alice").openDecisions()).isOne();
        assertThat(chain.queries().usage("bob").openDecisions()).isOne();

        succeed(ben, vote("bob/ben", "lunch"), vote("bob/ben", "tea"));
        succeed(ann, vote("alice/ann", "tea"));
        assertThat(result("lunch")).contains("approve");

        Operation prune = QuorumCalls.prune("lunch");
        assertThat(chain.fail(BOB, prune)).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(register("alice/abe", ""), prune)).isEqualTo(NOT_OWNER);
        succeed(ALICE, prune);
        succeed(ben, QuorumCalls.prune("tea"));
    }

    @Test
    void anInstanceWithANewKeyKeepsItsOneVote() {
        PublicKey old = register("bob/ann");
        PublicKey cleo = register("charlie/cleo");
        succeed(ALICE, open(RELEASE, "bob/ann", "charlie/cleo"), open("alice/next", "bob/ann"));
        succeed(old, vote("bob/ann", RELEASE));

        PublicKey fresh = register("bob/ann");
        assertThat(chain.fail(fresh, vote("bob/ann", RELEASE))).isEqualTo(ALREADY_VOTED);
        assertThat(refusal(old, vote("bob/ann", "alice/next"))).isEqualTo("KEY_REVOKED");
        succeed(fresh, vote("bob/ann", "alice/next"));
        succeed(cleo, vote("charlie/cleo", RELEASE));
        assertThat(result(RELEASE)).contains("approve");
    }

    @Test
    void aNewKeyRevealsWhatTheOldOneCommittedAndCannotCommitAgain() {
        PublicKey old = register("bob/ann");
        BallotRule.Secret secret = new BallotRule.Secret(
                chain.time().plus(Duration.ofSeconds(20)), chain.time().plus(Duration.ofSeconds(50)));
        Operation commit = QuorumCalls.commit(
                "bob/ann", RELEASE, Commitment.of(BuiltInTestChain.ID, RELEASE, "bob/ann", "approve", NONCE));
        succeed(ALICE, open(RELEASE, secret, "bob/ann"));
        succeed(old, commit);

        PublicKey fresh = register("bob/ann");
        assertThat(chain.fail(fresh, commit)).isEqualTo(ALREADY_VOTED);
        chain.nextAt(secret.commits());
        succeed(fresh, QuorumCalls.reveal("bob/ann", RELEASE, "approve", NONCE));
        assertThat(result(RELEASE)).contains("approve");
    }

    @Test
    void theVotesOfARevokedKeyStandAndItsRevocationBlocksNoOpening() {
        PublicKey ann = register("bob/ann");
        PublicKey cleo = register("charlie/cleo");
        succeed(ALICE, open(RELEASE, "bob/ann", "charlie/cleo"));
        succeed(ann, vote("bob/ann", RELEASE));
        succeed(BOB, InstanceKeyRules.revoke("bob/ann"));
        succeed(cleo, vote("charlie/cleo", RELEASE));

        assertThat(result(RELEASE)).contains("approve");
        assertThat(chain.decision(RELEASE).orElseThrow().votes())
                .extracting(Ballot::instance)
                .containsExactly("bob/ann", "charlie/cleo");
        succeed(ALICE, open("alice/next", "bob/ann", "charlie/cleo"));
        assertThat(refusal(ann, vote("bob/ann", "alice/next"))).isEqualTo("KEY_REVOKED");
        assertThat(chain.fail(BOB, vote("bob/ann", "alice/next"))).isEqualTo(NOT_OWNER);
    }

    @Test
    void storeEntryBelongsToTheMemberWhicheverOfItsKeysWroteIt() {
        PublicKey ci = register("alice/ci", "build/", "status");
        succeed(ci, put("alice/build/1", "a"), put("alice/status", "a"));
        succeed(ALICE, put("alice/build/1", "b"), put("alice/budget", "b"));

        for (String key :
                List.of("alice/budget", "alice/build", "bob/build/1", "alice2/build/1", "build/1", "status")) {
            assertThat(chain.fail(ci, put(key, "c"))).as(key).isEqualTo(NOT_OWNER);
            assertThat(chain.fail(ci, delete(key))).as(key).isEqualTo(NOT_OWNER);
        }
        assertThat(chain.fail(BOB, put("alice/budget", "c"))).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(BOB, delete("alice/budget"))).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(register("alice/voter"), put("alice/other", "c"))).isEqualTo(NOT_OWNER);
        succeed(ci, delete("alice/build/1"));
        succeed(ALICE, delete("alice/status"), delete("alice/budget"));
        assertThat(chain.queries().usage("alice")).isEqualTo(Usage.NONE);
    }

    @Test
    void allKeysOfAMemberShareOneQuota() {
        chain = new BuiltInTestChain(new BuiltInSettings(2, 2, 1 << 20, Duration.ZERO, List.of()));
        List<PublicKey> own = IntStream.range(0, 3)
                .mapToObj(at -> register("alice/i" + at, ""))
                .toList();
        succeed(own.get(0), put("alice/0", "v"), open("alice/0"));
        succeed(own.get(1), put("alice/1", "v"), open("alice/1"));

        assertThat(chain.fail(own.get(2), put("alice/2", "v"))).isEqualTo(TOO_MANY_KEYS);
        assertThat(chain.fail(own.get(2), vote("alice/i2", "alice/2"))).isEqualTo(TOO_MANY_OPEN_DECISIONS);
        succeed(BOB, put("bob/0", "v"), open("bob/0"));
    }

    @Test
    void pruningByAnotherKeyReleasesEachMembersChargesAndNeverFreesTheTopic() {
        chain = new BuiltInTestChain(new BuiltInSettings(2, 2, 1 << 20, Duration.ZERO, List.of()));
        PublicKey ann = register("bob/ann");
        succeed(register("alice/ci", "release-"), open(RELEASE, "bob/ann"));
        succeed(ann, vote("bob/ann", RELEASE));
        assertThat(chain.queries().usage("bob").bytes()).isEqualTo(64 + "bob/ann".length() + "approve".length());
        register("bob/ann");

        Operation prune = QuorumCalls.prune(RELEASE);
        assertThat(chain.fail(BOB, prune)).isEqualTo(NOT_OWNER);
        assertThat(chain.fail(register("alice/voter"), prune)).isEqualTo(NOT_OWNER);
        succeed(register("alice/ci", "release-"), prune);

        assertThat(chain.queries().usage("alice")).isEqualTo(new Usage(0, 0, 128 + RELEASE.length()));
        assertThat(chain.queries().usage("bob")).isEqualTo(new Usage(0, 0, "approve".length()));
        assertThat(chain.fail(ALICE, open(RELEASE, "bob/ann"))).isEqualTo(DECISION_CLOSED);
    }
}
