package io.quorate.cli.options;

import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Genesis;
import picocli.CommandLine.Option;

/** The option that names a chain, for commands that need its genesis. */
public final class ChainOption {
    @Option(
            names = "--chain",
            required = true,
            paramLabel = "dev|local|local4|local4-pq|FILE",
            description = "The chain: a name, or the path of a genesis file.")
    private String chain = "";

    public Genesis genesis() {
        return Chains.load(chain);
    }
}
