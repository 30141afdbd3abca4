package io.quorate.api.module;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads classes and resources from a jar in memory, so that a node runs the bytes that it hashed even if the file is
 * rebuilt. Besides the jar, its classes see only the JDK and the {@link SharedClasses}, so the libraries of the node
 * cannot change a module's results. See ledger.md, Modules in jars. Thread-safe.
 */
final class JarLoader extends ClassLoader {
    /** The class file version of Java 17. A newer class would run on some nodes and fail on others. */
    private static final int MAX_CLASS_VERSION = 61;

    private static final int CLASS_VERSION_OFFSET = 6;

    private final Map<String, byte[]> entries;
    private volatile @Nullable WithdrawnClassError fault;

    /** Creates a loader for the result of {@link #unpack}, which several loaders may share. */
    JarLoader(Map<String, byte[]> entries) {
        super(ClassLoader.getPlatformClassLoader());
        this.entries = entries;
        // The options -ea and -da of one node must not decide whether a call fails.
        clearAssertionStatus();
        setDefaultAssertionStatus(true);
    }

    /** Reads the files in a jar, by name. */
    static Map<String, byte[]> unpack(byte[] jar) throws IOException {
        Map<String, byte[]> entries = new HashMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                entries.put(entry.getName(), in.readAllBytes());
            }
        }
        if (entries.isEmpty()) {
            throw new IOException("it is not a jar");
        }
        return Collections.unmodifiableMap(entries);
    }

    /**
     * Runs code with this loader as the thread's context class loader, which is where {@code ServiceLoader} and many
     * libraries look for classes.
     *
     * @throws WithdrawnClassError in place of any other outcome, as {@link #rethrowFault}
     */
    <T> T call(Supplier<T> code) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(this);
        try {
            return code.get();
        } finally {
            thread.setContextClassLoader(previous);
            rethrowFault();
        }
    }

    /**
     * Throws if this loader was ever asked for a withdrawn class. The module may have caught the error and remembered
     * that in a field, so no later outcome of its classes can be trusted either.
     */
    void rethrowFault() {
        WithdrawnClassError recorded = fault;
        if (recorded != null) {
            throw recorded;
        }
    }

    /** As {@link #call}, for code without a result. */
    void run(Runnable code) {
        call(() -> {
            code.run();
            return true;
        });
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (SharedClasses.isReserved(name)) {
            // A copy in the jar is ignored: the node and the module exchange objects of these classes.
            try {
                return SharedClasses.load(name);
            } catch (WithdrawnClassError e) {
                fault = e;
                throw e;
            }
        }
        byte[] bytes = entries.get(name.replace('.', '/') + ".class");
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        if (bytes.length >= CLASS_VERSION_OFFSET + Character.BYTES
                && ByteBuffer.wrap(bytes).getChar(CLASS_VERSION_OFFSET) > MAX_CLASS_VERSION) {
            throw new UnsupportedClassVersionError(name + " was compiled for a newer version than Java 17");
        }
        return defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        return Collections.enumeration(Stream.ofNullable(findResource(name)).toList());
    }

    @Override
    protected @Nullable URL findResource(String name) {
        byte[] bytes = entries.get(name);
        try {
            return bytes == null ? null : URL.of(URI.create("module:/"), serving(name, bytes));
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URLStreamHandler serving(String name, byte[] bytes) {
        return new URLStreamHandler() {
            // Modules can see the path, which a URI would have escaped.
            @Override
            protected void parseURL(URL resource, String text, int start, int limit) {
                setURL(resource, "module", "", -1, "", null, "/" + name, null, null);
            }

            @Override
            protected URLConnection openConnection(URL resource) {
                return new URLConnection(resource) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(bytes);
                    }
                };
            }
        };
    }
}
