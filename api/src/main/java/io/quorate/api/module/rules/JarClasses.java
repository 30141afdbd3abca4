package io.quorate.api.module.rules;

import com.google.protobuf.AbstractParser;
import com.google.protobuf.GeneratedFile;
import com.google.protobuf.Internal;
import com.google.protobuf.MessageLiteOrBuilder;
import io.quorate.chain.module.ChainModule;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one reader of a jar's class files. It finds a class where the jar's loader does: in the JDK, among the shared classes, and then in
 * the jar. Names are binary names. Not thread-safe.
 */
public final class JarClasses {
    /** The version of the class files of Java 17. A jar is metered if one of its modules is newer. */
    public static final int UNMETERED_VERSION = ClassFile.JAVA_17_VERSION;

    private static final int VERSION_OFFSET = 6;

    private static final List<String> GENERATED_BASES = Stream.of(
                    MessageLiteOrBuilder.class, GeneratedFile.class, AbstractParser.class, Internal.EnumLite.class)
            .map(Class::getName)
            .toList();

    private final Function<String, Optional<byte[]>> files;
    private final Map<String, Optional<ClassModel>> models = new TreeMap<>();
    private final Map<String, List<String>> hierarchies = new TreeMap<>();

    /** @param files gives the content of a file by its name in the jar */
    public JarClasses(Function<String, Optional<byte[]>> files) {
        this.files = files;
    }

    /** The major version of a class file; 0 if it is too short for one. */
    public static int version(byte[] classFile) {
        return classFile.length < VERSION_OFFSET + Character.BYTES
                ? 0
                : ByteBuffer.wrap(classFile).getChar(VERSION_OFFSET);
    }

    /** The classes that the jar names as its modules. */
    public List<String> modules() {
        return providers(ChainModule.class.getName());
    }

    /** Whether the rules for metered jars apply. No release before 0.8.0 could load such a jar. */
    public boolean isMetered() {
        return modules().stream()
                .flatMap(name -> bytes(name).stream())
                .anyMatch(file -> version(file) > UNMETERED_VERSION);
    }

