package io.quorate.protocol.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Validator;
import io.quorate.protocol.types.ValidatorSet;
import io.quorate.protocol.types.VotingPower;
import java.util.List;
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

    private boolean takes(String from, long started) {
        HistoryQuery query = new HistoryQuery(KEY, new BlockTime(started), 0, Round.GENESIS);
        return relay.onRequest(
                new PeerId(from), new Message.HistoryRequest(query, Signature.of(new byte[64])), SET, Round.GENESIS);
    }
}
