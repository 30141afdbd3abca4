package io.quorate.cli.options;

import io.quorate.api.application.Applications;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ModuleJar;
import io.quorate.chain.ModuleSchemas;
import io.quorate.node.config.Chains;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Option;

/** The option that names the jars of an existing chain's modules. */
public final class ModuleOption {
    @Option(
            names = "--module",
            paramLabel = "FILE.jar",
            description = "The jar of a module that the chain's genesis or an upgrade names. May be repeated.")
    private List<Path> files = List.of();

    public LoadedChain load(Genesis genesis) {
        return Chains.load(genesis, files);
    }

    /**
     * The schemas of the modules in the jars, then of a genesis, then of this program. If several jars have the same
     * module, the highest version counts, because it also describes what the earlier ones wrote.
     */
    public ModuleSchemas schemas(Genesis genesis) {
        List<ModuleSpec> given = new ArrayList<>();
        for (Path file : files) {
            ModuleJar jar = Chains.jar(file);
            OperatorException.check("", jar::load).forEach(module -> given.add(jar.spec(module.schema())));
        }
        given.sort(Comparator.comparingInt(ModuleSpec::version));
        given.addAll(0, genesis.modules());
        return Applications.modules().schemasWith(given);
    }
}
