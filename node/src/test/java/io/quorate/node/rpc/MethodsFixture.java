package io.quorate.node.rpc;

import io.quorate.api.application.Applications;
import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.metrics.RpcMetrics;
import io.quorate.node.rpc.feed.Feed;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.methods.Methods;
import io.quorate.node.rpc.plugin.NodePlugin;
import io.quorate.node.runtime.NodeService;
import io.quorate.protocol.limits.Resource;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Serves the RPC methods without a server. */
final class MethodsFixture {
    /** Starts all calls of a batch on the calling thread. */
    static final JsonRpc.Turns AT_ONCE = (from, next, refuse) -> next.run();

    private MethodsFixture() {}

    static JsonRpc jsonRpc(NodeService node, Path directory, Workers workers) {
        return jsonRpc(node, directory, workers, RpcHarness.defaults());
    }

    static JsonRpc jsonRpc(NodeService node, Path directory, Workers workers, RpcConfig config) {
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("fixture")),
                Optional.empty(),
                DevelopmentKeys.ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                10);
        List<RpcMethod> methods = methods(node, keys, workers, config);
        return new JsonRpc(
                RpcMetrics.NONE, methods, new Permissions(name -> name, InstantSource.system()), 100, AT_ONCE);
    }

    static List<RpcMethod> methods(NodeService node, InstanceKeys keys, Workers workers, RpcConfig config) {
        Feed feed =
                new Feed(node, config.subscriptions(), () -> 0, node.limits().rate(Resource.SUBSCRIPTION_TIME));
        return Methods.of(
                node,
                keys,
                added -> Applications.all(NodePlugin.class).forEach(plugin -> plugin.addRpc(added)),
                feed,
                workers,
                config,
                Clocks.system());
    }
}
