package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.hash.Sha256;
import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.types.BlockId;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Certificate;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Subject;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.View;
import io.quorate.protocol.types.VoteKind;
import io.quorate.protocol.types.VotingPower;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How certificates are announced, requested and sent: consensus.md, Relay. */
class RelayTest {
    private static final Duration WAIT = Duration.ofMillis(60);
    private static final int VALIDATORS = 7;

    /** Before the first measurement a round trip is taken to last Delta. */
    private static final int ROUND_TRIP_TICKS = 8;

    private static final PeerId A = new PeerId("a");
    private static final PeerId B = new PeerId("b");
    private static final ValidatorSet SET = ValidatorSet.of(IntStream.range(0, VALIDATORS)
            .mapToObj(i -> new Validator(PublicKey.of(new byte[] {(byte) i}), new VotingPower(1)))
            .toList());

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private final List<Duration> armed = new ArrayList<>();
    private final Holder holder = new Holder();
    private BlockTime now = BlockTime.EPOCH;
    private final Relay relay =
            new Relay(peers, network, (timer, delay) -> armed.add(delay), () -> now, WAIT.multipliedBy(4));

    private static final class Holder implements Relay.Holder {
        private Optional<ValidatorIndex> self = Optional.empty();
        private boolean missing = true;
        private int statuses;

        @Override
        public Epoch epoch() {
            return new Epoch(1);
        }

        @Override
        public ValidatorSet set() {
            return SET;
        }

        @Override
        public Optional<ValidatorIndex> self() {
            return self;
        }

        @Override
        public Optional<Certificate> newest() {
            return Optional.empty();
        }

        @Override
        public boolean hasVoted(ValidatorIndex validator, Subject subject) {
            return false;
        }

        @Override
        public boolean isMissing(Announcement announcement) {
            return missing;
        }

        @Override
        public void broadcastStatus() {
            statuses++;
        }
    }

    private void connectFullNodes() {
        peers.connected(A, Optional.empty());
        peers.connected(B, Optional.empty());
    }

    /** Makes this replica validator 0, and connects the others. */
    private void connectValidators() {
        holder.self = Optional.of(new ValidatorIndex(0));
        for (int i = 1; i < VALIDATORS; i++) {
            peers.connected(
                    validator(i), Optional.of(SET.get(new ValidatorIndex(i)).key()));
        }
    }

    private static PeerId validator(int index) {
        return new PeerId("validator " + index);
    }

    private static Certificate certificate(Subject subject) {
        return new Certificate(subject, Signers.none(1), List.of());
    }

    private static Certificate nullification(int view) {
        return certificate(Subject.nullify(Round.of(1, view)));
    }

    private static Subject notarize(int view) {
        return Subject.notarize(Round.of(1, view), View.ZERO, new BlockId(Sha256.hash(new byte[0])));
    }

    /** Finalizes a view for which this replica and the validators below {@code voters} have voted. */
    private void finalizeView(int view, int voters) {
        Subject finalize = notarize(view).as(VoteKind.FINALIZE);
        relay.onOwnVote(finalize);
        IntStream.range(1, voters).forEach(i -> peers.recordOwnVote(validator(i), finalize));
        relay.add(certificate(finalize));
    }

    private void announce(int validator, int view) {
        relay.onAnnounced(validator(validator), new Announcement(Round.of(1, view), false), holder);
    }

    private static RecordingNetwork.Sent request(int validator, int view) {
        return new RecordingNetwork.Sent(validator(validator), new Message.VoteRequest(Round.of(1, view)));
    }

    private void fire(int ticks) {
        IntStream.range(0, ticks).forEach(i -> relay.onTimer(holder));
    }

    @Test
    void afterTheDelayACertificateIsRelayedOnceToFullNodesThatLackIt() {
        connectFullNodes();
        relay.add(nullification(1));
        peers.recordHasCertificate(B, nullification(1).subject());

        fire(2);
        assertThat(network.sent).isEmpty();
        fire(1);
        assertThat(network.sent)
                .containsExactly(new RecordingNetwork.Sent(A, new Message.CertificateMessage(nullification(1))));
        fire(ROUND_TRIP_TICKS);
        assertThat(network.sent).hasSize(1);
        assertThat(armed).allMatch(WAIT.dividedBy(2)::equals);
    }

