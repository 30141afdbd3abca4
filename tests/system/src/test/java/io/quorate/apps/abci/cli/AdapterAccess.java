package io.quorate.apps.abci.cli;

import io.quorate.cli.rpc.Credentials;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.node.errors.OperatorException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Runs the check with which {@code quorate abci} begins, without starting an adapter if it passes. */
public final class AdapterAccess {
    private AdapterAccess() {}

    /** The error that ends the command, if any. Without a token file, the operator's token is used. */
    public static Optional<String> refusal(String url, String log, Optional<Path> tokenFile)
            throws InterruptedException {
        try {
            new AdapterAccessCheck(RpcClient.at(url, Credentials.of(tokenFile, Optional.empty(), Map.of())), log).run();
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.getMessage());
        }
    }
}
