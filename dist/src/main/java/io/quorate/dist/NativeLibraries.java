package io.quorate.dist;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Unpacks the native libraries for Linux on this processor, which each process would otherwise unpack for itself. The script {@code
 * class-archive} runs this once for an installation (install.md, The class archive).
 */
public final class NativeLibraries {
    /** The names that the libraries have for a processor. */
    private record Names(String netty, String rocks) {}

    private static final Map<String, Names> PROCESSORS = Map.of(
            "amd64", new Names("x86_64", "linux64"),
            "aarch64", new Names("aarch_64", "linux-aarch64"));

    private NativeLibraries() {}

    /**
     * Unpacks the libraries into the directory that is the only argument. The exit status is 1 if they cannot be loaded from there, as
     * on another system, with another C library than glibc, or on a file system that is mounted noexec.
     */
    @SuppressWarnings("restricted") // class-archive enables native access
    public static void main(String[] arguments) throws IOException {
        Names names = PROCESSORS.get(System.getProperty("os.arch"));
        if (names == null || !System.getProperty("os.name").equals("Linux")) {
            System.exit(1);
            return;
        }
        Path directory = Files.createDirectories(Path.of(arguments[0]).toAbsolutePath());
        unpack("META-INF/native/libnetty_transport_native_epoll_" + names.netty() + ".so", "", directory);
        unpack("META-INF/native/libnetty_tcnative_linux_" + names.netty() + ".so", "", directory);
        // Corretto has a jar for each processor, with the same file name in all.
        unpack(
                "com/amazon/corretto/crypto/provider/libamazonCorrettoCryptoProvider.so",
                "-linux-" + names.netty() + ".jar!",
                directory);
        try {
            System.load(unpack("librocksdbjni-" + names.rocks() + ".so", "", directory)
                    .toString());
        } catch (UnsatisfiedLinkError e) {
            System.exit(1);
        }
    }

    private static Path unpack(String resource, String jarEnding, Path directory) throws IOException {
        List<URL> copies =
                Collections.list(NativeLibraries.class.getClassLoader().getResources(resource));
        URL chosen = copies.stream()
                .filter(copy -> copy.toString().contains(jarEnding))
                .findFirst()
                .orElseThrow(() -> new IOException("no jar of the installation contains " + resource));
        Path file = directory.resolve(resource.substring(resource.lastIndexOf('/') + 1));
        try (InputStream in = chosen.openStream()) {
            Files.copy(in, file);
        }
        return file;
    }
}
