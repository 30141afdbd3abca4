package io.quorate.modules.approvals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search for waiting attempts, which a node runs every second. */
@Tag("full")
class WaitingTest {
    /** A version may have hundreds of keys, and decoding them is most of the work for an attempt. */
    @Test
    void theVersionIsDecodedOnceForAllAttempts() {
        PolicyChain chain = new PolicyChain();
        chain.open(chain.request("v1", "one"));
        chain.open(chain.request("v2", "two"));
        List<Attempt> waiting = new ArrayList<>();

        assertThat(new PolicyState(chain.tables(), PolicyChain.POLICY).waiting(chain.time(), waiting::add))
                .isTrue();

        assertThat(waiting).hasSize(2);
        assertThat(waiting.get(0).version()).isSameAs(waiting.get(1).version());
    }
}
