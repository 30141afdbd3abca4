package io.quorate.node.rpc.methods;

import io.quorate.crypto.signature.Signer;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.RpcConfig;
import io.quorate.node.rpc.RpcFunctions;
import io.quorate.node.rpc.RpcMethod;
import io.quorate.node.rpc.Workers;
import io.quorate.node.rpc.feed.Feed;
import io.quorate.node.rpc.feed.SubscriptionMethods;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.Limit;
import io.quorate.protocol.limits.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates all RPC methods, except those for tokens. */
public final class Methods {
    private Methods() {}

    /**
     * Creates the methods of a node.
     *
     * @param applications adds what the node's plugins have
     * @param workers threads on which waiting calls are completed
     */
    public static List<RpcMethod> of(
            NodeService node,
            InstanceKeys keys,
            Consumer<RpcRegistry> applications,
            Feed feed,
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
        // One scan at a time bounds the memory. Calls wait in their order, so that no caller starves the others.
        Semaphore scanPermit = new Semaphore(1, true);
        TransactionLookup lookup = new TransactionLookup(node, scanPermit);
        SignedCalls calls = new SignedCalls(node, submitter, lookup, timeout, clocks.nanos(), workers::finish);
        SetMembers names = new SetMembers(node.names());
        Signer account = keys.operator();
        CallerNames callers = new CallerNames(node, account.publicKey());
        RpcRegistry added = new RpcRegistry(node, reads, calls, keys, config.settings(), clocks);
        applications.accept(added);
        ReceiptMethods receipts = new ReceiptMethods(node, reads, scanPermit, callers, added.receipts, added.gates);
        HealthMethods health =
                new HealthMethods(node, names, clocks.wall(), config.access().tls(), added.healthFields);
        SubscriptionMethods subscriptions = new SubscriptionMethods(feed, added.topics, added.rowTopics);
        Stream<Object> general = Stream.of(
                new TransactionMethods(node, submitter, timeout, added.gates, reads, lookup),
                new ModuleMethods(node, reads, added.signers(), calls),
                new ChainMethods(node, names),
                new HistoryMethods(node, added.gates),
                new ArchiveMethods(node),
                receipts,
                new ConsensusMethods(node, names),
                new MemberMethods(node, reads),
                new OwnerRequestMethods(node, calls, submitter, clocks.wall()),
                new GovernanceMethods(node, reads),
                new RotationMethods(node, account, calls),
                new RecentMethods(node, clocks.wall()),
                health,
                subscriptions,
                new InstanceMethods(node, reads, keys, calls, callers),
                new IdentityMethods(node, account.publicKey()),
                new ValueMethods(reads, added.signers(), calls, callers),
                new PrefixMethods(node, reads, callers),
                new EvidenceMethods(node, names),
                new PeerMethods(node, workers),
                new BanMethods(node),
                new StorageMethods(node, workers));
        return Stream.concat(added.owners.stream(), general)
                .flatMap(RpcFunctions::of)
                .map(receipts::extend)
                .map(health::extend)
                .map(subscriptions::extend)
                .toList();
    }
}
