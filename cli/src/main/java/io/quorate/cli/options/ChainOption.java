package io.quorate.cli.options;

import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Genesis;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that names a chain, for commands that need its genesis. */
public final class ChainOption {
    @Option(
            names = "--chain",
            required = true,
            paramLabel = "dev|local|local4|local4-pq|FILE",
            description = "The chain: a name, or the path of a genesis file.")
    private String chain = "";

    /** The file may be a pipe, which can be read only once. */
    private Optional<Genesis> loaded = Optional.empty();

    public Genesis genesis() {
        loaded = Optional.of(loaded.orElseGet(() -> Chains.load(chain)));
        return loaded.orElseThrow();
    }
}
