package io.quorate.api.module.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The classes that a node shares with the modules in jars. They are part of the rules of execution, so they are listed
 * by their binary names: moving, renaming or adding a class does not change the lists. See ledger.md, Modules in jars.
 */
public final class SharedClasses {
    /** The classes of Quorate that jars see. */
    public static final Set<String> SHARED = read("shared-classes.txt");

    /** The other classes of Quorate that jars saw in 0.3.0. They need not exist any more. */
    public static final Set<String> WITHDRAWN = read("withdrawn-classes.txt");

    private static final String PROTOBUF = "com.google.protobuf";

    /** Subpackages are not included. */
    private static final List<String> RESERVED_PACKAGES = List.of(
            PROTOBUF,
            "io.quorate.chain.module",
            "io.quorate.chain.proto",
            "io.quorate.modules.approvals",
            "io.quorate.modules.ballots",
            "io.quorate.modules.decisions",
            "io.quorate.modules.proto",
            "io.quorate.modules.quorum",
            "io.quorate.modules.statements",
            "io.quorate.modules.values");

    private SharedClasses() {}

    /** Whether a class of this name is never taken from a jar. That includes all shared and withdrawn classes. */
    public static boolean isReserved(String name) {
        int nested = name.indexOf('$');
        return RESERVED_PACKAGES.contains(packageOf(name))
                || SHARED.contains(nested < 0 ? name : name.substring(0, nested));
    }

    /**
     * Finds the node's class for a reserved name, without initializing it.
     *
     * @throws ClassNotFoundException if no release shares a class of this name
     * @throws WithdrawnClassError if 0.3.0 shares it, and this node does not
     */
    public static Class<?> load(String name) throws ClassNotFoundException {
        if (WITHDRAWN.contains(name)) {
            throw new WithdrawnClassError(name);
        }
        if (!SHARED.contains(name) && !packageOf(name).equals(PROTOBUF)) {
            throw new ClassNotFoundException(name);
        }
        try {
            return Class.forName(name, false, SharedClasses.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            if (SHARED.contains(name)) {
                // This build lacks a class that other nodes have.
                throw new WithdrawnClassError(name);
            }
            throw e;
        }
    }

    private static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /** Reads one of the lists of this package. */
    static String text(String resource) {
        try (InputStream in = Objects.requireNonNull(SharedClasses.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> read(String resource) {
        Set<String> names = new TreeSet<>();
        String outer = "";
        for (String word : text(resource).replaceAll("#.*", "").strip().split("\\s+", -1)) {
            if (word.startsWith("$")) {
                names.add(outer + word);
            } else {
                outer = word;
                names.add(word);
            }
        }
        return Collections.unmodifiableSet(names);
    }
}
