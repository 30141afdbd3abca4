package io.quorate.system.rpc;

import io.quorate.client.Authorities;
import io.quorate.client.QuorateClient;
import io.quorate.client.RpcConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Calls a node over TLS. Arguments: the node's URL, and the PEM file of its certificate authority. */
public final class PrivateAuthority {
    public static void main(String[] arguments) throws Exception {
        Optional<String> token = Optional.ofNullable(System.getenv("QUORATE_RPC_TOKEN"));
        Authorities authorities = Authorities.read(Path.of(arguments[1]));
        RpcConnection.Node node = new RpcConnection.Node(arguments[0], token).trusting(authorities);
        QuorateClient client = new QuorateClient(new RpcConnection(List.of(node), Duration.ofSeconds(15)));
        System.out.println("connected to the chain " + client.chain());
    }
}
