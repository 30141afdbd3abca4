package io.quorate.crypto.provider;

import java.security.Provider;
import java.util.Optional;

/**
 * Loads the Amazon Corretto Crypto Provider, native code (AWS-LC) that is not available on every platform. It is never
 * installed in {@link java.security.Security}, so the rest of the process keeps its providers. Thread-safe.
 */
public final class CorrettoProvider {
    private static final String CLASS = "com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider";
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

    private static Optional<Provider> load() {
        try {
            return Optional.of(Class.forName(CLASS)
                    .asSubclass(Provider.class)
                    .getDeclaredConstructor()
                    .newInstance());
        } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
            // Not available on this platform: callers use the slower Java implementation.
            return Optional.empty();
        }
    }
}
