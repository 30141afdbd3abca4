package io.quorate.api.module;

import io.quorate.chain.Chain;
import io.quorate.chain.ModuleErrors;
import io.quorate.chain.ModuleSource;
import io.quorate.chain.snapshot.ChainSnapshots;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.protocol.port.BlockStore;
import io.quorate.protocol.replica.GenesisBlock;
import io.quorate.protocol.types.Genesis;
import io.quorate.protocol.types.ModuleSpec;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A genesis with the code of all its modules. The one place where nodes and commands create a {@link Chain}. Immutable.
 */
public final class LoadedChain {
    private final Genesis genesis;
    private final ModuleSource modules;
    private final BlockStore.Commit genesisBlock;

    private LoadedChain(Genesis genesis, ModuleSource modules) {
        this.genesis = genesis;
        this.modules = modules;
        SignatureScheme votes = SignatureSchemes.byId(genesis.scheme()).orElseThrow();
        try {
            this.genesisBlock = GenesisBlock.of(genesis, create(votes, ModuleErrors.IGNORE));
        } catch (IllegalArgumentException e) {
            // The message may quote a module's exception, which can span several lines. It is reduced to one line.
            throw new IllegalArgumentException(String.valueOf(e.getMessage()).replaceAll("\\s+", " "), e);
        } catch (Error e) {
            throw new IllegalArgumentException("a module failed to initialize: " + ModuleJar.explain(e), e);
        }
    }

    /** A chain of built-in modules only, as {@link #of(Genesis, List)}. */
    public static LoadedChain of(Genesis genesis) {
        return of(genesis, List.of());
    }

    /**
     * Loads and initializes the modules. A jar runs only once genesis or an upgrade names its hash.
     *
     * @throws IllegalArgumentException with one line for the operator, if a module is missing or rejects its settings
     */
    public static LoadedChain of(Genesis genesis, List<ModuleJar> jars) {
        ModuleSource modules = new JarModules(jars);
        for (ModuleSpec spec : genesis.modules()) {
            if (spec.jar().isPresent() && modules.find(spec).isEmpty()) {
                Hash hash = spec.jar().get().hash();
                modules.checkJar(spec);
                throw missing(genesis, spec, hash, jars);
            }
        }
        return new LoadedChain(genesis, modules);
    }

    private static IllegalArgumentException missing(Genesis genesis, ModuleSpec spec, Hash hash, List<ModuleJar> jars) {
        return new IllegalArgumentException(
                "chain " + genesis.name() + " needs module " + spec.name() + " version " + spec.version()
                        + ": pass the jar with SHA-256 " + hash + " with --module"
                        + jars.stream()
                                .map(jar -> "; " + jar.file() + " has " + jar.hash())
                                .collect(Collectors.joining()));
    }

    public Genesis genesis() {
        return genesis;
    }

    /** The block at height 0, with its state. */
    public BlockStore.Commit genesisBlock() {
        return genesisBlock;
    }

    /** How snapshots carry the chain's state. */
    public ChainSnapshots snapshots() {
        return new ChainSnapshots(genesis, modules);
    }

    /**
     * Creates the chain.
     *
     * @param votes the scheme that genesis names, which the caller may have instrumented
     */
    public Chain create(SignatureScheme votes, ModuleErrors errors) {
        return new Chain(genesis, modules, votes, SignatureSchemes.ed25519(), errors);
    }
}
