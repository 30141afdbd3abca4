package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockHeader;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Misbehaviour;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a replica cannot use costs it few signature checks, and it loses nothing that it needs: consensus.md, Windows.
 */
class CheapChecksTest {
    private static final int BODY = 3;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1, 1, 1, 1);
    private final HashScheme votes = new HashScheme();
    private final Solo solo = new Solo(chain, 5, 400, votes).start();
    private final List<Transaction> body =
            IntStream.range(0, BODY).mapToObj(chain::transaction).toList();
    private final int leader = chain.leader(1);
    private final int other = leader == 0 ? 1 : 0;

    private Block block(int number) {
        return TestChain.holding(chain.block(chain.root, 1, 1_000 + number), body, BODY);
    }

    private Message proposal(int proposer, long view, Block block, Optional<Certificate> entry) {
        return new Message.ProposalMessage(
                new BlockProposal(block, chain.vote(proposer, Solo.notarizes(view, 0, block))), entry);
    }

    private Optional<Certificate> nullification(long view) {
        return Optional.of(chain.certificate(Solo.nullifies(view), 0, 1, 2, 3, 4));
    }

    @Test
    void aBodyBeyondTheWindowIsNotVerifiedButItsCertificateIsUsed() {
        solo.from(other, proposal(other, 1_000_000_000, block(0), Optional.empty()));
        solo.from(other, proposal(other, 1_000_000_001, block(0), nullification(7)));

        assertThat(solo.transactionScheme.checks).isZero();
        assertThat(solo.round()).isEqualTo(Solo.round(8));
        assertThat(solo.faults).as("this replica may be the one that lags").isEmpty();
    }

    @Test
    void aBodyOfALaterViewOfTheWindowIsNeitherVerifiedNorFetched() {
        long view = chain.leader(10) == solo.self ? 11 : 10;
        solo.from(other, proposal(chain.leader(view), view, block(0), Optional.empty()));

        assertThat(solo.transactionScheme.checks).isZero();
        assertThat(solo.sent(Message.BlockRequest.class)).isEmpty();
        assertThat(solo.faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {999, 3_601_001})
    void aProposalWithAnExpiryOutOfRangeIsRejectedWithoutASignatureCheck(long expiry) {
        solo.propose(endingWithExpiry(expiry), 1, 0);

        assertThat(solo.transactionScheme.checks).isZero();
        assertThat(solo.sent(Message.VoteMessage.class)).contains(ownVote(Solo.nullifies(1)));
        assertThat(solo.faults).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_601_000})
    void anExpiryMayBeFromTheTimeOfItsBlockToAnHourLater(long expiry) {
        solo.propose(endingWithExpiry(expiry), 1, 0);

        assertThat(solo.transactionScheme.checks).isEqualTo(2);
    }

    private Block endingWithExpiry(long millis) {
        Signer sender = TestChain.signer(0);
        Transaction.Draft draft = new Transaction.Draft(
                chain.genesis.chain(),
                sender.publicKey(),
                new Transaction.Salt(0, 0),
                new BlockTime(millis),
                List.of(new byte[1]));
        return TestChain.holding(block(0), List.of(body.get(0), draft.signed(sender.sign(draft.signingBytes()))), 2);
    }

    private Message.VoteMessage ownVote(VoteSubject subject) {
        return new Message.VoteMessage(chain.vote(solo.self, subject));
    }

    @Test
    void aProposalAtAFinalHeightCostsNoSignatureCheckEvenIfItIsFetched() {
        Block first = chain.block(chain.root, 1, 1_000);
        solo.propose(first, 1, 0).certify(Solo.finalizes(1, 0, first), 0, 1, 2, 3, 4);
        solo.certify(Solo.nullifies(2), 0, 1, 2, 3, 4);
        Block stale = TestChain.holding(chain.block(chain.root, 3, 1_001), body, BODY);

        solo.propose(stale, 3, 1).from(other, new Message.BlockResponse(stale, Optional.empty(), true));

        assertThat(solo.transactionScheme.checks).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 1_000_000})
    void aProposalWhoseHeightDoesNotFollowItsParentsIsRejectedWithoutASignatureCheck(long height) {
        Block first = chain.block(chain.root, 1, 1_000);
        solo.propose(first, 1, 0).certify(Solo.notarizes(1, 0, first), 0, 1, 2, 3, 4);
        solo.certify(Solo.nullifies(2), 0, 1, 2, 3, 4);
        BlockHeader right =
                TestChain.holding(chain.block(first, 3, 1_001), body, BODY).header();
        BlockHeader wrong = new BlockHeader(
                right.version(),
                right.chain(),
                right.epoch(),
                new Height(height),
                right.parent(),
                right.proposer(),
                right.time(),
                right.transactionCount(),
                right.operationCount(),
                right.bodySize(),
                right.transactionsRoot(),
                right.resultsRoot(),
                right.stateRoot(),
                right.validators(),
                right.nextValidators());

        solo.propose(Block.of(wrong, body), 3, 1);

        assertThat(solo.transactionScheme.checks).isZero();
        assertThat(solo.sent(Message.VoteMessage.class)).contains(ownVote(Solo.nullifies(3)));
    }

    @Test
    void aBodyBelowTheWindowIsNotVerified() {
        solo.certify(Solo.nullifies(500), 0, 1, 2, 3, 4);
        solo.from(other, proposal(other, 8, block(0), nullification(7)));

        assertThat(solo.transactionScheme.checks).isZero();
    }

    @Test
    void aLaggingReplicaTakesAProposalWhoseCertificateProvesItsView() {
        long view = chain.leader(50) == solo.self ? 52 : 50;

        solo.from(other, proposal(chain.leader(view), view, block(0), nullification(view - 1)));

        assertThat(solo.round()).isEqualTo(Solo.round(view));
        assertThat(solo.replica().holds(block(0).id())).isTrue();
    }

    @Test
    void beyondTheWindowTheLeaderIsUnknownSoItsBlockIsVerifiedOnceTheViewIsEntered() {
        long view = chain.leader(500) == solo.self ? 502 : 500;

        solo.from(other, proposal(chain.leader(view), view, block(0), nullification(view - 1)));

        assertThat(solo.replica().holds(block(0).id())).isTrue();
        assertThat(solo.resolve().sent(Message.BlockRequest.class)).isEmpty();
    }

    @Test
    void aBlockIsNotFetchedForVotesThatMayAllBeByzantine() {
        int[] voters = IntStream.range(0, 7)
                .filter(index -> index != leader && index != solo.self)
                .toArray();
        VoteSubject subject = Solo.notarizes(1, 0, block(0));

        assertThat(solo.votes(subject, voters[0], voters[1]).resolve().sent(Message.BlockRequest.class))
                .isEmpty();
        assertThat(solo.votes(subject, voters[2]).resolve().sent(Message.BlockRequest.class))
                .hasSize(1);
    }

    @Test
    void aProposalOfAnotherThanTheLeaderIsPenalizedWithoutASignatureCheck() {
        int before = votes.checks;
        solo.from(other, proposal(other, 1, block(0), Optional.empty()));

        assertThat(solo.faults).containsExactly(PeerFault.WRONG_LEADER);
        assertThat(votes.checks - before + solo.transactionScheme.checks).isZero();
    }

    @Test
    void twoBodiesOfARoundAreVerifiedAndALaterProposalStillProvesEquivocation() {
        for (int i = 0; i < 10; i++) {
            solo.propose(block(0), 1, 0);
        }
        solo.propose(block(1), 1, 0);

        assertThat(solo.transactionScheme.checks).isEqualTo(2 * BODY);
        assertThat(solo.replica().snapshot().evidence())
                .extracting(Evidence::misbehaviour)
                .containsExactly(Misbehaviour.EQUIVOCATION);
    }

    @Test
    void onlyTheVoteOfAnOversizedOrSecondProposalIsRelayed() {
        solo.status(other, Solo.round(1), 0, Round.GENESIS);
        Block oversized = TestChain.holding(chain.block(chain.root, 1, 2_000), body, 5_001);

        solo.propose(oversized, 1, 0).propose(block(0), 1, 0);

        assertThat(solo.sent(Message.ProposalMessage.class)).isEmpty();
        assertThat(solo.sent(Message.VoteMessage.class))
                .contains(new Message.VoteMessage(chain.vote(leader, Solo.notarizes(1, 0, oversized))));
    }

    @Test
    void theFirstValidProposalIsRelayedToAPeerThatLacksItsLeader() {
        solo.status(other, Solo.round(1), 0, Round.GENESIS);

        solo.propose(block(0), 1, 0);

        assertThat(solo.sent(Message.ProposalMessage.class)).isNotEmpty();
    }

    @Test
    void aPeerThatIsBeingSentTheBlockIsRelayedOnlyItsVote() {
        Block block = block(0);
        solo.status(other, Solo.round(1), 0, Round.GENESIS);
        solo.onItsWay.add(block.id());

        solo.propose(block, 1, 0);

        assertThat(solo.sent(Message.ProposalMessage.class)).isEmpty();
        assertThat(solo.sent(Message.VoteMessage.class))
                .contains(new Message.VoteMessage(chain.vote(leader, Solo.notarizes(1, 0, block))));
    }

    @Test
    void aSkippedBlockIsFetchedIfItIsFinalized() {
        IntStream.range(0, 3).forEach(number -> solo.propose(block(number), 1, 0));
        solo.certify(Solo.finalizes(1, 0, block(2)), 0, 1, 2, 3, 4).resolve();

        assertThat(solo.sent(Message.BlockRequest.class)).contains(Message.BlockRequest.ofCompact(block(2).id()));
    }

    @Test
    void forgedProposalsDoNotUseUpTheLeadersBodies() {
        Block block = block(0);
        Vote forged = new Vote(Solo.notarizes(1, 0, block), new ValidatorIndex(leader), Signature.of(new byte[64]));
        for (int i = 0; i < 3; i++) {
            solo.from(other, new Message.ProposalMessage(new BlockProposal(block, forged), Optional.empty()));
            solo.from(other, proposal(leader, 1, Block.of(block.header(), body.subList(0, 1)), Optional.empty()));
        }
        solo.propose(block, 1, 0);

        assertThat(solo.replica().holds(block.id())).isTrue();
    }

    @Test
    void aTransactionIsVerifiedOnlyUntilItExpires() {
        solo.clock = body.get(0).expiry();
        solo.step();
        solo.from(other, new Message.TransactionsMessage(body.subList(0, 1)));
        solo.clock = solo.clock.plus(Duration.ofMillis(1));
        solo.step();
        solo.from(other, new Message.TransactionsMessage(body));

        assertThat(solo.transactionScheme.checks).isEqualTo(1);
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aThirdContradictingVoteIsNotVerifiedByTheReplicaEachTime() {
        VoteSubject certified = Solo.notarizes(1, 0, block(0));
        solo.votes(Solo.notarizes(1, 0, block(1)), 6)
                .votes(Solo.notarizes(1, 0, block(2)), 6)
                .certify(certified, 0, 1, 2, 3, 4);
        int before = votes.checks;

        solo.votes(certified, 6, 6, 6, 6, 6);

        assertThat(votes.checks).isEqualTo(before);
    }

    @Test
    void aNewNodeKeyDoesNotRenewAValidatorsServingQuota() {
        Message request = new Message.BlockRequest(chain.root.id());
        for (int i = 0; i < 2 * Solo.ANSWERS_AT_ONCE; i++) {
            solo.from(other, request);
        }
        assertThat(solo.sent(Message.BlockResponse.class)).hasSize(Solo.ANSWERS_AT_ONCE);
        solo.sent.clear();

        PeerId second = new PeerId("second node key");
        solo.step(
                new Input.Connected(second, Optional.of(TestChain.signer(other).publicKey())));
        solo.from(second, request);

        assertThat(solo.sent(Message.BlockResponse.class)).isEmpty();
    }

    @Test
    void fiveHundredStatusesOfAPeerThatIsBehindDrawNoAnswer() {
        solo.certify(Solo.nullifies(1), 0, 1, 2, 3, 4).fire(Timer.Tick.class).fire(Timer.Tick.class);
        solo.sent.clear();

        for (int i = 0; i < 500; i++) {
            solo.status(other, Solo.round(1), 0, Solo.round(0));
        }

        assertThat(solo.sent).isEmpty();
    }
}
