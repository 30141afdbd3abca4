package io.quorate.api.module.rules;

import io.quorate.chain.module.ChainModule;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Follows the references between the classes of an unmetered jar, without running any of them. Stateless. */
public final class JarReferences {
    /** Copies only what a class needs to run, so that the copy's constant pool has no leftovers. */
    private static final ClassFile COPIER = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES);

    private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;<.:]+)[;<]");

    private JarReferences() {}

    /**
     * Checks the classes that can be reached from the jar's modules. The others do not matter: a jar may also hold a
     * client program, or copies of all the libraries that it was compiled against.
     *
     * @throws WithdrawnClassError if one of them refers to a withdrawn class
     */
    public static void check(JarClasses classes) {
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
            pending.addAll(classes.providers(name));
            classes.bytes(name).map(JarReferences::of).ifPresent(pending::addAll);
        }
    }

    /** The binary names in the declarations and the code of a class. An inlined constant refers to no class. */
    public static Set<String> of(byte[] classFile) {
        ClassModel copy;
        try {
            copy = COPIER.parse(COPIER.transformClass(
                    COPIER.parse(classFile), ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
        } catch (RuntimeException malformed) {
            // The JVM judges such a class when the module uses it, with the same result in every release.
            return Set.of();
        }
        Set<String> names = new TreeSet<>();
        Set<String> descriptors = new TreeSet<>();
        List<String> literals = new ArrayList<>();
        for (PoolEntry entry : copy.constantPool()) {
            switch (entry) {
                case ClassEntry type
                when !type.asInternalName().startsWith("[") ->
                    names.add(type.asInternalName().replace('/', '.'));
                case StringEntry literal -> literals.add(literal.stringValue());
                case Utf8Entry text -> descriptors.add(text.stringValue());
                default -> {}
            }
        }
        literals.forEach(descriptors::remove);
        descriptors.stream()
                .flatMap(text -> CLASS_IN_DESCRIPTOR.matcher(text).results())
                .forEach(found -> names.add(found.group(1).replace('/', '.')));
        return names;
    }
}
