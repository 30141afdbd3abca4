package io.quorate.chain.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.port.StateKey;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StateAuditTest {
    /** The state would never be complete, and every honest peer would be banned for leaving something out. */
    @Test
    void anEmptySlotThatIsShownAsABranchIsRefused() {
        Page page = new Page();
        page.setBranch(0, Sha256.hash(new byte[1]));
        page.rehash();
        Hash root = page.hash();
        StateKey key = TreePages.pageKey(new byte[Hash.SIZE], 0);
        assertThat(StateAudit.check(none -> Optional.empty(), root, key, page.toBytes()))
                .isZero();

        page.setBranch(1, Hash.ZERO);
        page.rehash();

        assertThat(page.hash()).isEqualTo(root);
        assertThatThrownBy(() -> StateAudit.check(none -> Optional.empty(), root, key, page.toBytes()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
