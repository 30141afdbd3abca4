package io.quorate.protocol.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.port.BlockStore.EpochStart;
import io.quorate.protocol.types.Epoch;
import io.quorate.protocol.types.Height;
import io.quorate.protocol.types.Receipt.Step;
import io.quorate.protocol.types.ValidatorSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** network.md, Left behind: a snapshot must follow from the node's own validators, not only from genesis. */
class SnapshotLinkTest {
    private static final int[] FOUNDERS = {0, 1, 2, 3};
    private static final int[] OTHERS = {4, 5, 6, 7};

    private static List<Step> path(EpochChain chain) {
        return chain.entry(chain.top(), "height").steps();
    }

    @Test
    void aLinkLeadsFromValidatorsThatThePathFromGenesisSkips() {
        EpochChain chain = new EpochChain(FOUNDERS, OTHERS, FOUNDERS);
        EpochStart own = chain.store.epoch(new Epoch(2)).orElseThrow();
        List<Step> link = new ReceiptBuilder(chain.store, chain.genesis).link(own.epoch(), chain.header(chain.top()));

        assertThat(chain.verifier().links(own.height(), own.set(), link, path(chain)))
                .isTrue();
        for (List<Step> partial : List.of(link.subList(0, 0), link.subList(0, 1), link.subList(1, link.size()))) {
            assertThat(chain.verifier().links(own.height(), own.set(), partial, path(chain)))
                    .isFalse();
        }
    }

    @Test
    void aHandoverBeforeTheTrustedBlockProvesNothing() {
        EpochChain fork = new EpochChain(FOUNDERS, OTHERS);
        Height handover = fork.store.epoch(new Epoch(2)).orElseThrow().height();
        ValidatorSet own = EpochChain.set(FOUNDERS);

        assertThat(fork.verifier().links(handover.plus(-1), own, path(fork), path(fork)))
                .isTrue();
        assertThat(fork.verifier().links(handover.next(), own, path(fork), path(fork)))
                .isFalse();
    }
}
