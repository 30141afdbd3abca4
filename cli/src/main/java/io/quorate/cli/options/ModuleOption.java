package io.quorate.cli.options;

import io.quorate.api.module.LoadedChain;
import io.quorate.node.config.Chains;
import io.quorate.protocol.types.Genesis;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names the jars of an existing chain's modules. */
public final class ModuleOption {
    @Option(
            names = "--module",
            paramLabel = "FILE.jar",
            description = "The jar of a module that the chain's genesis names. May be repeated.")
    private List<Path> files = List.of();

    public LoadedChain load(Genesis genesis) {
        return Chains.load(genesis, files);
    }
}
