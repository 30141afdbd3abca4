package io.quorate.api.module.rules;

import static io.quorate.system.fuzz.Oracles.require;

import io.quorate.api.module.runtime.Meter;
import io.quorate.system.fuzz.FuzzTarget;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The check and the rewriting of a metered jar, whose module's class is the input. None of its code runs. */
public final class ModuleClassesTarget implements FuzzTarget {
    private static final String MODULE = "metered.MeteredModule";
    private static final String FILE = "metered/MeteredModule.class";
    private static final ClassHierarchyResolver RUNTIME =
            ClassHierarchyResolver.ofClassLoading(Meter.class.getClassLoader());

    private final Map<String, byte[]> jar = new TreeMap<>();

    public ModuleClassesTarget() throws IOException {
        try (ZipInputStream in = new ZipInputStream(
                Files.newInputStream(Path.of("src/test/compatibility/corpus/0.8.0-metered/metered.jar")))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                jar.put(entry.getName(), in.readAllBytes());
            }
        }
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(jar.get(FILE));
    }

    @Override
    public boolean accepts(byte[] input) {
        JarClasses classes = new JarClasses(name -> Optional.ofNullable(name.equals(FILE) ? input : jar.get(name)));
        MeteredCode code;
        try {
            code = MeteredCode.of(classes, List.of(MODULE));
        } catch (RuntimeException e) {
            // A node refuses the jar after any exception, since the JDK's parser finds damage only when a part is read.
            return false;
        }
        // A jar cannot see the classes that the rewriting adds calls to, so its resolver does not know them.
        ClassHierarchyResolver hierarchy =
                type -> (type.packageName().equals(Meter.class.getPackageName()) ? RUNTIME : classes.resolver())
                        .getClassInfo(type);
        ClassFile verifier = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        require(
                !verifier.verify(input).isEmpty()
                        || verifier.verify(code.classFile(MODULE).orElseThrow()).isEmpty(),
                "a valid class is valid after the rewriting");
        return true;
    }
}
