package io.quorate.node.rpc.methods;

import io.quorate.apps.decisions.node.VoteRates;
import io.quorate.crypto.signature.Signer;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcFunctions;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.Workers;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Creates all RPC methods, except those for subscriptions. */
public final class Methods {
    private Methods() {}

    /**
     * Creates the methods of a node.
     *
     * @param account the key that the node signs transactions with
     * @param workers threads on which waiting calls are completed
     */
    public static List<RpcMethod> of(
            NodeService node,
            Signer account,
            TransactionGate builtIn,
            Workers workers,
            RpcConfig config,
            Clocks clocks) {
        Duration timeout = config.calls().finality();

        int waiting = config.calls().waiting();

        TransactionSubmitter submitter = new TransactionSubmitter(node, workers, clocks, waiting);
        StateReads reads = new StateReads(
                node,
                submitter,
                workers,
                node.limits().capacity(Resource.WAITING_READS, Limit.ofCallers(waiting)),
                timeout);
        Semaphore scanPermit = new Semaphore(1);
        TransactionLookup lookup = new TransactionLookup(node, scanPermit);
        VoteRates rates = new VoteRates(config.votesPerMinute(), clocks.nanos());
        SignedCalls calls =
                new SignedCalls(node, submitter, lookup, timeout, new CircuitBreaker(clocks.nanos()), rates);
        SetMembers names = new SetMembers(node.names());
        Stream<Object> general = Stream.of(
                new TransactionMethods(node, submitter, timeout, builtIn, reads, lookup),
                new ModuleMethods(node, reads, account, calls),
                new ChainMethods(node, names),
                new HistoryMethods(node, builtIn),
                new ArchiveMethods(node),
                new ReceiptMethods(
                        node,
                        reads,
                        scanPermit,
                        Math.max(1, config.calls().workers() - 1),
                        new CallerNames(node, account.publicKey())),
                new ConsensusMethods(node, names),
                new MemberMethods(node, reads),
                new OwnerRequestMethods(node, calls, submitter, clocks.wall()),
                new GovernanceMethods(node, reads),
                new RotationMethods(node, account, calls),
                new RecentMethods(node, clocks.wall()),
                new HealthMethods(node, names, clocks.wall(), config.access().tls()),
                new EvidenceMethods(node, names),
                new PeerMethods(node, workers),
                new BanMethods(node),
                new StorageMethods(node, workers));
        return Stream.concat(builtIn.methods(reads, calls, config).stream(), general)
                .flatMap(RpcFunctions::of)
                .toList();
    }
}
