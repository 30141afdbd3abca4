package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryRelayTest {
    private static final PublicKey KEY = PublicKey.of(new byte[] {1});
    private static final ValidatorSet SET = ValidatorSet.of(List.of(new Validator(KEY, new VotingPower(1))));

    private static final PeerId HONEST = new PeerId("relay");
    private static final PeerId RESPONDER = new PeerId("responder");

    private final Peers peers = new Peers();
    private final RecordingNetwork network = new RecordingNetwork();
    private final HistoryRelay relay = new HistoryRelay(peers, network);

    @Test
    void replayedHistoryRequestsOfAnEarlierProcessDoNotUseUpTheQuotaOfTheNewOne() {
        assertThat(takes("untrusted", 1_000)).isTrue();

        assertThat(takes("validator", 2_000)).isTrue();
    }

    @Test
    void untrustedPeersThatBringARequestFirstDoNotKeepTheAnswerFromAnHonestRelay() {
        peers.connected(HONEST, Optional.empty());
        for (int untrusted = 0; untrusted < 200; untrusted++) {
            takes("untrusted " + untrusted, 1_000);
        }
        takes(HONEST.text(), 1_000);

        relay.onResponse(RESPONDER, response(0), SET, Round.GENESIS);

        assertThat(network.sent).contains(new RecordingNetwork.Sent(HONEST, response(0)));
    }

    @Test
    void anAnswerTakesTheHonestPathAlthoughTheRequestHasNotComeThatWayYet() {
        peers.connected(HONEST, Optional.empty());
        Signers author = Signers.none(1).with(new ValidatorIndex(0));
        peers.record(HONEST, new Status(Round.GENESIS, Height.ZERO, Round.GENESIS, author));

        takes("fast attacker", 1_000);
        relay.onResponse(RESPONDER, response(0), SET, Round.GENESIS);

        assertThat(network.sent)
                .containsExactly(
                        new RecordingNetwork.Sent(HONEST, request(1_000)),
                        new RecordingNetwork.Sent(HONEST, response(0)));
    }

    /** One incomplete answer makes a validator ask in each tick, which may be less than a round trip. */
    @Test
    void anAnswerThatTheNextAttemptHasOvertakenIsForwardedOnce() {
        peers.connected(HONEST, Optional.empty());
        attempt(0);
        attempt(1);
        relay.onResponse(RESPONDER, response(0), SET, Round.GENESIS);
        attempt(2);
        relay.onResponse(RESPONDER, response(0), SET, Round.GENESIS);
        relay.onResponse(RESPONDER, response(1), SET, Round.GENESIS);

        assertThat(network.sent).extracting(RecordingNetwork.Sent::message).containsExactly(response(0), response(1));
    }

    @Test
    void eachRequestLetsThroughOneAnswerOfAValidator() {
        peers.connected(HONEST, Optional.empty());
        attempt(100);

        for (int attempt = 0; attempt <= 100; attempt++) {
            relay.onResponse(RESPONDER, response(attempt), SET, Round.GENESIS);
        }

        assertThat(network.sent).hasSize(1);
    }

    @Test
    void aRequestIsAnsweredAgainOnlyWhenItsAuthorFirstBringsItItself() {
        peers.connected(new PeerId("author"), Optional.of(KEY));
        peers.connected(new PeerId("author with a new key"), Optional.of(KEY));

        assertThat(takes("relay", 1_000)).isTrue();
        assertThat(takes("another relay", 1_000)).isFalse();
        assertThat(takes("author", 1_000)).isTrue();
        assertThat(takes("author with a new key", 1_000)).isFalse();
    }

    @Test
    void aValidatorGetsAForwardedRequestOnlyOnceItsStatusShowsThatItNeedsIt() {
        PublicKey other = PublicKey.of(new byte[] {2});
        ValidatorSet set = ValidatorSet.of(
                List.of(new Validator(KEY, new VotingPower(1)), new Validator(other, new VotingPower(1))));
        PeerId peer = new PeerId("other");
        peers.connected(peer, Optional.of(other));

        relay.onRequest(new PeerId("author"), request(1_000), set, Round.GENESIS);
        assertThat(network.sent).isEmpty();

        peers.record(peer, new Status(Round.GENESIS, Height.ZERO, Round.GENESIS, Signers.none(2)));
        relay.onRequest(new PeerId("author"), request(2_000), set, Round.GENESIS);
        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(peer, request(2_000)));
    }

    private static Message.HistoryRequest request(long started) {
        HistoryQuery query = new HistoryQuery(KEY, new BlockTime(started), 0, Round.GENESIS);
        return new Message.HistoryRequest(query, Signature.of(new byte[64]));
    }

    private boolean takes(String from, long started) {
        return relay.onRequest(new PeerId(from), request(started), SET, Round.GENESIS);
    }

    private void attempt(int attempt) {
        relay.onTick(SET);
        HistoryQuery query = response(attempt).answer().query();
        relay.onRequest(HONEST, new Message.HistoryRequest(query, Signature.of(new byte[64])), SET, Round.GENESIS);
    }

    private static Message.HistoryResponse response(int attempt) {
        HistoryQuery query = new HistoryQuery(KEY, new BlockTime(1_000), attempt, Round.GENESIS);
        HistoryAnswer answer = new HistoryAnswer(query, PublicKey.of(new byte[] {2}), Round.GENESIS, true, List.of());
        return new Message.HistoryResponse(answer, Signature.of(new byte[64]));
    }
}
