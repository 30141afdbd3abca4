package io.quorate.system.support;

import io.quorate.crypto.keystore.DevelopmentKeys;
import io.quorate.network.p2p.identity.PeerIds;
import java.util.List;

/** The development keys and the ports of a validator that a test starts with a command line of the manual. */
public record Member(DevelopmentKeys keys, int peers, int rpc, int metrics) {
    public static Member of(DevelopmentKeys keys) {
        return new Member(keys, TestPorts.free(), TestPorts.free(), TestPorts.free());
    }

    public String name() {
        return keys.id();
    }

    /** The address for {@code --bootnodes}. */
    public String address() {
        return "/ip4/127.0.0.1/tcp/" + peers + "/p2p/" + PeerIds.of(keys.node().publicKey());
    }

    public Rpc client() {
        return new Rpc(rpc);
    }

    /** The documented command line, plus {@code --exit-with-parent} so that no process outlives its test. */
    public List<String> words(String chain, String basePath) {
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
