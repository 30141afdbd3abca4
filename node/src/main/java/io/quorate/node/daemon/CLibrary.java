package io.quorate.node.daemon;

import com.sun.jna.Function;
import com.sun.jna.NativeLibrary;
import java.nio.file.Path;

/** Finds functions of the C library. */
final class CLibrary {
    private CLibrary() {}

    /**
     * The function of this name.
     *
     * @throws LinkageError if there is none, or JNA's native code does not load
     */
    static Function function(String name) {
        // JNA unpacks its native code below the home directory, which is "?" for a user who has none.
        if (!Path.of(System.getProperty("user.home")).isAbsolute()) {
            System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        }
        return NativeLibrary.getProcess().getFunction(name);
    }
}
