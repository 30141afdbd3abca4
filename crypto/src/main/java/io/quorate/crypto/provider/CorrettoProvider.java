package io.quorate.crypto.provider;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.security.Provider;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Loads the Amazon Corretto Crypto Provider, native code (AWS-LC) that is not available on every platform. It is never
 * installed in {@link java.security.Security}, so the rest of the process keeps its providers. Thread-safe.
 */
public final class CorrettoProvider {
    private static final String CLASS = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
    private static final String OWN_KEYS = "com.amazon.corretto.crypto.provider.registerEdKeyFactory";

    private static volatile boolean disabled;

    /** Loads the library on first use. */
    private static final class Library {
        static final Optional<Provider> LOADED = load();
    }

    private CorrettoProvider() {}

    /** The provider, if its native library loads on this machine. */
    public static Optional<Provider> get() {
        return disabled ? Optional.empty() : Library.LOADED;
    }

    /** Lets a short process do without the provider. Call it before the first hash or signature. No result changes. */
    public static void disable() {
        disabled = true;
    }

    /** Undoes {@link #disable}, for a process that finds much work. Call it before the first hash or signature. */
    public static void enable() {
        disabled = false;
    }

    private static Optional<Provider> load() {
        try {
            return Optional.of(create(Class.forName(CLASS, true, loader()).asSubclass(Provider.class)));
        } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
            // Not available on this platform: callers use the slower Java implementation.
            return Optional.empty();
        }
    }

    /**
     * The provider converts a foreign key of Ed25519 for each signature, which takes nearly half as long as the check. It makes keys
     * of its own only if a system property is set while it is created. Its other instances in this process keep their behaviour.
     */
    private static Provider create(Class<? extends Provider> type) throws ReflectiveOperationException {
        Object before = System.setProperty(OWN_KEYS, "true");
        try {
            return type.getDeclaredConstructor().newInstance();
        } finally {
            System.getProperties().compute(OWN_KEYS, (name, set) -> before);
        }
    }

    /**
     * The provider has a jar for each processor, with the same file names in all, so the first on the class path hides
     * the others. If this machine's jar is a hidden one, it gets a class loader of its own.
     */
    private static ClassLoader loader() throws IOException {
        ClassLoader shared = CorrettoProvider.class.getClassLoader();
        String file = CLASS.replace('.', '/') + ".class";
        String processor = "aarch64".equals(System.getProperty("os.arch")) ? "aarch_64" : "x86_64";
        List<URL> copies = Collections.list(shared.getResources(file));
        for (int i = 0; i < copies.size(); i++) {
            String jar = copies.get(i).toString().replace(file, "");
            if (jar.endsWith("-linux-" + processor + ".jar!/")) {
                URL[] own = {URI.create(jar).toURL()};
                return i == 0 ? shared : new URLClassLoader(own, ClassLoader.getPlatformClassLoader());
            }
        }
        return shared;
    }
}
