package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** consensus.md, Compact proposals. */
class CompactProposalTest {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final int leader = chain.leader(1);
    private final int self = (leader + 1) % 4;
    private final int relay = (leader + 2) % 4;
    private final List<Transaction> body = IntStream.range(0, 3)
            .mapToObj(salt -> chain.transaction(TestChain.signer(100), salt, new byte[2_000]))
            .toList();
    private final Solo proposer = new Solo(chain, leader).start();
    private final Message.ProposalMessage whole = propose();
    private final Message.CompactProposal compact = Message.CompactProposal.of(whole);
    private final VoteSubject notarize = compact.vote().subject();
    private final Solo solo = new Solo(chain, self).start();

    private Message.ProposalMessage propose() {
        proposer.step(new Input.Submitted(body.stream().map(Verified::trusted).toList()));
        return proposer.broadcast(Message.ProposalMessage.class).get(0);
    }

    private void gossip(List<Transaction> transactions) {
        solo.from(relay, new Message.TransactionsMessage(transactions));
    }

    private Solo.Sent requestTo(int peer, int... positions) {
        BitSet bits = new BitSet();
        IntStream.of(positions).forEach(bits::set);
        return new Solo.Sent(Optional.of(Solo.peer(peer)), Message.BlockRequest.ofPositions(compact.block(), bits));
    }

    private static int indexOf(Solo.Sent request) {
        return IntStream.range(0, 4)
                .filter(index -> request.to().equals(Optional.of(Solo.peer(index))))
                .findFirst()
                .orElseThrow();
    }

    private List<Solo.Sent> requests() {
        return solo.sent.stream()
                .filter(one -> one.message() instanceof Message.BlockRequest)
                .toList();
    }

    @AfterEach
    void nobodyIsBlamed() {
        assertThat(solo.faults).isEmpty();
    }

    @Test
    void aValidatorThatHoldsTheTransactionsVotesWithoutARequest() {
        gossip(body);
        solo.from(leader, compact);
        assertThat(solo.cast()).containsExactly(notarize);
        assertThat(requests()).isEmpty();
    }

    @Test
    void itAsksOnceForWhatItLacksAndTheLeaderAnswersWithThatAlone() {
        gossip(body.subList(1, 2));
        solo.from(leader, compact).from(leader, compact).repairTicks(7);
        assertThat(requests()).containsExactly(requestTo(leader, 0, 2));

        Message answer = proposer.from(self, requests().get(0).message())
                .sent(Message.BlockTransactions.class)
                .get(0);
        assertThat(answer).isEqualTo(new Message.BlockTransactions(compact.block(), List.of(body.get(0), body.get(2))));
        assertThat(solo.from(leader, answer).cast()).containsExactly(notarize);
    }

    @Test
    void gossipThatIsFasterThanTheAnswerCompletesTheBlock() {
        solo.from(leader, compact);
        gossip(body);
        assertThat(solo.cast()).containsExactly(notarize);
    }

    @Test
    void anotherSignatureOfTheSameTransactionIsNotTakenForTheNamedOne() {
        Transaction twin = new Transaction.Draft(
                        chain.genesis.chain(),
                        body.get(0).key(),
                        new Transaction.Salt(0, 0),
                        new BlockTime(60_000),
                        body.get(0).operations())
                .signed(Signature.of(new byte[64]));
        assertThat(twin.id()).isEqualTo(body.get(0).id());
        solo.step(new Input.Submitted(List.of(Verified.trusted(twin))));
        gossip(body.subList(1, 3));

        solo.from(leader, compact);
        assertThat(requests()).containsExactly(requestTo(leader, 0));

        solo.from(leader, new Message.BlockTransactions(compact.block(), body.subList(0, 1)));
        assertThat(solo.cast()).containsExactly(notarize);
    }

    @Test
    void aRelayThatAltersTheNamesDoesNotUseUpTheProposal() {
        gossip(body);
        List<Hash> names = List.of(
                compact.names().get(1), compact.names().get(0), compact.names().get(2));
        solo.from(relay, new Message.CompactProposal(compact.header(), names, compact.vote(), Optional.empty()));
        assertThat(solo.cast()).isEmpty();

        assertThat(solo.from(leader, compact).cast()).containsExactly(notarize);
        assertThat(requests()).isEmpty();
    }

