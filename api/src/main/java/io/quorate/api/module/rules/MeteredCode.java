package io.quorate.api.module.rules;

import io.quorate.api.module.runtime.JavaProbe;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/** The classes of a jar that has passed the check, rewritten so that they charge for their work. Thread-safe. */
public final class MeteredCode {
    /** The attribute of the manifest by which a jar will ask for later rules. This release must not run such a jar by its own. */
    private static final String RULES_ATTRIBUTE = "Quorate-Module-Rules";

    private static final String RULES_VERSION = "1";

    private final JarClasses classes;
    private final List<String> modules;
    private final List<String> used;
    private final Rewriter rewriter;
    private final Map<String, Optional<byte[]>> rewritten = new TreeMap<>();

    private MeteredCode(JarClasses classes, List<String> modules, CallRules calls, Reach reach) {
        this.classes = classes;
        this.modules = List.copyOf(modules);
        this.used = List.copyOf(reach.classes());
        this.rewriter = new Rewriter(classes, calls, reach.methods());
    }

    /**
     * Checks and rewrites what some modules can reach. It runs none of their code.
     *
     * @throws RefusedJarException with a line for each place that breaks a rule
     */
    public static MeteredCode of(JarClasses classes, List<String> modules) {
        requireKnownRules(classes);
        if (!JavaProbe.passes()) {
            throw new RefusedJarException(
                    "this version of Java would count the work of modules differently from other nodes: use Java 25, or a newer Quorate");
        }
        for (String module : modules) {
            if (classes.own(module).isEmpty()) {
                throw new RefusedJarException("the module's class " + module + " is missing");
            }
        }
        CallRules calls = new CallRules(classes);
        Reach reach = new Reach(classes, modules);
        List<Refusal> refusals = JarCheck.refusals(classes, calls, reach, true);
        if (!refusals.isEmpty()) {
            throw new RefusedJarException(refusals);
        }
        MeteredCode code = new MeteredCode(classes, modules, calls, reach);
        code.used.forEach(code::classFile);
        return code;
    }

    /**
     * Lists the calls of an unmetered jar that may have other results on another version of Java. It follows no reflection.
     *
     * @throws RefusedJarException if a class is malformed
     */
    public static List<Refusal> dependingOnJava(JarClasses classes) {
        return JarCheck.refusals(classes, new CallRules(classes), new Reach(classes, classes.modules()), false).stream()
                .filter(Refusal::dependsOnVersion)
                .toList();
    }

    private static void requireKnownRules(JarClasses classes) {
        Optional<byte[]> manifest = classes.file(JarFile.MANIFEST_NAME);
        try {
            String version = manifest.isEmpty()
                    ? null
                    : new Manifest(new ByteArrayInputStream(manifest.get()))
                            .getMainAttributes()
                            .getValue(RULES_ATTRIBUTE);
            if (version != null && !version.equals(RULES_VERSION)) {
                throw new RefusedJarException("it needs version " + version
                        + " of the rules for modules: install a release of Quorate that has it");
            }
        } catch (IOException e) {
            throw new RefusedJarException("its manifest is malformed: " + e.getMessage(), e);
        }
    }

    /** The binary names of the modules' classes. */
    public List<String> modules() {
        return modules;
    }

    /** The classes that the modules use, but not those that Protobuf has generated, in the order in which they are initialized. */
    public List<String> used() {
        return used;
    }

    /** Whether Protobuf has generated a class of the jar, which is then neither checked nor rewritten. */
    public synchronized boolean isGenerated(String name) {
        return classes.isGenerated(name);
    }

    /** The file to load for a class; empty if the jar lacks it. */
    public synchronized Optional<byte[]> classFile(String name) {
        if (classes.isGenerated(name)) {
            return classes.bytes(name);
        }
        return rewritten.computeIfAbsent(
                name,
                _ -> classes.own(name).map(model -> {
                    try {
                        return rewriter.rewrite(model);
                    } catch (IllegalArgumentException e) {
                        throw new RefusedJarException(
                                "cannot meter the class " + name + ", so split its longest method: " + e.getMessage(),
                                e);
                    }
                }));
    }
}
