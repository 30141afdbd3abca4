package io.quorate.cli.rpc;

import io.quorate.api.text.Durations;
import io.quorate.node.errors.OperatorException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that say which node to call. */
public final class NodeOptions {
    @Option(
            names = "--rpc",
            split = ",",
            paramLabel = "URL",
            defaultValue = RpcClient.DEFAULT_URL,
            description = "RPC URL of the node. Default: ${DEFAULT-VALUE}. With several (URL,URL), fails over to the"
                    + " next when one is unreachable or stale.")
    private List<String> urls = List.of(RpcClient.DEFAULT_URL);

    @Mixin
    private final CredentialOptions credentials = new CredentialOptions();

    @Option(
            names = "--rpc-timeout",
            paramLabel = "TIME",
            defaultValue = RpcClient.DEFAULT_TIMEOUT,
            description = "Timeout of one read or write, including failover. Default: ${DEFAULT-VALUE}.")
    private String timeout = RpcClient.DEFAULT_TIMEOUT;

    @Spec
    private CommandSpec own = CommandSpec.create();

    /** A new client, which calls only nodes of the command's {@link ExpectedChain}. */
    public RpcClient client() {
        Duration limit = OperatorException.check("--rpc-timeout: \"" + timeout + "\" ", () -> Durations.parse(timeout));
        if (limit.isZero()) {
            throw OperatorException.usage("--rpc-timeout " + timeout + ": must be positive, such as 5s");
        }
        RpcClient client = RpcClient.at(urls, credentials.credentials(), limit);
        ExpectedChain.of(own.commandLine().getCommandSpec())
                .flatMap(ExpectedChain::genesis)
                .ifPresent(genesis -> client.connection().requireChain(genesis.chain()));
        return client;
    }
}
