package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.chain.module.Operation;
import io.quorate.chain.slashing.EvidenceRules;
import io.quorate.chain.slashing.Slash;
import io.quorate.chain.slashing.Slash.Reason;
import io.quorate.chain.slashing.SlashRecords;
import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.chain.staking.ValidatorStatus;
import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.codec.StoredForms;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Staking;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** validators.md, Faults: one test for each row of the table and for the rules below it. */
class PenaltyTest {
    private static final Epoch ONE = new Epoch(1);
    private static final Duration DAY = Duration.ofHours(24);

    // ---- the table

    @Test
    void equivocationCostsFivePercentAndTombstonesTheValidator() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);

        chain.submitEvidence(chain.equivocation("d", ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(950);
        assertThat(chain.status("d")).isEqualTo(ValidatorStatus.TOMBSTONED);
        assertThat(chain.set().size()).as("until the epoch ends").isEqualTo(4);
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:1000 b:1000 c:1000");
        assertThat(chain.fail("d", StakingCalls.unjail())).isEqualTo("TOMBSTONED");
        assertThat(chain.fail("d", MemberChain.join("d"))).isEqualTo("TOMBSTONED");
    }

    @Test
    void equivocationIsPunishedOncePerValidatorAndEpoch() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);

        chain.submitEvidence(chain.equivocation("d", ONE, 7));

        assertThat(chain.fail("a", new SubmitEvidence(chain.equivocation("d", ONE, 8))))
                .isEqualTo("ALREADY_PUNISHED");
        assertThat(chain.stake("d")).isEqualTo(950);
    }

    @Test
    void aJailedValidatorIsPunishedForEquivocationInAnotherEpoch() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        chain.endEpoch();

        chain.submitEvidence(chain.equivocation("d", new Epoch(2), 7));
        chain.submitEvidence(chain.equivocation("d", ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(900);
    }

    @Test
    void anInvalidProposalCostsOnePercentAndJailsUntilUnjail() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);

        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(990);
        assertThat(chain.status("d")).isEqualTo(ValidatorStatus.JAILED);
        assertThat(chain.fail("d", StakingCalls.unjail()))
                .as("it sits out an epoch")
                .isEqualTo("TOO_EARLY");
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:1000 b:1000 c:1000");
        assertThat(chain.fail("d", MemberChain.join("d"))).isEqualTo("JAILED");
        chain.succeed("d", StakingCalls.unjail());
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("a:1000 b:1000 c:1000 d:990");
        assertThat(chain.status("d")).isEqualTo(ValidatorStatus.ACTIVE);
    }

    @Test
    void invalidProposalsForAnyNumberOfViewsCostOnePenaltyInAnEpoch() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);

        // A remote signer signs a vote for any later view, whoever leads it.
        chain.submitEvidence(chain.invalidProposal("d", ONE, 1_000_000_000));

        for (int view = 1_000_000_000; view < 1_000_000_100; view++) {
            assertThat(chain.fail("a", new SubmitEvidence(chain.invalidProposal("d", ONE, view))))
                    .isEqualTo("ALREADY_PUNISHED");
        }
        assertThat(chain.stake("d")).isEqualTo(990);
    }

    @Test
    void theCapIsSeparateForEachValidatorEpochAndKindOfFault() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        chain.endEpoch();

        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));
        chain.submitEvidence(chain.invalidProposal("c", ONE, 7));
        chain.submitEvidence(chain.invalidProposal("d", new Epoch(2), 7));
        chain.submitEvidence(chain.equivocation("d", ONE, 7));

        assertThat(chain.stake("c")).isEqualTo(990);
        assertThat(chain.stake("d")).isEqualTo(930);
    }

    @Test
    void evidenceBeyondTheCapEntersNeitherTheEvidencePoolNorTheMempool() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        Evidence further = chain.invalidProposal("d", ONE, 8);
        Transaction transaction = chain.transaction(MemberChain.operator("a"), new SubmitEvidence(further));
        assertThat(chain.ledger().checkAdmission(chain.state(), chain.time(), transaction))
                .isEmpty();

        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));

        assertThat(chain.ledger().checkEvidence(chain.state(), chain.time(), further))
                .map(refusal -> refusal.code())
                .contains("ALREADY_PUNISHED");
        assertThat(chain.ledger().checkAdmission(chain.state(), chain.time(), transaction))
                .map(refusal -> refusal.code())
                .contains("ALREADY_PUNISHED");
    }

    @Test
    void theRecordOfAnInvalidProposalEndsWithTheEvidenceWindow() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10);
        chain.submitEvidence(chain.invalidProposal("d", ONE, 7));
        for (int i = 0; i < 4; i++) {
            chain.endEpoch();
        }
        assertThat(SlashRecords.invalidProposers(chain.state(), ONE).members()).hasSize(1);

        chain.pass(DAY.plusMinutes(1));
        chain.blocksBy("a", 1);

        assertThat(SlashRecords.invalidProposers(chain.state(), ONE).members()).isEmpty();
    }

    @Test
    void collusionTakesTheWholeStakeOfAllSignersOfBothCertificates() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000, 1_000, 1_000);
        Evidence ofRed = chain.collusion(ONE, 9, "a", "b", "c", "d");
        chain.submitEvidence(chain.equivocation("a", ONE, 7));

        List<Slash> result = chain.submitEvidence(ofRed);

        assertThat(result)
                .as("the result lists all penalties")
                .extracting(
                        Slash::account, Slash::reason, slash -> slash.penalty().units())
                .containsExactly(
                        tuple(MemberChain.account("a"), Reason.COLLUSION, 950L),
                        tuple(MemberChain.account("b"), Reason.COLLUSION, 1_000L),
                        tuple(MemberChain.account("c"), Reason.COLLUSION, 1_000L),
                        tuple(MemberChain.account("d"), Reason.COLLUSION, 1_000L));
        assertThat(chain.events(EvidenceRules.VALIDATOR_SLASHED))
                .extracting(event ->
                        event.fields().get("name") + " " + event.fields().get("reason"))
                .containsExactly("a Equivocation", "a Collusion", "b Collusion", "c Collusion", "d Collusion");
        for (String name : List.of("a", "b", "c", "d")) {
            assertThat(chain.stake(name)).isZero();
            assertThat(chain.status(name)).isEqualTo(ValidatorStatus.TOMBSTONED);
        }
        assertThat(chain.fail("a", new SubmitEvidence(chain.collusion(ONE, 10, "a", "b", "c", "d"))))
                .isEqualTo("ALREADY_PUNISHED");
        assertThat(chain.fail("a", new SubmitEvidence(chain.equivocation("b", ONE, 7))))
                .as("the whole stake is already lost")
                .isEqualTo("ALREADY_PUNISHED");
    }

    @Test
    void aSecondProofOfCollusionPunishesOnlyNewColluders() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000, 1_000, 1_000);
        chain.submitEvidence(chain.collusion(ONE, 9, "a", "b", "c", "d"));

        chain.submitEvidence(chain.collusion(ONE, 9, "b", "c", "d", "e"));

        assertThat(chain.staking().slashes(0, 10))
                .extracting(Slash::account)
                .containsExactly(
                        MemberChain.account("e"),
                        MemberChain.account("d"),
                        MemberChain.account("c"),
                        MemberChain.account("b"),
                        MemberChain.account("a"));
        assertThat(chain.stake("f")).isEqualTo(1_000);
    }

    /** Independent faults of several operators are accidents, however much power these operators have together. */
    @Test
    void independentEquivocationsInOneEpochAreNotCollusion() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000);

        chain.submitEvidence(chain.equivocation("a", ONE, 7));
        chain.submitEvidence(chain.equivocation("b", ONE, 9));
        chain.submitEvidence(chain.equivocation("c", ONE, 9));

        assertThat(chain.staking().slashes(0, 10)).extracting(Slash::reason).containsOnly(Reason.EQUIVOCATION);
        assertThat(chain.stake("a")).isEqualTo(950);
        assertThat(chain.stake("b")).isEqualTo(950);
        assertThat(chain.stake("c")).isEqualTo(950);
    }

    @Test
    void certificatesWithoutAQuorumOrWithAForgedSignatureProveNoCollusion() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        Evidence.ConflictingCertificates good =
                (Evidence.ConflictingCertificates) chain.collusion(ONE, 9, "a", "b", "c");
        Evidence forged = new Evidence.ConflictingCertificates(
                good.first(),
                new Certificate(
                        good.second().subject(),
                        good.second().signers(),
                        good.first().signatures()));

        assertThat(chain.fail("a", new SubmitEvidence(chain.collusion(ONE, 9, "a", "b"))))
                .isEqualTo("INVALID_EVIDENCE");
        assertThat(chain.fail("a", new SubmitEvidence(forged))).isEqualTo("INVALID_EVIDENCE");
        assertThat(chain.stake("a")).isEqualTo(1_000);
    }

    @Test
    void inactivityCostsReputationButNoStake() {
        MemberChain chain = MemberChain.of(1_000, 1_000);

        chain.blocksBy("a", 20);
        chain.endEpoch();

        assertThat(chain.stake("b")).isEqualTo(1_000);
        assertThat(chain.accountOf("b").score().reputation()).isEqualTo(9_800);
        assertThat(chain.accountOf("a").score().reputation()).isEqualTo(10_000);
        assertThat(chain.set().validators().get(1).power().units()).isEqualTo(1_000);
        assertThat(chain.set().validators().get(1).leaderWeight()).isEqualTo(1_000L * 9_800 * 10_100 / 100_000_000);
        assertThat(chain.set().validators().get(0).leaderWeight()).isEqualTo(1_010);
    }

    @Test
    void aBadSignatureProvesNothing() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        Evidence.ConflictingVotes good = (Evidence.ConflictingVotes) chain.equivocation("d", ONE, 7);
        byte[] signature = good.second().signature().toBytes();
        signature[3] ^= 1;
        Evidence forged = new Evidence.ConflictingVotes(
                good.first(), new Vote(good.second().subject(), good.second().validator(), Signature.of(signature)));

        assertThat(chain.fail("a", new SubmitEvidence(forged))).isEqualTo("INVALID_EVIDENCE");
        assertThat(chain.stake("d")).isEqualTo(1_000);
    }

    @Test
    void aHeaderWithinTheLimitsProvesNothing() {
        MemberChain chain = MemberChain.of(1_000, 1_000);

        assertThat(chain.fail("a", new SubmitEvidence(chain.invalidProposal("b", ONE, 7, 0))))
                .isEqualTo("INVALID_EVIDENCE");
    }

    @Test
    void genesisSetsThePenaltyRates() {
        MemberChain chain = MemberChain.of(new Staking(2_500, 333, true, true), 1_000, 1_000, 1_000, 1_000, 1_000);

        chain.submitEvidence(chain.equivocation("d", ONE, 7));
        chain.submitEvidence(chain.invalidProposal("e", ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(750);
        assertThat(chain.stake("e")).as("rounded up: no fault is free").isEqualTo(966);
    }

    // ---- the window

    @Test
    void evidenceOfAFutureEpochIsRefused() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10);
        Evidence.ConflictingVotes now = (Evidence.ConflictingVotes) chain.equivocation("d", ONE, 7);
        chain.endEpoch();
        Evidence later = chain.equivocation("d", new Epoch(2), 7);
        MemberChain behind = MemberChain.of(10, 10, 10, 10);

        assertThat(behind.fail("a", new SubmitEvidence(later))).isEqualTo("FUTURE_EVIDENCE");
        assertThat(behind.ledger().checkEvidence(behind.state(), behind.time(), later))
                .isPresent();
        assertThat(behind.ledger().checkEvidence(behind.state(), behind.time(), now))
                .isEmpty();
    }

    @Test
    void evidenceIsValidUntilADayAndTwoEpochsHavePassed() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10, 10, 10, 10);
        chain.endEpoch();
        chain.endEpoch();
        chain.endEpoch();
        Evidence first = chain.equivocation("d", ONE, 7);
        assertThat(chain.ledger().checkEvidence(chain.state(), chain.time(), first))
                .as("two epochs but no day")
                .isEmpty();

        chain.pass(DAY.plusMinutes(1));
        chain.endEpoch();
        Evidence fourth = chain.equivocation("d", new Epoch(4), 7);
        assertThat(chain.ledger().checkEvidence(chain.state(), chain.time(), first))
                .as("both")
                .map(refusal -> refusal.code())
                .contains("EVIDENCE_TOO_OLD");
        assertThat(chain.fail("a", new SubmitEvidence(first))).isEqualTo("EVIDENCE_TOO_OLD");

        chain.pass(DAY.plusMinutes(1));
        chain.endEpoch();
        assertThat(chain.ledger().checkEvidence(chain.state(), chain.time(), fourth))
                .as("a day but one epoch")
                .isEmpty();
        chain.submitEvidence(fourth);
    }

    @Test
    void entriesOlderThanTheEvidenceWindowAreRemoved() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10);
        chain.submitEvidence(chain.equivocation("d", ONE, 7));
        for (int i = 0; i < 20; i++) {
            chain.endEpoch();
        }
        int full = chain.entryCount();

        chain.pass(DAY.plusMinutes(1));
        for (int i = 0; i < 6; i++) {
            chain.blocksBy("a", 1);
        }

        assertThat(chain.entryCount()).isLessThan(full - 18);
        assertThat(chain.fail("a", new SubmitEvidence(chain.equivocation("c", new Epoch(2), 7))))
                .isEqualTo("EVIDENCE_TOO_OLD");
        chain.submitEvidence(chain.equivocation("c", new Epoch(20), 7));
    }

    @Test
    void stakeStaysSlashableAfterTheValidatorLeft() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        chain.succeed("d", StakingCalls.leave());
        chain.endEpoch();
        chain.endEpoch();

        chain.submitEvidence(chain.equivocation("d", ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(950);
        assertThat(chain.fail("d", MemberChain.join("d"))).isEqualTo("TOMBSTONED");
    }

    // ---- consequences

    @Test
    void aSlashingIsRecordedAndReported() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        Evidence evidence = chain.equivocation("d", ONE, 7);

        List<Slash> result = chain.submitEvidence(evidence);

        Slash slash = chain.staking().slashes(0, 1).get(0);
        assertThat(result).containsExactly(slash);
        assertThat(slash.account()).isEqualTo(MemberChain.account("d"));
        assertThat(slash.key()).isEqualTo(MemberChain.votes("d").publicKey());
        assertThat(slash.reason()).isEqualTo(Reason.EQUIVOCATION);
        assertThat(slash.round()).isEqualTo(evidence.round());
        assertThat(slash.penalty().units()).isEqualTo(50);
        assertThat(slash.left().units()).isEqualTo(950);
        assertThat(slash.evidence()).isEqualTo(Sha256.hash(StoredForms.encode(evidence)));
        assertThat(slash.height().number()).isEqualTo(1);
        assertThat(slash.time()).isEqualTo(chain.time());
        assertThat(chain.events("validator.slashed"))
                .hasSize(1)
                .first()
                .satisfies(event -> assertThat(event.fields())
                        .containsEntry("name", "d")
                        .containsEntry("reason", "Equivocation")
                        .containsEntry("penalty", "50")
                        .containsEntry("stake", "950")
                        .containsEntry("status", "tombstoned")
                        .containsEntry("view", "7"));
    }

    @Test
    void allJailingsTakeEffectAtOnceWhateverTheirPower() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10);
        chain.submitEvidence(chain.equivocation("b", ONE, 7));
        chain.submitEvidence(chain.invalidProposal("c", ONE, 8));
        chain.submitEvidence(chain.equivocation("d", ONE, 9));

        chain.endEpoch();

        assertThat(chain.members()).isEqualTo("a:10");
    }

    @Test
    void oneValidatorStaysIfAllAreJailed() {
        MemberChain chain = MemberChain.of(1_000, 1_000);
        chain.submitEvidence(chain.equivocation("a", ONE, 7));
        chain.submitEvidence(chain.invalidProposal("b", ONE, 7));

        chain.endEpoch();

        assertThat(chain.members()).isEqualTo("b:990");
        assertThat(chain.events("validator.kept")).hasSize(1);
        chain.succeed("b", StakingCalls.unjail());
        chain.endEpoch();
        assertThat(chain.members()).isEqualTo("b:990");
        assertThat(chain.status("b")).isEqualTo(ValidatorStatus.ACTIVE);
    }

    @Test
    void aSetWithoutStakeKeepsOneValidatorWithPowerOne() {
        MemberChain chain = MemberChain.of(10);
        chain.submitEvidence(chain.collusion(ONE, 7, "a"));

        chain.endEpoch();

        assertThat(chain.stake("a")).isZero();
        assertThat(chain.members()).isEqualTo("a:1");
    }

    @Test
    void aJailingCancelsAPendingJoin() {
        MemberChain chain = MemberChain.of(10, 10, 10, 10);
        chain.succeed("d", StakingCalls.leave());
        chain.endEpoch();
        chain.approve(chain.propose(MemberChain.setStake("d", 10)), "a", "b");
        chain.succeed("d", MemberChain.join("d"));

        chain.submitEvidence(chain.invalidProposal("d", ONE, 3));
        chain.endEpoch();

        assertThat(chain.members()).isEqualTo("a:10 b:10 c:10");
        assertThat(chain.status("d")).isEqualTo(ValidatorStatus.JAILED);
    }

    @Test
    void evidenceMustBeAloneInItsTransaction() {
        MemberChain chain = MemberChain.of(10, 10);

        assertThat(chain.fail("a", StakingCalls.unjail(), new SubmitEvidence(chain.equivocation("b", ONE, 7))))
                .isEqualTo("MALFORMED_OPERATION");
    }

    @Test
    void evidenceHasOneEncoding() {
        MemberChain chain = MemberChain.of(10, 10);
        byte[] bytes = new SubmitEvidence(chain.equivocation("b", ONE, 7)).encode();

        assertThat(SubmitEvidence.decode(Operation.envelope(bytes).getCall()).encode())
                .isEqualTo(bytes);
        assertThat(chain.ledger().evidenceOperation(chain.equivocation("b", ONE, 7)))
                .isEqualTo(bytes);
    }

    @Test
    void aFaultByARotatedKeyIsPunished() {
        MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);
        chain.succeed("d", MemberChain.rotation("d", MemberChain.votes("d"), MemberChain.votes("d again")));
        chain.endEpoch();

        chain.submitEvidence(chain.equivocation(MemberChain.votes("d"), ONE, 7));

        assertThat(chain.stake("d")).isEqualTo(950);
        Operation elsewhere = MemberChain.join("b", MemberChain.votes("d"));
        chain.succeed("b", StakingCalls.leave());
        chain.endEpoch();
        chain.approve(chain.propose(MemberChain.setStake("b", 1_000)), "a", "c");
        assertThat(chain.fail("b", elsewhere)).isEqualTo("KEY_TAKEN");
    }
}
