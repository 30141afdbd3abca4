package io.quorate.api.module;

import io.quorate.api.module.rules.JarClasses;
import io.quorate.api.module.rules.JarReferences;
import io.quorate.api.module.rules.MeteredCode;
import io.quorate.api.module.rules.Refusal;
import io.quorate.api.module.rules.RefusedJarException;
import io.quorate.api.module.rules.WithdrawnClassError;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** A jar of modules, read into memory. None of its code runs before {@link #load}. Thread-safe. */
public final class ModuleJar {
    private static final int MAX_BYTES = 64 << 20;

    private final Path file;
    private final byte[] bytes;
    private final Hash hash;

    /** What all class loaders of this jar share; empty before the first is created. */
    private Optional<Code> code = Optional.empty();

    private boolean areReferencesChecked;

    /** @param metered empty if the jar is not metered */
    private record Code(Map<String, byte[]> entries, Optional<MeteredCode> metered) {
        JarClasses classes() {
            return new JarClasses(name -> Optional.ofNullable(entries.get(name)));
        }
    }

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
     * Unpacks the jar and, if it is metered, checks its code against the rules for modules. It runs none of that code.
     *
     * @throws IllegalArgumentException for the operator, with a further line for each place that breaks a rule
     */
    public ModuleJar check() {
        code();
        return this;
    }

    /**
     * Whether the jar is checked and metered, which it is if a module's class is newer than Java 17.
     *
     * @throws IllegalArgumentException as {@link #check}
     */
    public boolean isMetered() {
        return code().metered().isPresent();
    }

    /**
     * Lists the calls whose results may depend on the version of Java. A metered jar has none.
     *
     * @throws IllegalArgumentException as {@link #check}
     */
    public List<Refusal> callsDependingOnJava() {
        return isMetered()
                ? List.of()
                : explained(file.toString(), () -> MeteredCode.dependingOnJava(code().classes()));
    }

    /**
     * Creates the jar's modules, in a new class loader.
     *
     * @throws IllegalArgumentException as {@link #check}, and if there is no module, or if one cannot be created or refers
     *     to a withdrawn class
     */
    public List<ChainModule<?, ?, ?, ?>> load() {
        Code unpacked = code();
        List<ChainModule<?, ?, ?, ?>> modules = explained(file.toString(), () -> {
            if (unpacked.metered().isPresent()) {
                return new MeteredLoader(unpacked.metered().get(), Optional.empty()).modules();
            }
            checkReferencesOnce(unpacked);
            return new JarLoader(unpacked.entries()).modules();
        });
        if (modules.isEmpty()) {
            throw new IllegalArgumentException(
                    file + " has no module: name its class in META-INF/services/" + ChainModule.class.getName());
        }
        return modules;
    }

    /** Not a part of {@link #check}, because a node must start even if an upgrade names a jar that it cannot load. */
    private synchronized void checkReferencesOnce(Code unpacked) {
        if (!areReferencesChecked) {
            JarReferences.check(unpacked.classes());
            areReferencesChecked = true;
        }
    }

    private synchronized Code code() {
        code = code.or(() -> Optional.of(explained(file.toString(), () -> {
            Code plain = new Code(JarFiles.unpack(bytes), Optional.empty());
            JarClasses classes = plain.classes();
            return classes.isMetered()
                    ? new Code(plain.entries(), Optional.of(MeteredCode.of(classes, classes.modules())))
                    : plain;
        })));
        return code.orElseThrow();
    }

    /** Runs a step of loading, and turns whatever it throws into a message for the operator. */
    static <T> T explained(String source, Callable<T> step) {
        try {
            return step.call();
        } catch (IOException | RefusedJarException e) {
            throw new IllegalArgumentException("cannot load " + source + ": " + e.getMessage(), e);
        } catch (Error | Exception e) {
            throw new IllegalArgumentException("cannot load " + source + ": " + explain(e), e);
        }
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
            return "a library in it is newer than its module: compile the module with --release 25";
        }
        if (failure instanceof ClassNotFoundException) {
            return "the class " + failure.getMessage() + " is missing: put the module's libraries into its jar";
        }
        return cause != null ? explain(cause) : failure.toString().replaceAll("\\s+", " ");
    }
}
