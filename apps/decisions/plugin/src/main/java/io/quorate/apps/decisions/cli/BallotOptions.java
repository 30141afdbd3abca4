package io.quorate.apps.decisions.cli;

import io.quorate.cli.rpc.CallerNamespace;
import io.quorate.cli.rpc.RpcClient;
import io.quorate.cli.terminal.Terminal;
import io.quorate.cli.transactions.SigningClient;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that identify an instance's ballot and the directory of its file. */
final class BallotOptions {
    @Option(
            names = "--instance",
            required = true,
            paramLabel = "INSTANCE",
            description = "The registered instance that votes.")
    private String instance = "";

    @Option(names = "--decision", required = true, paramLabel = "TOPIC", description = "The decision's topic.")
    private String decision = "";

    @Option(
            names = "--ballots",
            paramLabel = "DIR",
            description =
                    "Directory for ballot files, which contain the nonces. Default: ~/.local/share/quorate/ballots.")
    private Optional<Path> directory = Optional.empty();

    String instance() {
        return instance;
    }

    String decision() {
        return decision;
    }

    /** Replaces the names by their full forms, which the commitment covers. */
    void complete(RpcClient client, Optional<SigningClient> local) throws InterruptedException {
        CallerNamespace own = local.isPresent() ? local.get().namespace() : CallerNamespace.ofNode(client);
        instance = own.complete(instance);
        decision = own.completeShared(decision);
    }

    /** The options that name this ballot again. */
    String asOptions() {
        return "--instance " + instance + " --decision " + decision
                + directory.map(given -> " --ballots " + given).orElse("");
    }

    Path directory(Terminal terminal) {
        return directory.orElseGet(() -> BallotFile.standardDirectory(terminal.environment()));
    }
}
