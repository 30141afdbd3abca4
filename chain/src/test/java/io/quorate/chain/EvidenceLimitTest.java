package io.quorate.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.chain.slashing.SubmitEvidence;
import io.quorate.chain.staking.StakingCalls;
import io.quorate.crypto.signature.Signature;
import io.quorate.protocol.port.Application;
import io.quorate.protocol.types.BlockDefect;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Evidence;
import io.quorate.protocol.types.Evidence.ConflictingVotes;
import io.quorate.protocol.types.Transaction;
import io.quorate.protocol.types.Vote;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A block may contain only a few transactions with evidence, because forged evidence costs every replica signature
 * checks and its sender nothing.
 */
class EvidenceLimitTest {
    private final MemberChain chain = MemberChain.of(1_000, 1_000, 1_000, 1_000);

    private Evidence forged() {
        ConflictingVotes good = (ConflictingVotes) chain.equivocation("d", new Epoch(1), 7);
        return new ConflictingVotes(
                good.first(), new Vote(good.second().subject(), good.validator(), Signature.of(new byte[64])));
    }

    private List<Transaction> evidenceTransactions(int count) {
        Evidence evidence = forged();
        return IntStream.range(0, count)
                .mapToObj(i -> chain.transaction(MemberChain.operator("a"), new SubmitEvidence(evidence)))
                .toList();
    }

    @Test
    void aBlockWithTheMaximumNumberOfEvidenceTransactionsIsValid() {
        assertThat(chain.block(false, evidenceTransactions(Application.MAX_EVIDENCE_PER_BLOCK)))
                .hasSize(Application.MAX_EVIDENCE_PER_BLOCK);
    }

    @Test
    void aBlockWithMoreEvidenceTransactionsIsInvalid() {
        assertThat(chain.outcome(evidenceTransactions(Application.MAX_EVIDENCE_PER_BLOCK + 1)))
                .isInstanceOfSatisfying(
                        Application.Outcome.Invalid.class,
                        it -> assertThat(it.rejection().code()).isEqualTo(BlockDefect.TOO_MUCH_EVIDENCE.name()));
    }

    @Test
    void evidenceBesideOtherOperationsDoesNotCountTowardsTheLimit() {
        Transaction mixed =
                chain.transaction(MemberChain.operator("a"), StakingCalls.leave(), new SubmitEvidence(forged()));
        assertThat(chain.ledger().isEvidence(mixed)).isFalse();
        assertThat(chain.ledger().isEvidence(chain.transaction(MemberChain.operator("a"), StakingCalls.leave())))
                .isFalse();
        assertThat(chain.ledger().isEvidence(evidenceTransactions(1).get(0))).isTrue();
    }
}
