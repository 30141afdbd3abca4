package io.quorate.modules;

import static io.quorate.modules.BuiltInTestChain.ANNA;
import static io.quorate.modules.BuiltInTestChain.BEN;
import static io.quorate.modules.SignedPoll.APP;
import static io.quorate.modules.SignedPoll.RELEASE;
import static io.quorate.modules.SignedPoll.TOPIC;
import static io.quorate.modules.SignedPoll.operatorOf;
import static io.quorate.modules.SignedPoll.signed;
import static io.quorate.modules.SignedPoll.sshKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.chain.FailureCode;
import io.quorate.chain.GoldenFiles;
import io.quorate.chain.MemberChain;
import io.quorate.chain.governance.InstanceKeyRules;
import io.quorate.chain.members.KeyPossession;
import io.quorate.chain.members.MemberRegistry;
import io.quorate.chain.members.Members;
import io.quorate.chain.module.InstanceKey;
import io.quorate.chain.module.Operation;
import io.quorate.chain.proto.MembersProto;
import io.quorate.chain.work.Price;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.ssh.SshPublicKey;
import io.quorate.modules.ballots.BallotRule;
import io.quorate.modules.decisions.Decision.Status;
import io.quorate.modules.decisions.DecisionRules;
import io.quorate.modules.decisions.Electorate;
import io.quorate.modules.decisions.QuorumKind;
import io.quorate.modules.decisions.SignedBallot;
import io.quorate.modules.decisions.Weighting;
import io.quorate.modules.proto.QuorumProto;
import io.quorate.modules.quorum.QuorumCalls;
import io.quorate.modules.quorum.QuorumEvents;
import io.quorate.modules.statements.Request;
import io.quorate.modules.statements.RequestSubject;
import io.quorate.modules.statements.VoteSignature;
import io.quorate.modules.statements.VoteStatement;
import io.quorate.protocol.port.Application.Execution;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Rejection;
import io.quorate.protocol.types.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** approvals.md: the rules of execution. */
class SignedDecisionTest {
    private static final String YES = Request.APPROVE;
    private static final String NO = Request.REJECT;

    private final SignedPoll poll = SignedPoll.ofFour();
    private final BuiltInTestChain chain = poll.chain;