    @Test
    void aRelayThatComesFirstAndNeverAnswersDoesNotKeepTheLeaderFromBeingAsked() {
        solo.from(relay, compact).from(leader, compact);
        assertThat(requests()).containsExactly(requestTo(relay, 0, 1, 2), requestTo(leader, 0, 1, 2));
    }

    @Test
    void theNextLeaderThatNamesTheBlockFirstDoesNotKeepItsLeaderFromBeingAsked() {
        int next = chain.leader(2);
        int follower = chain.leader(3);
        Solo victim = new Solo(chain, follower).start();
        Vote shadow = chain.vote(next, Solo.notarizes(2, 0, whole.proposal().block()));

        victim.from(next, new Message.CompactProposal(compact.header(), compact.names(), shadow, Optional.empty()))
                .from(leader, compact);
        assertThat(victim.sent).contains(requestTo(leader, 0, 1, 2));

        victim.from(leader, new Message.BlockTransactions(compact.block(), body));
        assertThat(victim.cast()).containsExactly(notarize);
        assertThat(victim.faults).isEmpty();
    }

    @Test
    void afterAnIncompleteAnswerTheWholeBlockIsRequestedAtOnce() {
        solo.from(relay, compact).from(relay, new Message.BlockTransactions(compact.block(), body.subList(0, 2)));
        assertThat(solo.sent(Message.BlockRequest.class)).last().isEqualTo(new Message.BlockRequest(compact.block()));

        solo.from(leader, new Message.BlockResponse(whole.proposal().block(), Optional.empty(), true));
        assertThat(solo.cast()).containsExactly(notarize);
    }

    @Test
    void everyAttemptOfTheSearchRequestsTheWholeBlock() {
        solo.from(leader, compact).sent.clear();

        assertThat(solo.repairTicks(96).sent(Message.BlockRequest.class))
                .hasSizeGreaterThan(6)
                .containsOnly(new Message.BlockRequest(compact.block()));
    }

    @Test
    void aRebuiltBlockIsVerifiedAlthoughItsLeaderHasUsedUpTheBodiesOfTheRound() {
        solo.from(leader, compact);
        for (int salt = 10; salt < 12; salt++) {
            Block decoy = TestChain.holding(
                    chain.block(chain.root, 1, 1_000 + salt),
                    List.of(chain.transaction(TestChain.signer(100), salt, new byte[1])),
                    1);
            solo.propose(decoy, 1, 0);
        }

        gossip(body);

        assertThat(solo.replica().holds(compact.block())).isTrue();
    }

    @Test
    void aVoteThatComesWithABadBodyIsEvidenceAllTheSame() {
        Block decoy = Block.of(chain.block(chain.root, 1, 1_001).header(), body);

        solo.from(leader, compact).propose(decoy, 1, 0);

        assertThat(solo.replica().snapshot().evidence()).hasSize(1);
        assertThat(solo.faults).containsExactly(PeerFault.INVALID_BLOCK);
        solo.faults.clear();
    }

    @Test
    void aLargeBlockWhoseProposalIsLateIsFirstRequestedInCompactForm() {

        solo.votes(notarize, leader).repairTicks(7);
        assertThat(solo.sent(Message.BlockRequest.class)).containsOnly(Message.BlockRequest.ofCompact(compact.block()));
    }

    @Test
    void ofSeveralPeersThatAnswerWithTheNamesOnlyTheFirstIsAskedForTheTransactions() {
        solo.votes(notarize, leader).repairTicks(7);
        List<Solo.Sent> forNames = requests();
        assertThat(forNames).hasSize(2);

        forNames.forEach(request -> solo.from(indexOf(request), compact));
        assertThat(requests().subList(2, requests().size()))
                .containsExactly(requestTo(indexOf(forNames.get(0)), 0, 1, 2));
    }

    @Test
    void ifRequestedNamesAreOfNoUseTheWholeBlockIsRequestedAtOnce() {
        solo.votes(notarize, leader).repairTicks(2);
        int asked = indexOf(requests().get(0));
        Message altered = new Message.CompactProposal(
                compact.header(), compact.names().subList(0, 2), compact.vote(), Optional.empty());

        assertThat(solo.from(asked, altered).sent(Message.BlockRequest.class))
                .last()
                .isEqualTo(new Message.BlockRequest(compact.block()));
    }

