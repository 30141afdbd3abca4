package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.port.Timer;
import io.quorate.protocol.port.VotingKeys;
import io.quorate.protocol.types.Block;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.SigningState;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import io.quorate.protocol.types.VoteSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** consensus.md, Signers. The test is the signer of a replica that leads neither of the first two views. */
class RemoteSigningTest implements VotingKeys {
    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
    private final Solo solo = new Solo(chain, chain.leader(4));
    private final int[] others =
            IntStream.range(0, 4).filter(i -> i != solo.self).toArray();
    private final Signer key = TestChain.signer(solo.self);
    private final Block block = chain.block(chain.root, 1, 1_000);
    private final VoteSubject notarize = Solo.notarizes(1, 0, block);
    private final List<SigningRequest> requests = new ArrayList<>();
    private boolean served;

    @Override
    public List<PublicKey> held() {
        return served ? List.of(key.publicKey()) : List.of();
    }

    @Override
    public Optional<Signer> local(PublicKey wanted) {
        return Optional.empty();
    }

    @Override
    public void request(SigningRequest request) {
        assertThat(solo.journal.unsynced()).as("entries that are not durable").isZero();
        requests.add(request);
    }

    @BeforeEach
    void startBeforeTheSigner() {
        solo.keys = Optional.of(this);
        assertThat(solo.start().replica().snapshot().signing()).isEqualTo(SigningState.NO_VALIDATOR);
        open();
        tick(4);
        answerAll();
        IntStream.of(others).forEach(other -> solo.answerHistory(other, Round.GENESIS));
        assertThat(solo.replica().snapshot().signing()).isEqualTo(SigningState.SIGNING);
        requests.clear();
    }

    private void open(VoteSubject... stored) {
        served = true;
        List<Vote> votes = Stream.of(stored)
                .map(subject -> new Vote(
                        subject,
                        new ValidatorIndex(others[0]),
                        chain.vote(solo.self, subject).signature()))
                .toList();
        solo.step(new Input.SignerOpened(
                List.of(new SignerReply.HeldKey(key.publicKey(), key.sign(new byte[1]), votes))));
    }

    private void tick(int times) {
        IntStream.range(0, times).forEach(i -> solo.fire(Timer.Tick.class));
    }

    private void answerAll() {
        List.copyOf(requests)
                .forEach(request -> solo.step(
                        new Input.Signed(request, key.sign(SigningBytes.of(chain.genesis.chain(), request)))));
    }

    private List<VoteSubject> requested() {
        return requests.stream()
                .map(request -> ((SigningRequest.OfVote) request).subject())
                .toList();
    }

    /** The node's own journal is empty, all others answer, and no view passes. */
    @Test
    void aSpareNodeWhoseSignerHasItsJournalListensToAStandstillForFourDelta() {
        served = false;
        solo.listens = true;
        solo.restart();
        solo.propose(block, 1, 0).certify(Solo.finalizes(1, 0, block), others);
        open(Solo.nullifies(2));
        tick(4);
        answerAll();
        IntStream.of(others).forEach(other -> solo.answerHistory(other, Solo.round(1), Solo.nullifies(2)));
        assertThat(solo.replica().snapshot().signing()).isEqualTo(SigningState.DOPPELGANGER_CHECK);

        tick(5);

        assertThat(solo.replica().snapshot().signing()).isEqualTo(SigningState.SIGNING);
    }

    @Test
    void aRequestIsRepeatedAndItsVoteIsSentOnce() {
        solo.propose(block, 1, 0);
        tick(5);
        open();
        assertThat(requested()).containsExactly(notarize, notarize, notarize);
        assertThat(solo.cast()).isEmpty();
        answerAll();
        assertThat(solo.cast()).containsExactly(notarize);
        assertThat(solo.journal.durable().votes()).containsExactly(notarize);
    }

    @Test
    void aRequestedNullifyForbidsTheFinalize() {
        solo.step(new Input.Fired(new Timer.ViewEnd(Solo.round(1))));
        solo.propose(block, 1, 0).certify(notarize, others);
        assertThat(requested()).containsExactly(Solo.nullifies(1));
    }

    @Test
    void aVoteThatComesAfterFinalityIsStillSent() {
        solo.propose(block, 1, 0).certify(Solo.finalizes(1, 0, block), others);
        answerAll();
        assertThat(solo.cast()).containsExactly(notarize);
        assertThat(solo.journal.durable().votes()).isEmpty();
    }

    @Test
    void aRequestOfADecidedRoundExpires() {
        solo.propose(block, 1, 0).certify(Solo.finalizes(1, 0, block), others);
        tick(10);
        answerAll();
        assertThat(requested()).containsExactly(notarize);
        assertThat(solo.cast()).isEmpty();
    }

    @Test
    void aStoredVoteIsAdoptedInsteadOfTheRequestThatItContradicts() {
        solo.certify(notarize, others);
        assertThat(requested()).containsExactly(Solo.finalizes(1, 0, block));
        open(Solo.nullifies(1), Solo.nullifies(5_000));
        answerAll();
        assertThat(solo.cast()).containsExactly(Solo.nullifies(1));
    }

    @Test
    void theVotesOfASpareDoNotSilenceIt() {
        Block later = chain.block(chain.root, 1, 60_000);
        solo.propose(later, 1, 0)
                .from(others[0], new Message.VoteMessage(chain.vote(solo.self, Solo.notarizes(1, 0, later))));
        assertThat(solo.replica().snapshot().signing()).isEqualTo(SigningState.SIGNING);
    }
}
