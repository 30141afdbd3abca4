package io.quorate.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.crypto.signature.PublicKey;
import io.quorate.protocol.Samples;
import io.quorate.protocol.types.BlockProposal;
import io.quorate.protocol.types.NodeStanding;
import io.quorate.protocol.types.PeerId;
import io.quorate.protocol.types.SignerCall;
import io.quorate.protocol.types.SignerReply;
import io.quorate.protocol.types.SigningRequest;
import io.quorate.protocol.types.VoteKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignerCodecTest {
    private final Samples samples = new Samples(47);
    private final PublicKey key = PublicKey.of(samples.bytes(32));

    private static void check(String name, SignerCall call) {
        Golden.check("signer-" + name, SignerCodec.encode(call));
        assertThat(SignerCodec.decodeCall(Golden.read("signer-" + name))).isEqualTo(call);
    }

    private static void check(String name, SignerReply reply) {
        Golden.check("signer-" + name, SignerCodec.encode(reply));
        assertThat(SignerCodec.decodeReply(Golden.read("signer-" + name))).isEqualTo(reply);
    }

    @Test
    void everyMessageHasItsGoldenEncoding() {
        BlockProposal proposal = samples.proposal();
        check("open", new SignerCall.Open(samples.chain(), NodeStanding.CONNECTED));
        check("ping", new SignerCall.Ping(NodeStanding.FINALIZING));
        check("vote", new SigningRequest.OfVote(key, samples.subject(VoteKind.NULLIFY), Optional.empty()));
        check(
                "proposal",
                new SigningRequest.OfVote(
                        key,
                        proposal.vote().subject(),
                        Optional.of(proposal.block().header())));
        check("query", new SigningRequest.OfQuery(samples.historyAnswer().query()));
        check("answer", new SigningRequest.OfAnswer(samples.historyAnswer()));
        check(
                "opened",
                new SignerReply.Opened(
                        List.of(new SignerReply.HeldKey(key, samples.signature(), List.of(samples.vote())))));
        check("signed", new SignerReply.Signed(samples.signature()));
        check("refused", new SignerReply.NotSigned(SignerReply.Cause.CONFLICT, "no"));
        Golden.check("signing-handshake", SigningBytes.of(samples.chain(), new PeerId("12D3KooW")));
    }

    @Test
    void theReplyToAPingIsEmpty() {
        assertThat(SignerCodec.encode(new SignerReply.Pong())).isEmpty();
    }

    /** Any other exception would stop the signer. */
    @Test
    void mutatedCallDecodesToADifferentCallOrIsRejected() {
        BlockProposal proposal = samples.proposal();
        for (SignerCall call : List.of(
                new SignerCall.Open(samples.chain(), NodeStanding.CONNECTED),
                new SigningRequest.OfAnswer(samples.historyAnswer()),
                new SigningRequest.OfVote(
                        key,
                        proposal.vote().subject(),
                        Optional.of(proposal.block().header())))) {
            byte[] bytes = SignerCodec.encode(call);
            for (int bit = 0; bit < 8 * bytes.length; bit++) {
                byte[] changed = bytes.clone();
                changed[bit / 8] ^= (byte) (1 << bit % 8);
                try {
                    assertThat(SignerCodec.decodeCall(changed)).isNotEqualTo(call);
                } catch (IllegalArgumentException refused) {
                    assertThat(refused.getMessage()).isNotBlank();
                }
            }
        }
    }
}
