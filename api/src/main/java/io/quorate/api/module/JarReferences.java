package io.quorate.api.module;

import io.quorate.chain.module.ChainModule;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Follows the references between the classes of a jar, without running any of them. Stateless. */
final class JarReferences {
    private JarReferences() {}

    /**
     * Checks the classes that can be reached from the jar's modules. The others do not matter: a jar may also hold a
     * client program, or copies of all the libraries that it was compiled against.
     *
     * @throws WithdrawnClassError if one of them refers to a withdrawn class
     */
    static void check(Map<String, byte[]> entries) {
        Set<String> seen = new TreeSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(ChainModule.class.getName()));
        while (!pending.isEmpty()) {
            String name = pending.remove();
            if (SharedClasses.WITHDRAWN.contains(name)) {
                throw new WithdrawnClassError(name);
            }
            if (!seen.add(name)) {
                continue;
            }
            byte[] providers = entries.get("META-INF/services/" + name);
            if (providers != null) {
                new String(providers, StandardCharsets.UTF_8)
                        .lines()
                        .forEach(line -> pending.add(line.replaceAll("#.*", "").trim()));
            }
            byte[] classFile = entries.get(name.replace('.', '/') + ".class");
            if (classFile != null && !SharedClasses.isReserved(name)) {
                pending.addAll(of(classFile));
            }
        }
    }

    /** The binary names in the declarations and the code of a class. An inlined constant refers to no class. */
    static Set<String> of(byte[] classFile) {
        Set<String> names = new TreeSet<>();
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String internalName) {
                names.add(internalName.replace('/', '.'));
                return internalName;
            }
        };
        try {
            new ClassReader(classFile).accept(new ClassRemapper(new ClassWriter(0), collector), ClassReader.SKIP_DEBUG);
        } catch (RuntimeException malformed) {
            // The JVM judges such a class when the module uses it, with the same result in every release.
            return Set.of();
        }
        return names;
    }
}
