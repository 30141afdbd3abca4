package io.quorate.node.rpc;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.crypto.keystore.Keystore;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.network.transport.Clocks;
import io.quorate.node.rpc.builtin.BuiltInRpc;
import io.quorate.node.rpc.builtin.InstanceKeys;
import io.quorate.node.rpc.methods.Methods;
import io.quorate.node.runtime.NodeService;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Creates the RPC methods without a server. */
final class MethodsFixture {
    private MethodsFixture() {}

    static List<RpcMethod> of(NodeService node, Path directory, Workers workers) {
        return of(node, directory, workers, RpcHarness.defaults());
    }

    static List<RpcMethod> of(NodeService node, Path directory, Workers workers, RpcConfig config) {
        InstanceKeys keys = new InstanceKeys(
                Keystore.open(directory.resolve("fixture")),
                Optional.empty(),
                DevelopmentKeys.ALICE.operator().signer(),
                SignatureSchemes.ed25519(),
                10);
        return Methods.of(node, keys.operator(), new BuiltInRpc(node, keys), workers, config, Clocks.system());
    }
}
