package io.quorate.cli.rpc;

import io.quorate.api.text.Durations;
import io.quorate.node.config.OperatorException;
import io.quorate.node.config.TokenFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that say which node to call. */
public final class NodeOptions {
    @Option(
            names = "--rpc",
            split = ",",
            paramLabel = "URL",
            defaultValue = RpcClient.DEFAULT_URL,
            description = "The node's RPC. Default: ${DEFAULT-VALUE}. With several (URL,URL) the next one is asked when"
                    + " one is unreachable or stale.")
    private List<String> urls = List.of(RpcClient.DEFAULT_URL);

    @Option(
            names = "--rpc-token-file",
            paramLabel = "FILE",
            description = "Its first line is the token that the node demands; each URL gets it. Default: what a node of"
                    + " yours left here.")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(
            names = "--rpc-timeout",
            paramLabel = "TIME",
            defaultValue = RpcClient.DEFAULT_TIMEOUT,
            description = "Maximum time for one read or write, at all nodes together. Default: ${DEFAULT-VALUE}.")
    private String timeout = RpcClient.DEFAULT_TIMEOUT;

    public RpcClient client() {
        Duration limit = OperatorException.check("--rpc-timeout: \"" + timeout + "\" ", () -> Durations.parse(timeout));
        if (limit.isZero()) {
            throw OperatorException.usage("--rpc-timeout " + timeout + ": give a time above zero, such as 5s");
        }
        return RpcClient.at(urls, tokenFile.map(TokenFile::read), limit);
    }
}
