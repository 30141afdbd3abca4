package io.quorate.system;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.PeerIds;
import java.util.List;

/** The development keys and the ports of a validator that a test starts with a command line of the manual. */
record Member(DevelopmentKeys keys, int peers, int rpc, int metrics) {
    static Member of(DevelopmentKeys keys) {
        return new Member(keys, TestPorts.free(), TestPorts.free(), TestPorts.free());
    }

    String name() {
        return keys.id();
    }

    /** The address for {@code --bootnodes}. */
    String address() {
        return "/ip4/127.0.0.1/tcp/" + peers + "/p2p/" + PeerIds.of(keys.node().publicKey());
    }

    Rpc client() {
        return new Rpc(rpc);
    }

    /** The documented command line, plus {@code --exit-with-parent} so that no process outlives its test. */
    List<String> words(String chain, String basePath) {
        return List.of(
                "--" + name(),
                "--validator",
                "--base-path",
                basePath,
                "--chain",
                chain,
                "--port",
                String.valueOf(peers),
                "--rpc-port",
                String.valueOf(rpc),
                "--exit-with-parent");
    }
}
