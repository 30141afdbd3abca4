package io.quorate.cli.status;

import io.quorate.cli.rpc.RpcClient;
import io.quorate.client.RpcErrorException;
import io.quorate.protocol.types.ChainId;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Asks a node for the summary of its ledger that {@code quorate status} shows. */
public interface LedgerSource {
    /**
     * A summary.
     *
     * @param chain the chain's name, if the node has said it
     * @param contents what the ledger holds, in one line
     * @param json the member {@code summary} of {@code --json}
     */
    record Summary(Optional<String> chain, ChainId chainId, String contents, JsonNode json) {}

    /**
     * Reads the summary.
     *
     * @throws RpcErrorException if the node lacks the method, and the next source is to be asked, or cannot read its
     *     state
     */
    Summary read(RpcClient node) throws RpcErrorException, IOException, InterruptedException;
}
