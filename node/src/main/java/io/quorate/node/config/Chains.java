package io.quorate.node.config;

import io.quorate.api.genesis.DevelopmentChains;
import io.quorate.api.module.LoadedChain;
import io.quorate.api.module.ModuleJar;
import io.quorate.api.text.Nearest;
import io.quorate.crypto.signature.SignatureScheme;
import io.quorate.crypto.signature.SignatureSchemes;
import io.quorate.node.errors.FileErrors;
import io.quorate.node.errors.OperatorException;
import io.quorate.protocol.types.ChainId;
import io.quorate.protocol.types.Genesis;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Loads a chain that the operator names: one of the {@link DevelopmentChains}, or a genesis file. */
public final class Chains {
    private Chains() {}

    /**
     * Loads a built-in chain by its name, or any other chain from its genesis file.
     *
     * @throws OperatorException if there is no such chain or file, or with all errors in the file
     */
    public static Genesis load(String nameOrFile) {
        if (DevelopmentChains.NAMES.contains(nameOrFile)) {
            return GenesisFile.parse(DevelopmentChains.bytes(nameOrFile), "chain " + nameOrFile);
        }
        if (!isFile(nameOrFile)) {
            throw OperatorException.usage("there is no chain \"" + nameOrFile + "\"; "
                    + Nearest.hint(nameOrFile, DevelopmentChains.NAMES) + " (or give the path of a genesis file)");
        }
        return GenesisFile.read(UserPath.of(nameOrFile));
    }

    /** Returns the built-in chain with an id. It parses no chain whose id the program lists as another one. */
    public static Optional<Genesis> builtIn(ChainId id) {
        Properties ids = new Properties();
        try (InputStream in = Chains.class.getResourceAsStream("/META-INF/quorate/chain-ids.properties")) {
            if (in != null) {
                ids.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return DevelopmentChains.NAMES.stream()
                .filter(name -> ids.getProperty(name, id.toString()).equals(id.toString()))
                .map(Chains::load)
                .filter(genesis -> genesis.chain().equals(id))
                .findFirst();
    }

    /**
     * Loads the modules of a chain.
     *
     * @param jars the files that {@code --module} names
     * @throws OperatorException if one is missing or cannot be loaded
     */
    public static LoadedChain load(Genesis genesis, List<Path> jars) {
        return OperatorException.check(
                "", () -> LoadedChain.of(genesis, jars.stream().map(Chains::jar).toList()));
    }

    /**
     * Reads and checks the jar of a module, without running it.
     *
     * @throws OperatorException if it cannot be read, or breaks the rules for modules
     */
    public static ModuleJar jar(Path file) {
        ModuleJar jar = FileErrors.explain("cannot read module " + file, () -> ModuleJar.read(file));
        return OperatorException.check("", jar::check);
    }

    /**
     * As {@link #jar}, for a jar that is to enter a new chain or an upgrade.
     *
     * @throws OperatorException also if it is not metered
     */
    public static ModuleJar meteredJar(Path file) {
        ModuleJar jar = jar(file);
        if (!jar.isMetered()) {
            throw OperatorException.usage(file + " has no module for Java 25, and new chains and upgrades take only"
                    + " those, because they are checked and metered: compile it with --release 25"
                    + " (maven.compiler.release in Maven; docs/build/modules.md)");
        }
        return jar;
    }

    /** Whether a text can only be the path of a genesis file. */
    static boolean isFile(String nameOrFile) {
        return nameOrFile.contains("/") || nameOrFile.contains(".");
    }

    /**
     * The signature scheme of a chain's votes.
     *
     * @throws OperatorException if this version does not know it
     */
    public static SignatureScheme votes(Genesis genesis) {
        return SignatureSchemes.byId(genesis.scheme())
                .orElseThrow(() -> OperatorException.failure("chain " + genesis.name() + " uses signature scheme "
                        + genesis.scheme() + ", which this version does not know: install a newer one"));
    }
}
