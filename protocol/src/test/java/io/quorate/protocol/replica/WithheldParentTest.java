package io.quorate.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.ingress.Input;
import io.quorate.protocol.ingress.Verified;
import io.quorate.protocol.types.Message;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A leader does not depend on a block that an attacker may have withheld: consensus.md, Propose. */
class WithheldParentTest {
    @Test
    void aLeaderPassesOverANullifiedViewWhoseNotarizationIsRevealedToIt() {
        TestChain chain = new TestChain(Duration.ofHours(1), 1, 1, 1, 1);
        Solo leader = new Solo(chain, chain.leader(2)).start();
        int[] others =
                IntStream.range(0, 4).filter(other -> other != leader.self).toArray();
        leader.certify(Solo.nullifies(1), others)
                .certify(Solo.notarizes(1, 0, chain.block(chain.root, 1, 1_000)), others);

        leader.step(new Input.Submitted(List.of(Verified.trusted(chain.transaction(1)))));

        assertThat(leader.sent(Message.ProposalMessage.class))
                .extracting(message -> message.proposal().block().header().parent())
                .containsOnly(chain.root.id());
    }
}
