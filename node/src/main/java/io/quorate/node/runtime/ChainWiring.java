package io.quorate.node.runtime;

import io.quorate.api.module.LoadedChain;
import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.log.ModuleErrorLog;
import io.quorate.node.metrics.Instrumentation;
import io.quorate.protocol.consensus.GuardedApplication;
import io.quorate.protocol.ingress.SeenTransactions;
import io.quorate.protocol.ingress.Verifier;
import io.quorate.protocol.mempool.TransactionFilter;

/**
 * Creates the chain that executes blocks, and the checks of signatures and transactions that peers and clients share.
 */
final class ChainWiring {
    /** The signature scheme of votes. Its checks are counted in the metrics. */
    final SignatureScheme votes;

    final Chain chain;
    final Verifier verifier;
    final TransactionFilter filter;

    ChainWiring(
            NodeContext node,
            LoadedChain loaded,
            SignatureScheme scheme,
            StorageWiring storage,
            MonitoringWiring monitoring) {
        Instrumentation instruments = monitoring.instruments;
        this.votes = instruments.counted(scheme);
        ModuleErrors log = new ModuleErrorLog(System::nanoTime);
        ModuleErrors errors = (module, method, exception) -> {
            log.onException(module, method, exception);
            monitoring.executions.onException(module, method, exception);
        };
        this.chain = loaded.create(votes, errors).timedBy(monitoring.executions);
        this.verifier = new Verifier(
                node.genesis.chain(),
                votes,
                instruments.counted(SignatureSchemes.ed25519()),
                new SeenTransactions(SeenTransactions.CAPACITY));
        this.filter =
                new TransactionFilter(new GuardedApplication(chain), storage.store, storage.diskReserve::isReached);
    }
}
