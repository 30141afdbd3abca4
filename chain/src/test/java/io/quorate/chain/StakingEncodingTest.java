package io.quorate.chain;

import io.quorate.chain.slashing.SubmitEvidence;
import org.junit.jupiter.api.Test;

/** The keys and values that state roots and receipts commit to. */
class StakingEncodingTest {
    @Test
    void theEntriesOfStakingAndSlashingStayTheSame() {
        MemberChain chain = MemberChain.of(100, 100, 100, 100).admitting(100, "x");
        chain.endEpoch();
        chain.succeed("x", MemberChain.join("x"));
        chain.approve(chain.propose(MemberChain.setStake("b", 5)), "a");
        chain.succeed("a", new SubmitEvidence(chain.equivocation("b", chain.epoch(), 3)));
        chain.succeed("a", new SubmitEvidence(chain.collusion(chain.epoch(), 4, "b", "c", "d")));

        GoldenFiles.check(getClass(), "staking-state.txt", GoldenFiles.lines(chain.entries()));
    }
}
