package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.Signature;
import io.quorate.crypto.signature.Signer;
import io.quorate.protocol.codec.SigningBytes;
import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.types.BlockTime;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.HistoryAnswer;
import io.quorate.protocol.types.HistoryQuery;
import io.quorate.protocol.types.Message;
import io.quorate.protocol.types.PeerFault;
import io.quorate.protocol.types.Round;
import io.quorate.protocol.types.Signers;
import io.quorate.protocol.types.Status;
import io.quorate.protocol.types.ValidatorIndex;
import io.quorate.protocol.types.Vote;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A validator that keeps asking for its votes through others causes little work: consensus.md, Before the first vote of
 * a process.
 */
class RelayedHistoryTest {
    private static final int ASKER = 4;

    private final TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1, 1);
    private final HashScheme scheme = new HashScheme();
    private final Solo relay = new Solo(chain, 0, 400, scheme).start();
    private final HistoryQuery query =
            new HistoryQuery(TestChain.signer(ASKER).publicKey(), new BlockTime(1_000), 0, Round.GENESIS);
    private final List<Vote> votes = IntStream.rangeClosed(1, 60)
            .mapToObj(view -> chain.vote(ASKER, Solo.nullifies(view)))
            .toList();

    private void answer(int responder, List<Vote> held) {
        Signer signer = TestChain.signer(responder);
        HistoryAnswer answer = new HistoryAnswer(query, signer.publicKey(), Round.GENESIS, true, held);
        relay.from(
                responder,
                new Message.HistoryResponse(answer, signer.sign(SigningBytes.of(chain.genesis.chain(), answer))));
    }

    @Test
    void aVoteThatSeveralAnswersHoldIsVerifiedOnce() {
        int before = scheme.checks;

        IntStream.rangeClosed(1, 3).forEach(responder -> answer(responder, votes));

        assertThat(scheme.checks - before).isEqualTo(votes.size() + 3);
    }

    @Test
    void aForgedCopyOfAVerifiedVoteIsRefusedEachTime() {
        Vote forged = new Vote(
                votes.get(0).subject(), votes.get(0).validator(), votes.get(1).signature());
        answer(1, votes);

        answer(2, List.of(forged));
        answer(3, List.of(forged));

        assertThat(relay.faults).containsExactly(PeerFault.INVALID_SIGNATURE, PeerFault.INVALID_SIGNATURE);
    }

    @Test
    void anAnswerIsNotRelayedToThePeersOfItsAuthor() {
        relay.step(new Input.Disconnected(Solo.peer(ASKER)));
        Signers responder = Signers.none(5).with(new ValidatorIndex(1));
        relay.from(2, new Message.StatusMessage(new Status(Solo.round(1), Height.ZERO, Solo.round(0), responder)));
        Signature signature = TestChain.signer(ASKER).sign(SigningBytes.of(chain.genesis.chain(), query));
        relay.from(1, new Message.HistoryRequest(query, signature)).sent.clear();

        answer(1, votes);

        assertThat(relay.sent).extracting(sent -> sent.to().orElseThrow()).containsExactly(Solo.peer(3));
    }
}
