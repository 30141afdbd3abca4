package io.quorate.node.rpc.server;

import io.quorate.api.rpc.ErrorCode;
import io.quorate.api.text.QuotedName;
import io.quorate.network.http.HttpHead;
import io.quorate.node.rpc.RpcError;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;
import java.util.regex.Pattern;

/** The chain that a caller means, which it states in the query of the URL (rpc.md, Naming the chain). */
final class CallerChain {
    private static final Pattern PARAMETER = Pattern.compile("(?:^|&)chainId=([^&]*)");

    private CallerChain() {}

    /** The answer to every call of a request or WebSocket that names anything but the node's chain. */
    static Optional<RpcError> refusal(HttpHead head, Genesis genesis) {
        String own = genesis.chain().toString();
        return PARAMETER
                .matcher(head.query())
                .results()
                .map(found -> found.group(1))
                .filter(named -> !named.equalsIgnoreCase(own))
                .findFirst()
                .map(named -> RpcError.of(
                                ErrorCode.CHAIN_MISMATCH,
                                "the call is for the chain " + QuotedName.shown(named)
                                        + ", but this node is on the chain " + own + " (" + genesis.name()
                                        + "), so it has done nothing: check the node's URL and the genesis file")
                        .with("chainId", own));
    }
}
