package io.quorate.node.rpc;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.builtin.BuiltInRpc;
import io.quorate.node.rpc.methods.InstanceKeys;
import io.quorate.node.rpc.methods.Methods;
import io.quorate.node.runtime.NodeService;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Serves the RPC methods without a server. */
final class MethodsFixture {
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
        List<RpcMethod> methods =
                Methods.of(node, keys.operator(), new BuiltInRpc(node, keys), workers, config, Clocks.system());
        return new JsonRpc(methods, new Permissions(name -> name, InstantSource.system()), 100, () -> 0);
    }
}