    List<String> providers(String service) {
        return file("META-INF/services/" + service).stream()
                .flatMap(file -> new String(file, StandardCharsets.UTF_8).lines())
                .map(line -> line.replaceAll("#.*", "").trim())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    Optional<byte[]> file(String name) {
        return files.apply(name);
    }

    /** The file of a class that is taken from the jar. */
    Optional<byte[]> bytes(String name) {
        return SharedClasses.isReserved(name) || ofJdk(name).isPresent()
                ? Optional.empty()
                : file(name.replace('.', '/') + ".class");
    }

    /**
     * A class that is taken from the jar, with its method references {@linkplain MethodReferences expanded}.
     *
     * @throws RefusedJarException if it is malformed, or newer than Java 25
     */
    Optional<ClassModel> model(String name) {
        return models.computeIfAbsent(name, _ -> bytes(name).map(file -> parse(name, file)));
    }

    private static ClassModel parse(String name, byte[] file) {
        if (version(file) > ClassFile.JAVA_25_VERSION) {
            throw new RefusedJarException(name + " was built for a newer Java: compile it with --release 25");
        }
        try {
            ClassModel model = ClassFile.of().parse(file);
            if (model.minorVersion() == ClassFile.PREVIEW_MINOR_VERSION) {
                throw new RefusedJarException("it uses preview features of Java: compile it without --enable-preview");
            }
            return MethodReferences.expand(model);
        } catch (RuntimeException e) {
            throw new RefusedJarException("cannot read the class " + name + ": " + e.getMessage(), e);
        }
    }

    /** A class of the jar that is checked and metered, which is any but those that Protobuf has generated. */
    Optional<ClassModel> own(String name) {
        return model(name).filter(_ -> !isGenerated(name));
    }

    /** Whether a class is a message, a builder or an enum of Protobuf, or is nested in one. Its caches must not show in the work. */
    boolean isGenerated(String name) {
        return Stream.concat(
                        Stream.of(name),
                        model(name).flatMap(model -> model.findAttribute(Attributes.nestHost())).stream()
                                .map(host -> nameOf(host.nestHost())))
                .anyMatch(type -> hierarchy(type).stream().anyMatch(GENERATED_BASES::contains) || isOfProtoFile(type));
    }

    /** Older versions of protoc give the class of a file no superclass. */
    private boolean isOfProtoFile(String name) {
        return model(name).stream()
                .flatMap(model -> model.methods().stream())
                .anyMatch(method -> method.methodName().equalsString("registerAllExtensions")
                        && method.methodType().equalsString("(Lcom/google/protobuf/ExtensionRegistryLite;)V"));
    }

    /** A class of the JDK, of Protobuf or of Quorate that jars see. */
    static Optional<Class<?>> library(String name) {
        if (!SharedClasses.isReserved(name)) {
            return ofJdk(name);
        }
        try {
            return Optional.of(SharedClasses.load(name));
        } catch (ClassNotFoundException | WithdrawnClassError _) {
            return Optional.empty();
        }
    }

    private static Optional<Class<?>> ofJdk(String name) {
        try {
            return Optional.of(Class.forName(name, false, ClassLoader.getPlatformClassLoader()));
        } catch (ClassNotFoundException | LinkageError _) {
            return Optional.empty();
        }
    }

    boolean exists(String name) {
        return model(name).isPresent() || library(name).isPresent();
    }

    /** A class and all its supertypes: first the chain of classes, and then the interfaces, the nearest first. */
    List<String> hierarchy(String name) {
        List<String> known = hierarchies.get(name);
        if (known != null) {
            return known;
        }
        List<String> all = new ArrayList<>(List.of(name));
        for (Optional<String> next = superclass(name);
                next.isPresent() && !all.contains(next.get());
                next = superclass(next.get())) {
            all.add(next.get());
        }
        for (int at = 0; at < all.size(); at++) {
            interfaces(all.get(at)).stream().filter(each -> !all.contains(each)).forEach(all::add);
        }
        if (!all.contains(Object.class.getName())) {
            all.add(Object.class.getName());
        }
        hierarchies.put(name, List.copyOf(all));
        return all;
    }

    private Optional<String> superclass(String name) {
        return model(name).isPresent()
                ? model(name).flatMap(ClassModel::superclass).map(JarClasses::nameOf)
                : library(name).map(Class::getSuperclass).map(Class::getName);
    }

    private List<String> interfaces(String name) {
        return model(name)
                .map(model -> model.interfaces().stream().map(JarClasses::nameOf))
                .or(() -> library(name)
                        .map(type -> Stream.of(type.getInterfaces()).map(Class::getName)))
                .map(Stream::toList)
                .orElse(List.of());
    }

    boolean isSubtype(String name, Class<?> supertype) {
        return hierarchy(name).contains(supertype.getName());
    }

    /** The method that a class of the module's own declares. */
    Optional<MethodModel> method(ClassMember member) {
        return own(member.owner()).stream()
                .flatMap(model -> model.methods().stream())
                .filter(method -> member.is(
                        method.methodName().stringValue(), method.methodType().stringValue()))
                .findFirst();
    }

    /** The member as one of the module's own classes declares it; empty if it belongs to a library. */
    Optional<ClassMember> declared(ClassMember member) {
        return (member.isConstructor() ? List.of(member.owner()) : hierarchy(member.owner()))
                .stream().map(member::in).filter(this::declares).findFirst();
    }

    private boolean declares(ClassMember member) {
        return member.isMethod()
                ? method(member).isPresent()
                : own(member.owner()).stream()
                        .flatMap(model -> model.fields().stream())
                        .anyMatch(field -> field.fieldName().equalsString(member.name()));
    }

    boolean isEnumConstant(ClassMember field) {
        return isSubtype(field.owner(), Enum.class)
                && field.descriptor().equals(ClassDesc.of(field.owner()).descriptorString());
    }

    /** For computing the frames of rewritten code. A missing class does no harm, since the code that would use it is refused. */
    ClassHierarchyResolver resolver() {
        return type -> {
            String name = ClassMember.nameOf(type);
            boolean isInterface = model(name)
                    .map(model -> model.flags().has(AccessFlag.INTERFACE))
                    .orElseGet(() -> library(name).filter(Class::isInterface).isPresent());
            return isInterface
                    ? ClassHierarchyResolver.ClassHierarchyInfo.ofInterface()
                    : ClassHierarchyResolver.ClassHierarchyInfo.ofClass(
                            name.equals(Object.class.getName())
                                    ? null
                                    : ClassDesc.of(superclass(name).orElse(Object.class.getName())));
        };
    }

    static String nameOf(ClassEntry entry) {
        return ClassMember.nameOf(entry.asSymbol());
    }
}
