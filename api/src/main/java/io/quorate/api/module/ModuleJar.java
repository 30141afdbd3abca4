package io.quorate.api.module;

import io.quorate.chain.SchemaCodec;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.module.Encoding;
import io.quorate.chain.module.ModuleSchema;
import io.quorate.crypto.file.SmallFile;
import io.quorate.crypto.hash.Hash;
import io.quorate.crypto.hash.Sha256;
import io.quorate.protocol.types.ModuleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/** A jar of modules, read into memory. None of its code runs before {@link #load}. Thread-safe. */
public final class ModuleJar {
    private static final int MAX_BYTES = 64 << 20;

    private final Path file;
    private final byte[] bytes;
    private final Hash hash;

    /** The unpacked files, which all class loaders of this jar share; empty before the first is created. */
    private Map<String, byte[]> entries = Map.of();

    private ModuleJar(Path file, byte[] bytes) {
        this.file = file;
        this.bytes = bytes;
        this.hash = Sha256.hash(bytes);
    }

    /**
     * Reads a file.
     *
     * @throws IOException if it cannot be read, or is longer than 64 MiB
     */
    public static ModuleJar read(Path file) throws IOException {
        return new ModuleJar(file, SmallFile.read(file, MAX_BYTES));
    }

    public Path file() {
        return file;
    }

    /** SHA-256 of the file. */
    public Hash hash() {
        return hash;
    }

    /** A copy of the file's content. */
    public byte[] toBytes() {
        return bytes.clone();
    }

    /**
     * Creates the jar's modules by {@link ServiceLoader}, in a new class loader. They run without a sandbox.
     *
     * @throws IllegalArgumentException with one line for the operator, if there is none, or if one cannot be created or
     *     refers to a withdrawn class
     */
    public List<ChainModule<?, ?, ?, ?>> load() {
        List<ChainModule<?, ?, ?, ?>> modules = new ArrayList<>();
        try {
            JarLoader loader = new JarLoader(entries());
            loader.run(() -> {
                for (ChainModule<?, ?, ?, ?> module : ServiceLoader.load(ChainModule.class, loader)) {
                    modules.add(IsolatedModule.of(module, loader));
                }
            });
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot load " + file + ": " + e.getMessage(), e);
        } catch (Error | RuntimeException e) {
            throw new IllegalArgumentException("cannot load " + file + ": " + explain(e), e);
        }
        if (modules.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has no module: name its class in META-INF/services/" + ChainModule.class.getName());
        }
        return modules;
    }

    private synchronized Map<String, byte[]> entries() throws IOException {
        if (entries.isEmpty()) {
            Map<String, byte[]> unpacked = JarLoader.unpack(bytes);
            JarReferences.check(unpacked);
            entries = unpacked;
        }
        return entries;
    }

    /** The entry of genesis for one of its modules, with the default settings. */
    public ModuleSpec spec(ModuleSchema<?, ?, ?, ?> schema) {
        return new ModuleSpec(
                schema.name(),
                schema.version(),
                Encoding.embed(schema.settings()),
                Optional.of(new ModuleSpec.Jar(hash, SchemaCodec.encode(schema))));
    }

    static String explain(Throwable failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof WithdrawnClassError) {
            return String.valueOf(failure.getMessage());
        }
        if (failure instanceof UnsupportedClassVersionError) {
            return "it was built for a newer Java: compile it with --release 17";
        }
        if (failure instanceof ClassNotFoundException) {
            return "the class " + failure.getMessage() + " is missing: put the module's libraries into its jar";
        }
        return cause != null ? explain(cause) : failure.toString().replaceAll("\\s+", " ");
    }
}
