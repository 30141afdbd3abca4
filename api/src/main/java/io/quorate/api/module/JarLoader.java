package io.quorate.api.module;

import io.quorate.api.module.rules.JarClasses;
import io.quorate.api.module.rules.SharedClasses;
import io.quorate.api.module.rules.WithdrawnClassError;
import io.quorate.chain.module.ChainModule;
import io.quorate.chain.work.WorkMeter;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads the classes and resources of an unmetered jar as they are. Chains that began before 0.8.0 may have such jars. Thread-safe. */
final class JarLoader extends ModuleLoader {
    private final Map<String, byte[]> entries;
    private volatile @Nullable WithdrawnClassError fault;

    /** Creates a loader for the files of a jar, which several loaders may share. */
    JarLoader(Map<String, byte[]> entries) {
        this.entries = entries;
    }

    @Override
    List<ChainModule<?, ?, ?, ?>> modules() {
        List<ChainModule<?, ?, ?, ?>> modules = new ArrayList<>();
        run(() -> {
            for (ChainModule<?, ?, ?, ?> module : ServiceLoader.load(ChainModule.class, this)) {
                modules.add(IsolatedModule.of(module, this));
            }
        });
        return modules;
    }

    @Override
    public <T> T metered(WorkMeter meter, Supplier<T> code) {
        return code.get();
    }

    /**
     * Runs code with this loader as the thread's context class loader, which is where {@code ServiceLoader} and many
     * libraries look for classes.
     *
     * @throws WithdrawnClassError in place of any other outcome, as {@link #rethrowFault}
     */
    @Override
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
    @Override
    public void rethrowFault() {
        WithdrawnClassError recorded = fault;
        if (recorded != null) {
            throw recorded;
        }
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
        // This failure is a result that blocks may have recorded.
        if (JarClasses.version(bytes) > JarClasses.UNMETERED_VERSION) {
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
