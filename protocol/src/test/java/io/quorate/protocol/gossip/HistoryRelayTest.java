package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryRelayTest {
    private static final PublicKey KEY = PublicKey.of(new byte[] {1});
    private static final ValidatorSet SET = ValidatorSet.of(List.of(new Validator(KEY, new VotingPower(1))));

    private final HistoryRelay relay = new HistoryRelay(new Peers(), new RecordingNetwork());

    @Test
    void replayedHistoryRequestsOfAnEarlierProcessDoNotUseUpTheQuotaOfTheNewOne() {
        assertThat(takes("untrusted", 1_000)).isTrue();

        assertThat(takes("validator", 2_000)).isTrue();
    }

    @Test
    void untrustedPeersThatBringARequestFirstDoNotKeepTheAnswerFromAnHonestRelay() {
        for (int untrusted = 0; untrusted < 50; untrusted++) {
            takes("untrusted " + untrusted, 1_000);
        }

        assertThat(takes("relay", 1_000)).isTrue();
        assertThat(takes("relay", 1_000)).as("each peer is answered once").isFalse();
    }

    @Test
    void aValidatorGetsAForwardedRequestOnlyOnceItsStatusShowsThatItNeedsIt() {
        PublicKey other = PublicKey.of(new byte[] {2});
        ValidatorSet set = ValidatorSet.of(
                List.of(new Validator(KEY, new VotingPower(1)), new Validator(other, new VotingPower(1))));
        PeerId peer = new PeerId("other");
        Peers peers = new Peers();
        peers.connected(peer, Optional.of(other));
        RecordingNetwork network = new RecordingNetwork();
        HistoryRelay forwarding = new HistoryRelay(peers, network);

        forwarding.onRequest(new PeerId("author"), request(1_000), set, Round.GENESIS);
        assertThat(network.sent).isEmpty();

        peers.record(peer, new Status(Round.GENESIS, Height.ZERO, Round.GENESIS, Signers.none(2)));
        forwarding.onRequest(new PeerId("author"), request(2_000), set, Round.GENESIS);
        assertThat(network.sent).containsExactly(new RecordingNetwork.Sent(peer, request(2_000)));
    }

    private static Message.HistoryRequest request(long started) {
        HistoryQuery query = new HistoryQuery(KEY, new BlockTime(started), 0, Round.GENESIS);
        return new Message.HistoryRequest(query, Signature.of(new byte[64]));
    }

    private boolean takes(String from, long started) {
        return relay.onRequest(new PeerId(from), request(started), SET, Round.GENESIS);
    }
}