    @Test
    void aLargeBlockIsSentInCompactFormByItsLeaderAndByOthersAlsoAfterItIsFinal() {
        Solo holder = new Solo(chain, leader).start();
        holder.step(new Input.Submitted(
                List.of(Verified.trusted(chain.transaction(1)), Verified.trusted(chain.transaction(2)))));
        Message.ProposalMessage large =
                holder.broadcast(Message.ProposalMessage.class).get(0);
        Block block = large.proposal().block();
        solo.from(leader, large);

        for (Solo server : List.of(holder, solo)) {
            server.votes(Solo.notarizes(1, 0, block), leader, self, relay)
                    .votes(Solo.finalizes(1, 0, block), leader, self, relay);
            assertThat(server.replica().finalized()).isEqualTo(Solo.round(1));
            assertThat(server.from(relay, Message.BlockRequest.ofCompact(block.id())).sent)
                    .contains(new Solo.Sent(Optional.of(Solo.peer(relay)), large));
        }
    }

    /** The bytes of proposals do not count against the memory of a connection. */
    @Test
    void anAnswerThatIsAProposalWaitsUntilItsClassHasRoom() {
        Solo holder = new Solo(chain, leader).start();
        holder.step(new Input.Submitted(
                List.of(Verified.trusted(chain.transaction(1)), Verified.trusted(chain.transaction(2)))));
        Message request = Message.BlockRequest.ofCompact(holder.broadcast(Message.ProposalMessage.class)
                .get(0)
                .proposal()
                .block()
                .id());
        holder.sent.clear();

        holder.hasRoomForProposals = false;
        assertThat(holder.from(relay, request).repairTicks(2).sent(Message.ProposalMessage.class))
                .isEmpty();
        holder.hasRoomForProposals = true;
        assertThat(holder.repairTicks(1).sent(Message.ProposalMessage.class)).hasSize(1);
    }

    @Test
    void aShortBlockIsSentWholeAlthoughTheCompactFormIsAllowed() {
        assertThat(proposer.from(self, Message.BlockRequest.ofCompact(compact.block()))
                        .sent(Message.BlockResponse.class))
                .hasSize(1);
    }

    @Test
    void aRequestForPositionsStandsUntilTheBlockIsRebuilt() {
        Signers connected = Signers.none(4).with(new ValidatorIndex(leader));
        solo.from(relay, new Message.StatusMessage(new Status(Solo.round(1), Height.ZERO, Solo.round(0), connected)));
        solo.from(relay, requestTo(self, 1).message()).from(leader, compact);
        gossip(body);
        assertThat(solo.sent(Message.BlockTransactions.class))
                .containsExactly(new Message.BlockTransactions(compact.block(), body.subList(1, 2)));
    }

    @Test
    void aNameThatOccursTwiceYieldsNoBlock() {
        gossip(body);
        Block twice = TestChain.holding(chain.block(chain.root, 1, 1_000), List.of(body.get(0), body.get(0)), 2);
        BlockProposal proposal = new BlockProposal(twice, chain.vote(leader, Solo.notarizes(1, 0, twice)));
        solo.from(relay, Message.CompactProposal.of(new Message.ProposalMessage(proposal, Optional.empty())));
        assertThat(solo.replica().holds(twice.id())).isFalse();
    }

    @Test
    void aRebuiltProposalIsRelayedOnceAlthoughItsVoteWentAhead() {
        solo.status(relay, Solo.round(1), 0, Solo.round(0)).from(leader, compact);
        gossip(body);
        solo.from(leader, whole);
        assertThat(solo.sent)
                .filteredOn(one -> one.to().equals(Optional.of(Solo.peer(relay)))
                        && one.message() instanceof Message.ProposalMessage)
                .hasSize(1);
    }

    @Test
    void aLeaderThatNamesWhatNobodyHasCostsItsView() {
        assertThat(solo.from(leader, compact).timeOut().cast()).containsExactly(Solo.nullifies(1));
    }
}
