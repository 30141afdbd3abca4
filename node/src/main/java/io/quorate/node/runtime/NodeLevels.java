package io.quorate.node.runtime;

import io.quorate.chain.ChainQueries;
import io.quorate.network.p2p.PeerInfo;
import io.quorate.network.p2p.PeerNetwork;
import io.quorate.node.metrics.Levels;
import io.quorate.node.runtime.core.Published;
import io.quorate.protocol.limits.LimitTree;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.scheduling.Inbox;

/** The sources of the gauges that are read at each scrape. */
record NodeLevels(Published published, PeerNetwork network, BlockStore store, LimitTree limits, Inbox inbox) {
    Levels levels() {
        Runtime runtime = Runtime.getRuntime();
        return new Levels(
                () -> published.snapshot().head().height().number(),
                () -> published.snapshot().round().epoch().number(),
                () -> published.snapshot().round().view().number(),
                () -> published.snapshot().epoch().set().quorumSize(),
                () -> published.snapshot().epoch().set().total().leastQuorum().units(),
                this::inactiveValidators,
                () -> published.snapshot().pendingTransactions(),
                () -> published.snapshot().pendingBytes(),
                () -> network.peers().stream().filter(PeerInfo::inbound).count(),
                () -> network.peers().stream().filter(peer -> !peer.inbound()).count(),
                () -> runtime.totalMemory() - runtime.freeMemory(),
                limits::unverifiedBytes,
                inbox::maxBulkBeforeProposal);
    }

    private long inactiveValidators() {
        ChainQueries queries = new ChainQueries(store.state());
        return published.snapshot().epoch().set().validators().stream()
                .filter(validator -> queries.validatorOf(validator.key())
                        .filter(account -> account.score().isInactive())
                        .isPresent())
                .count();
    }
}