    @Nested
    class Requests {
        @Test
        void aSignedDecisionNeedsNamedElectorsOfEqualWeightAndAnOpenBallot() {
            Electorate listed = new Electorate.Listed(poll.voters);
            Electorate many = new Electorate.Listed(IntStream.rangeClosed(0, Request.MAX_ELECTORS)
                    .mapToObj(i -> "anna/" + i)
                    .toList());
            for (DecisionRules rules : List.of(
                    Poll.rules(new Electorate.Open(3), QuorumKind.MAJORITY),
                    Poll.rules(many, QuorumKind.MAJORITY),
                    Poll.rules(listed, QuorumKind.PLURALITY),
                    Poll.rules(listed, QuorumKind.MAJORITY, new BallotRule.Secret(poll.at(5), poll.at(9))),
                    new DecisionRules(listed, QuorumKind.MAJORITY, Weighting.STAKE, BallotRule.withoutDeadline()))) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> QuorumCalls.open(TOPIC, rules, Optional.of(RELEASE)));
            }
        }

        @Test
        void votingMayNotOutlastTheValidity() {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> QuorumCalls.open(TOPIC, poll.majority(), Optional.of(validUntil(999))));
            poll.open(poll.majority(), validUntil(1000));
        }

        @ParameterizedTest
        @ValueSource(ints = {'\n', '\r', 0x1b, 0x85, 0x61c, 0x200b, 0x200f, 0x2028, 0x202e, 0x2066, 0xfeff, 0xe0041})
        void noPartOfAStatementCanHideOrFakeALine(int character) {
            String text = "a" + Character.toString(character) + "b";
            for (Runnable use : List.<Runnable>of(
                    () -> new RequestSubject(text, APP.sha256()),
                    () -> QuorumCalls.open("anna/" + text, poll.majority(), Optional.of(RELEASE)),
                    () -> poll.statement("alice/a", text),
                    () -> QuorumCalls.withdraw("alice/a", TOPIC, text, Optional.empty()),
                    () -> new Request("", "https://" + text, List.of(), Optional.empty()))) {
                assertThatIllegalArgumentException().isThrownBy(use::run);
            }
        }

        @Test
        void openingFailsIfTooFewElectorsHaveKeysToDecide() {
            poll.manage("alice/a", InstanceKeyRules.revoke("alice/a"));
            chain.succeed(ANNA, QuorumCalls.open("anna/three", poll.majority(), Optional.of(RELEASE)));
            poll.manage("bob/b", InstanceKeyRules.revoke("bob/b"));

            assertThat(chain.fail(ANNA, QuorumCalls.open(TOPIC, poll.majority(), Optional.of(RELEASE))))
                    .isEqualTo(FailureCode.TOO_FEW_KEYS);
        }

        @Test
        void aSecondOpeningTellsWhetherItsRequestIsTheSame() {
            poll.open();

            assertThat(chain.fail(ANNA, QuorumCalls.open(TOPIC, poll.majority(), Optional.of(RELEASE))))
                    .isEqualTo(FailureCode.ALREADY_OPENED);
            assertThat(chain.fail(ANNA, QuorumCalls.open(TOPIC, poll.majority(), Optional.of(validUntil(2000)))))
                    .isEqualTo(FailureCode.RULES_MISMATCH);
        }

        @Test
        void whoeverMayWriteTheTopicCancelsItWhileItIsOpen() {
            poll.open().vote(YES, "alice/a");

            assertThat(chain.fail(BEN, QuorumCalls.cancel(TOPIC))).isEqualTo(FailureCode.NOT_OWNER);
            chain.succeed(ANNA, QuorumCalls.cancel(TOPIC));

            assertThat(poll.view().status()).isEqualTo(Status.CANCELLED);
            assertThat(poll.refusedVote(YES, "bob/b")).isEqualTo(FailureCode.DECISION_CLOSED);
            assertThat(chain.queries().usage("anna").openDecisions()).isZero();
        }

        @Test
        void neitherADecidedNorAnUnsignedDecisionCanBeCancelled() {
            poll.open().vote(YES, "alice/a", "bob/b", "charlie/c");
            chain.succeed(ANNA, QuorumCalls.open("anna/plain", poll.majority()));

            assertThat(chain.fail(ANNA, QuorumCalls.cancel(TOPIC))).isEqualTo(FailureCode.DECISION_CLOSED);
            assertThat(chain.fail(ANNA, QuorumCalls.cancel("anna/plain"))).isEqualTo(FailureCode.RULES_MISMATCH);
        }

        @Test
        void aDecisionWaitsForEachElectorUntilItVotesOrTheDecisionCloses() {
            poll.open().vote(YES, "alice/a");

            assertThat(poll.waiting("alice")).isEmpty();
            assertThat(poll.waiting("bob")).containsExactly("bob/b");
            assertThat(poll.waiting("ben")).containsExactly("ben/d");
            assertThat(poll.waiting("be")).isEmpty();

            chain.nextAt(poll.at(1000));
            chain.block();
            assertThat(poll.waiting("bob")).isEmpty();
        }

        @Test
        void withoutAnEndOfItsValidityItIsNeverPruned() {
            poll.open().vote(YES, "alice/a", "bob/b", "charlie/c");
            chain.nextAt(poll.at(1_000_000_000));

            assertThat(chain.fail(ANNA, QuorumCalls.prune(TOPIC))).isEqualTo(FailureCode.TOO_EARLY);
        }

        @Test
        void aRequestWithoutAResultIsPrunedAfterTheRetention() {
            poll.open();
            chain.succeed(ANNA, QuorumCalls.cancel(TOPIC));
            chain.nextAt(poll.at(1_000_000));

            chain.succeed(ANNA, QuorumCalls.prune(TOPIC));

            assertThat(chain.queries().usage("anna").bytes()).isEqualTo(128L + TOPIC.length());
        }

        @Test
        void pruningWaitsForTheEndOfTheValidityAndThenReleasesAllButTopicAndResult() {
            poll.open(poll.majority(), validUntil(1_000_000));
            poll.vote(YES, "alice/a");
            poll.withdraw("alice/a");
            poll.vote(YES, "bob/b", "charlie/c", "ben/d");
            chain.nextAt(poll.at(999_999));
            assertThat(chain.fail(ANNA, QuorumCalls.prune(TOPIC))).isEqualTo(FailureCode.TOO_EARLY);

            chain.succeed(ANNA, QuorumCalls.prune(TOPIC));

            assertThat(Stream.of("anna", "alice", "bob", "charlie", "ben")
                            .map(member -> chain.queries().usage(member).bytes()))
                    .containsExactly(128L + TOPIC.length(), 0L, 0L, 0L, (long) YES.length());
            assertThat(GoldenFiles.lines(chain.entries()))
                    .noneMatch(line -> line.matches("quorum/(requests|ballots|waiting|elector).*"));
            assertThat(poll.view().signed()).isEmpty();
            assertThat(chain.fail(ANNA, signed(poll.withdrawal("bob/b")))).isEqualTo(FailureCode.ALREADY_PRUNED);
        }

        @Test
        void theLargestDecisionsAreOpenedVotedAndExpiredWithinTheLimitsOfWork() {
            List<String> voters = IntStream.range(0, Request.MAX_ELECTORS)
                    .mapToObj(i -> "anna/" + "x".repeat(61) + (100 + i))
                    .toList();
            SignedPoll large = new SignedPoll(BuiltInTestChain.fresh(), voters);
            Request request = new Request("d".repeat(Request.MAX_DESCRIPTION_BYTES), "", List.of(), Optional.empty());
            for (int i = 0; i < 12; i++) {
                large.chain.succeed(ANNA, QuorumCalls.open("anna/" + i, large.majority(), Optional.of(request)));
            }
            large.open(large.majority(), request);
            large.vote("one", voters.subList(0, 50).toArray(String[]::new));
            large.vote("two", voters.subList(50, 99).toArray(String[]::new));
            assertThat(large.vote("one", voters.get(99))).isEqualTo(Status.DECIDED);

            large.chain.nextAt(large.at(1000));
            IntStream.range(0, 12).forEach(i -> large.chain.block());

            assertThat(large.waiting("anna")).isEmpty();
        }

        private Request validUntil(int seconds) {
            return new Request("", "", List.of(APP), Optional.of(poll.at(seconds)));
        }
    }

    @Nested
    class Votes {
        @Test
        void theBallotKeepsWhatAVerifierNeedsToCheckTheSignature() {
            poll.open();
            VoteStatement statement =
                    VoteStatement.vote(chain.genesis().chain(), TOPIC, RELEASE, "bob/b", YES, "rebuilt from the tag");
            chain.succeed(operatorOf("bob/b"), signed(statement));

            SignedBallot ballot = poll.ballot("bob/b");
            assertThat(ballot.time()).isEqualTo(chain.time());
            assertThat(ballot.statement(TOPIC, RELEASE)).isEqualTo(statement);
            assertThat(ballot.signature().verifies(statement, MemberChain.SCHEME))
                    .isTrue();
        }

        @Test
        void aSignatureOfAnyOtherStatementIsRefusedAndSpendsNoVote() {
            poll.open();
            ChainId id = chain.genesis().chain();
            Request other = new Request("another", "", List.of(APP), Optional.empty());
            for (VoteStatement wrong : List.of(
                    VoteStatement.vote(new ChainId(APP.sha256()), TOPIC, RELEASE, "bob/b", YES, ""),
                    VoteStatement.vote(id, "anna/other", RELEASE, "bob/b", YES, ""),
                    VoteStatement.vote(id, TOPIC, other, "bob/b", YES, ""),
                    VoteStatement.vote(id, TOPIC, RELEASE, "bob/other", YES, ""),
                    VoteStatement.vote(id, TOPIC, RELEASE, "bob/b", NO, ""),
                    VoteStatement.vote(id, TOPIC, RELEASE, "bob/b", YES, "a comment"),
                    VoteStatement.withdrawal(id, TOPIC, RELEASE, "bob/b", ""))) {
                VoteSignature signature = VoteSignature.sign(MemberChain.key("bob/b"), wrong);
                assertThat(chain.fail(operatorOf("bob/b"), QuorumCalls.signedVote("bob/b", TOPIC, YES, "", signature)))
                        .isEqualTo(FailureCode.INVALID_SIGNATURE);
            }
            poll.vote(YES, "bob/b");
        }

        @Test
        void onlyTheActiveKeySignsAndOnlyItsOwnMemberRelays() {
            poll.open();

            assertThat(chain.fail(operatorOf("bob/b"), signed(poll.statement("bob/b", YES), "alice/a")))
                    .isEqualTo(FailureCode.NOT_OWNER);
            assertThat(chain.fail(ANNA, signed(poll.statement("bob/b", YES)))).isEqualTo(FailureCode.NOT_OWNER);
            poll.manage("bob/b", InstanceKeyRules.register("bob/b", sshKey("new")));
            assertThat(poll.refusedVote(YES, "bob/b")).isEqualTo(FailureCode.NOT_OWNER);
            chain.succeed(operatorOf("bob/b"), signed(poll.statement("bob/b", YES), "new"));
        }

        @Test
        void ourOwnKeySignsAStatementButCannotVoteWithoutOne() {
            chain.register("anna/program");
            PublicKey key = BuiltInTestChain.keyOf("anna/program");
            poll.open(Poll.rules(Poll.listed("program"), QuorumKind.MAJORITY), RELEASE);

            assertThat(chain.fail(key, QuorumCalls.vote("anna/program", TOPIC, YES, Optional.empty())))
                    .isEqualTo(FailureCode.RULES_MISMATCH);
            chain.succeed(key, signed(poll.statement("anna/program", YES)));

            assertThat(poll.view().result()).contains(YES);
        }

        @Test
        void withSubjectsAMistypedValueSpendsNoVote() {
            poll.open();

            assertThat(poll.refusedVote("sha256:" + APP.sha256().toHex(), "bob/b"))
                    .isEqualTo(FailureCode.RULES_MISMATCH);
            poll.vote(YES, "bob/b");
            assertThat(poll.refusedVote(NO, "bob/b")).isEqualTo(FailureCode.ALREADY_VOTED);
        }

        @Test
        void anInstanceThatIsNoElectorCannotVote() {
            poll.open().manage("bob/x", InstanceKeyRules.register("bob/x", sshKey("bob/x")));

            assertThat(poll.refusedVote(YES, "bob/x")).isEqualTo(FailureCode.NOT_IN_ELECTORATE);
        }

        @Test
        void aLateVoteIsRecordedButChangesNoTally() {
            assertThat(poll.open().vote(YES, "alice/a", "bob/b", "charlie/c")).isEqualTo(Status.DECIDED);

            QuorumProto.Result late = (QuorumProto.Result) chain.succeed(BEN, signed(poll.statement("ben/d", NO)));

            assertThat(late.hasVoted()).isTrue();
            assertThat(late.getVoted().hasResult()).isFalse();
            assertThat(poll.ballot("ben/d").late()).isTrue();
            assertThat(poll.tallied()).containsExactly("alice/a", "bob/b", "charlie/c");
            assertThat(chain.events(QuorumEvents.DECISION_MADE)).hasSize(1);
        }

        @Test
        void lateVotesEndAtTheDeadline() {
            poll.open().vote(YES, "alice/a", "bob/b", "charlie/c");
            chain.nextAt(poll.at(1000));

            assertThat(poll.refusedVote(YES, "ben/d")).isEqualTo(FailureCode.DECISION_CLOSED);
        }

        @Test
        void eachCheckOfASignatureCostsWorkEvenIfItFails() {
            poll.open();
            VoteSignature other = VoteSignature.sign(MemberChain.key("bob/b"), poll.statement("bob/b", NO));
            Transaction invalid =
                    chain.transaction(operatorOf("bob/b"), QuorumCalls.signedVote("bob/b", TOPIC, YES, "", other));

            assertThat(((Execution) chain.tryBlock(chain.time(), List.of(invalid))).work())
                    .isGreaterThan(Price.SSH_SIGNATURE.units());
        }

        @Test
        void afterARestartOldBallotsKeepTheirChainAndNewOnesNameTheNewChain() {
            ChainId before = chain.genesis().chain();
            poll.open().vote(YES, "alice/a", "bob/b");
            Operation unsent = signed(poll.statement("charlie/c", YES));
            chain.restart(new ChainId(APP.sha256()), chain.genesis().members(), 7);

            assertThat(chain.fail(operatorOf("charlie/c"), unsent)).isEqualTo(FailureCode.INVALID_SIGNATURE);
            assertThat(poll.vote(YES, "charlie/c")).isEqualTo(Status.DECIDED);
            assertThat(poll.ballot("alice/a").chain()).isEqualTo(before);
        }
    }

    @Nested
    class Keys {
        @Test
        void anSshKeyIsNotReservedAndItsTheftConcernsOnlyItsOwnInstance() {
            poll.open().vote(YES, "alice/a");

            assertThat(poll.manage("bob/copy", InstanceKeyRules.register("bob/copy", sshKey("alice/a"))))
                    .isEqualTo("OK");
            assertThat(poll.steal("bob/copy")).isEqualTo("OK");
            PublicKey alices = InstanceKey.addressOf("alice", sshKey("alice/a"));
            assertThat(poll.manage("bob/copy", InstanceKeyRules.revokeAsStolen("bob/copy", Optional.of(alices))))
                    .isEqualTo("UNKNOWN_KEY");
            assertThat(poll.manage("bob/copy", InstanceKeyRules.revokeAsStolen("alice/a", Optional.empty())))
                    .isEqualTo("FOREIGN_NAME");

            assertThat(poll.tallied()).containsExactly("alice/a");
        }

        @Test
        void anSshKeySendsNoTransactions() {
            Transaction transaction = chain.transaction(BuiltInTestChain.keyOf("alice/a"));

            assertThat(chain.ledger().checkSender(chain.state(), transaction).map(Rejection::code))
                    .contains("UNKNOWN_SENDER");
        }

        @Test
        void aKeyThatIsNoPointOfItsCurveIsRefused() {
            SshPublicKey zero = SshPublicKey.ofEd25519(PublicKey.of(new byte[32]));

            assertThat(poll.manage("bob/x", InstanceKeyRules.register("bob/x", zero)))
                    .isEqualTo("INVALID_KEY");
        }

        @Test
        void afterAReplacementTheStolenKeyMustBeNamed() {
            poll.manage("bob/b", InstanceKeyRules.register("bob/b", sshKey("new")));

            assertThat(poll.steal("bob/b")).isEqualTo("UNKNOWN_KEY");
            assertThat(new Members(chain.state()).instance("bob/b")).isPresent();
        }

        @Test
        void aMemberHasEachKeyUnderOneNameAndInOneFormOnly() {
            chain.register("bob/program");
            Operation asOwnKey = KeyPossession.registerInstance(
                    "bob/b", MemberChain.key("bob/b"), MemberChain.account("bob"), List.of());

            assertThat(poll.manage("bob/b", InstanceKeyRules.register("bob/twin", sshKey("bob/b"))))
                    .isEqualTo("KEY_TAKEN");
            assertThat(poll.manage("bob/b", asOwnKey)).isEqualTo("KEY_TAKEN");
            assertThat(poll.manage("bob/b", InstanceKeyRules.register("bob/program", sshKey("bob/program"))))
                    .isEqualTo("KEY_TAKEN");
        }

        @Test
        void anSshKeyThatWasNotStolenMayReturnToItsInstance() {
            poll.open().manage("bob/b", InstanceKeyRules.revoke("bob/b"));

            for (String key : List.of("bob/b", "bob/b", "new", "bob/b")) {
                assertThat(poll.manage("bob/b", InstanceKeyRules.register("bob/b", sshKey(key))))
                        .isEqualTo("OK");
            }

            poll.vote(YES, "bob/b");
            Members members = new Members(chain.state());
            assertThat(members.require("bob").getInstanceKeys().getActive()).isOne();
            assertThat(members.keysOf(members.require("bob")))
                    .filteredOn(key -> key.has(MembersProto.Role.INSTANCE))
                    .hasSize(1);
        }

        @Test
        void aStolenKeyIsReportedOnceAndCannotBeRegisteredAgain() {
            assertThat(poll.steal("bob/b")).isEqualTo("OK");

            assertThat(poll.steal("bob/b")).isEqualTo("UNKNOWN_KEY");
            assertThat(poll.manage("bob/b", InstanceKeyRules.register("bob/b", sshKey("bob/b"))))
                    .isEqualTo("KEY_TAKEN");
        }
    }

    @Nested
    class Withdrawals {
        @Test
        void whileTheDecisionIsOpenTheVoteLeavesTheTallyForGood() {
            poll.open().vote(YES, "alice/a", "bob/b");

            poll.withdraw("alice/a");

            assertThat(poll.vote(YES, "charlie/c")).isEqualTo(Status.OPEN);
            assertThat(poll.refusedVote(YES, "alice/a")).isEqualTo(FailureCode.ALREADY_VOTED);
            assertThat(chain.fail(ANNA, signed(poll.withdrawal("alice/a")))).isEqualTo(FailureCode.ALREADY_WITHDRAWN);
            assertThat(poll.vote(YES, "ben/d")).isEqualTo(Status.DECIDED);
            assertThat(poll.tallied()).containsExactly("bob/b", "charlie/c", "ben/d");
        }

        @Test
        void afterTheDecisionTallyAndStatusStay() {
            poll.open().vote(YES, "alice/a", "bob/b", "charlie/c");

            assertThat(poll.withdraw("alice/a")).isEqualTo(Status.DECIDED);

            assertThat(poll.tallied()).hasSize(3);
            assertThat(poll.ballot("alice/a").withdrawal())
                    .contains(new SignedBallot.Withdrawal(SignedBallot.Cause.VOTER, chain.time(), "by mistake", false));
        }

        @Test
        void withoutASignatureOnlyAnOperatorOfTheVotersMemberWithdraws() {
            chain.register("alice/program");
            poll.open().vote(YES, "alice/a");
            Operation unsigned = QuorumCalls.withdraw("alice/a", TOPIC, "", Optional.empty());

            assertThat(chain.fail(ANNA, unsigned)).isEqualTo(FailureCode.NOT_OWNER);
            assertThat(chain.fail(BuiltInTestChain.keyOf("alice/program"), unsigned))
                    .isEqualTo(FailureCode.NOT_OWNER);
            chain.succeed(operatorOf("alice/a"), unsigned);

            assertThat(poll.tallied()).isEmpty();
        }

        @Test
        void theKeyThatSignedWithdrawsEvenIfItIsRevokedOrItsMemberExpelled() {
            poll.open().vote(YES, "alice/a", "bob/b", "ben/d");
            poll.manage("alice/a", InstanceKeyRules.revoke("alice/a"));
            chain.plant(state -> new MemberRegistry(state, event -> {}).expel("ben"));

            poll.withdraw("alice/a");
            poll.withdraw("ben/d");

            assertThat(poll.ballot("alice/a").withdrawal()).isPresent();
            assertThat(poll.ballot("ben/d").withdrawal()).isPresent();
        }

        @Test
        void theSignatureOfTheVoteDoesNotWithdrawIt() {
            poll.open();
            assertThat(chain.fail(ANNA, signed(poll.withdrawal("alice/a")))).isEqualTo(FailureCode.NO_VOTE);
            poll.vote(YES, "alice/a");

            Optional<VoteSignature> copied = Optional.of(poll.ballot("alice/a").signature());

            assertThat(chain.fail(ANNA, QuorumCalls.withdraw("alice/a", TOPIC, "", copied)))
                    .isEqualTo(FailureCode.INVALID_SIGNATURE);
        }

        @Test
        void aReplacedKeysVoteStandsUntilTheNewKeyWithdrawsItOrTheOldIsReportedStolen() {
            poll.open().vote(YES, "alice/a", "bob/b");
            poll.manage("alice/a", InstanceKeyRules.register("alice/a", sshKey("new a")));
            poll.manage("bob/b", InstanceKeyRules.register("bob/b", sshKey("new b")));
            assertThat(poll.tallied()).hasSize(2);

            Optional<PublicKey> old = Optional.of(InstanceKey.addressOf("bob", sshKey("bob/b")));
            poll.manage("bob/b", InstanceKeyRules.revokeAsStolen("bob/b", old));
            assertThat(poll.tallied()).containsExactly("alice/a");
            assertThat(new Members(chain.state()).instance("bob/b")).isPresent();

            assertThat(chain.fail(ANNA, signed(poll.withdrawal("alice/a"), "new b")))
                    .isEqualTo(FailureCode.NOT_OWNER);
            chain.succeed(ANNA, signed(poll.withdrawal("alice/a"), "new a"));
            assertThat(poll.view().status()).isEqualTo(Status.NO_CONSENSUS);
        }

        @Test
        void theVoteOfAStolenKeyCompletesNoDecisionEvenInTheSameBlock() {
            poll.open().vote(YES, "alice/a", "bob/b");

            chain.block(
                    chain.transaction(
                            operatorOf("alice/a"), InstanceKeyRules.revokeAsStolen("alice/a", Optional.empty())),
                    chain.transaction(operatorOf("charlie/c"), signed(poll.statement("charlie/c", YES))),
                    chain.transaction(BEN, signed(poll.statement("ben/d", YES))));

            assertThat(poll.ballot("ben/d").late()).isFalse();
            assertThat(poll.tallied()).containsExactly("bob/b", "charlie/c", "ben/d");
        }

        @Test
        void aTheftAfterTheDecisionWithdrawsTheVoteAndLeavesTheTally() {
            poll.open().vote(YES, "alice/a", "bob/b", "charlie/c");

            poll.steal("alice/a");

            assertThat(poll.tallied()).hasSize(3);
            assertThat(poll.ballot("alice/a").withdrawal().map(SignedBallot.Withdrawal::cause))
                    .contains(SignedBallot.Cause.STOLEN_KEY);
        }

        @Test
        void aWithdrawalTakesNoQuota() {
            poll.open().vote(YES, "alice/a");
            long used = chain.queries().usage("alice").bytes();

            poll.withdraw("alice/a");

            assertThat(chain.queries().usage("alice").bytes()).isEqualTo(used);
        }

        /** The model tries every way in which the remaining electors could vote. */
        @Test
        void underRandomVotesAndWithdrawalsTheStatusIsThatOfAnExhaustiveSearch() {
            List<List<String>> groups = List.of(
                    List.of("alice/1", "alice/2"), List.of("ben/1", "ben/2"), List.of("bob/1", "bob/2", "bob/3"));
            List<String> voters = groups.stream().flatMap(List::stream).toList();
            for (long seed = 0; seed < 60; seed++) {
                Random random = new Random(seed);
                Electorate.Grouped rule = new Electorate.Grouped(groups, 1 + random.nextInt(3), 1 + random.nextInt(2));
                SignedPoll run = new SignedPoll(BuiltInTestChain.fresh(), voters)
                        .open(Poll.rules(rule, QuorumKind.GROUPS), RELEASE);
                Map<String, String> votes = new TreeMap<>();
                Status status = Status.OPEN;
                while (status == Status.OPEN) {
                    String voter = voters.get(random.nextInt(voters.size()));
                    if (!votes.containsKey(voter)) {
                        votes.put(voter, random.nextInt(3) == 0 ? NO : YES);
                        status = run.vote(votes.get(voter), voter);
                    } else if (!votes.get(voter).isEmpty() && random.nextBoolean()) {
                        votes.put(voter, "");
                        status = run.withdraw(voter);
                    }
                    Status expected = canWin(rule, votes) ? Status.OPEN : Status.NO_CONSENSUS;
                    assertThat(status)
                            .as("seed %d, %s", seed, votes)
                            .isEqualTo(hasWon(rule, votes) ? Status.DECIDED : expected);
                }
            }
        }

        private boolean hasWon(Electorate.Grouped rule, Map<String, String> votes) {
            return Stream.of(YES, NO)
                    .anyMatch(value -> rule.groups().stream()
                                    .filter(group -> group.stream()
                                                    .filter(voter -> value.equals(votes.get(voter)))
                                                    .count()
                                            >= rule.perGroup())
                                    .count()
                            >= rule.required());
        }

        private boolean canWin(Electorate.Grouped rule, Map<String, String> votes) {
            Optional<String> next = rule.instances().stream()
                    .filter(voter -> !votes.containsKey(voter))
                    .findFirst();
            return next.isEmpty()
                    ? hasWon(rule, votes)
                    : Stream.of(YES, NO).anyMatch(value -> {
                        Map<String, String> more = new TreeMap<>(votes);
                        more.put(next.get(), value);
                        return canWin(rule, more);
                    });
        }
    }
}