    @Test
    void oneTimerServesAllCertificates() {
        connectFullNodes();
        relay.add(nullification(1));
        relay.add(nullification(2));
        assertThat(armed).hasSize(1);

        fire(1);
        relay.add(nullification(3));
        fire(2);
        assertThat(network.sent).hasSize(4);
        fire(1);
        assertThat(network.sent).hasSize(6);
        fire(ROUND_TRIP_TICKS);
        assertThat(armed).as("no timer runs without certificates").hasSize(4 + ROUND_TRIP_TICKS);
    }

    @Test
    void aValidatorAnnouncesACertificateThenSendsItToTwoValidatorsAndInTheEndToAll() {
        connectValidators();
        relay.add(nullification(1));

        fire(1);
        assertThat(holder.statuses).isOne();
        fire(1 + ROUND_TRIP_TICKS);
        assertThat(network.sent).isEmpty();
        fire(1);
        assertThat(network.sent).hasSize(2);
        IntStream.range(0, 12).forEach(i -> relay.onRepairTick(holder));
        assertThat(network.sent).hasSize(VALIDATORS - 1).doesNotHaveDuplicates();
        assertThat(holder.statuses).isOne();
    }

    @Test
    void aFinalizeVoteAnnouncesItsNotarization() {
        connectValidators();
        relay.add(certificate(notarize(1)));
        relay.onOwnVote(notarize(1).as(VoteKind.FINALIZE));

        fire(3);

        assertThat(holder.statuses).isZero();
    }

    @Test
    void theWaitFollowsTheMeasuredDelay() {
        connectValidators();
        relay.add(certificate(notarize(1)));
        now = now.plus(WAIT.dividedBy(2));
        finalizeView(1, VALIDATORS);
        relay.add(nullification(2));

        fire(4);
        assertThat(network.sent).isEmpty();
        fire(1);
        assertThat(network.sent).hasSize(2);
    }

    @Test
    void aFinalizationForWhichAllHaveVotedCostsNothing() {
        connectValidators();
        finalizeView(1, VALIDATORS);

        fire(3 + ROUND_TRIP_TICKS);

        assertThat(holder.statuses).isZero();
        assertThat(network.sent).isEmpty();
    }

    @Test
    void aFinalizationThatLacksAVoteIsSentAndTheNextOneIsAnnounced() {
        connectValidators();
        finalizeView(1, VALIDATORS - 1);
        fire(3 + ROUND_TRIP_TICKS);
        assertThat(network.sent).hasSize(VALIDATORS - 1);

        finalizeView(2, VALIDATORS - 1);
        fire(1);

        assertThat(holder.statuses).isOne();
    }

    @Test
    void aCertificateThatFormsInTimeIsNotRequested() {
        announce(1, 5);
        fire(1);
        holder.missing = false;

        fire(20);

        assertThat(network.sent).isEmpty();
    }

    @Test
    void anAnnouncerThatDoesNotAnswerCostsOneRoundTripAndOneRequest() {
        announce(1, 5);
        announce(2, 5);
        announce(3, 5);

        fire(2 + ROUND_TRIP_TICKS);
        assertThat(network.sent).containsExactly(request(1, 5));
        fire(1);
        assertThat(network.sent).containsExactly(request(1, 5), request(2, 5), request(3, 5));
        fire(100);
        assertThat(network.sent).hasSize(3);
    }

    @Test
    void aFloodOfFalseAnnouncementsDelaysNoOtherRoundAndIsAnsweredByOneRequest() {
        IntStream.range(10, 10_000).forEach(view -> announce(1, view));
        announce(2, 5);

        fire(2);

        assertThat(network.sent).containsExactly(request(1, 9_999), request(2, 5));
    }

    @Test
    void votesThatKeepArrivingPostponeARequestByOneRoundTripAtMost() {
        announce(1, 5);
        for (int tick = 0; tick < 3 + ROUND_TRIP_TICKS; tick++) {
            assertThat(network.sent).isEmpty();
            holder.missing = false;
            relay.onVote(validator(2), notarize(5), holder);
            holder.missing = true;
            fire(1);
        }

        assertThat(network.sent).containsExactly(request(1, 5));
    }
}
