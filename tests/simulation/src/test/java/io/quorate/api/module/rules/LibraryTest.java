package io.quorate.api.module.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import com.google.protobuf.ListValue;
import com.google.protobuf.NullValue;
import com.google.protobuf.StringValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.quorate.api.module.runtime.Meter;
import io.quorate.chain.Chain;
import io.quorate.chain.work.WorkMeter;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LibraryTest {
    private static final String CALLER = "Caller";

    /** Stand for the classes that the list names by a supertype or a pattern. */
    private static final List<Class<?>> EXAMPLES = List.of(
            Any.Builder.class,
            StringValue.class,
            Struct.class,
            Struct.Builder.class,
            Value.class,
            Value.Builder.class,
            ListValue.Builder.class,
            FieldMask.Builder.class,
            NullValue.class,
            BinaryOperator.class,
            Function.class,
            Predicate.class,
            java.util.function.Consumer.class,
            java.util.function.Supplier.class);

    private final JarClasses library = new JarClasses(_ -> Optional.empty());

    @Test
    void theListIsThatOfVersion1() throws NoSuchAlgorithmException {
        String words = SharedClasses.text("library-1.txt")
                .replaceAll("(?m)^#.*", "")
                .strip()
                .replaceAll("\\s+", " ");

        assertThat(sha256(words))
                .as(
                        "library-1.txt is a rule of the chain: a change needs a new version of the rules, with its own list")
                .isEqualTo("ad36d2144aca210d7a910dbc9c57694a90cc1f01105107312f1918cd66972f22");
    }

    private static String sha256(String text) throws NoSuchAlgorithmException {
        return HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void eachPricedNameMatchesAMember() {
        Map<String, List<String>> signatures = new TreeMap<>();
        for (Class<?> type : types()) {
            List<String> own = Stream.concat(
                            executables(type).map(each -> member(type, each).signature()),
                            Stream.of(type.getFields()).map(Field::getName))
                    .toList();
            library.hierarchy(type.getName())
                    .forEach(each -> signatures
                            .computeIfAbsent(each, _ -> new ArrayList<>())
                            .addAll(own));
        }
        List<String> unmatched = new ArrayList<>();
        for (Library.Line line : Library.LINES) {
            ClassMember any = new ClassMember("any", "any", "()V");
            if (line.classes().contains("shared")
                    || line.rule().apply(any).orElse(null) instanceof LibraryRule.Refused) {
                continue;
            }
            for (String name : line.members()) {
                Library.Line alone = new Library.Line(line.classes(), List.of(name), line.rule());
                if (signatures.entrySet().stream()
                        .filter(type -> alone.covers(type.getKey()))
                        .noneMatch(
                                type -> type.getValue().stream().anyMatch(each -> alone.fits(type.getKey(), each)))) {
                    unmatched.add(line.classes().getFirst() + " " + name);
                }
            }
        }

        assertThat(unmatched).isEmpty();
    }

    /** A call may well throw, since its arguments are arbitrary. But the charges and the stand-ins must fit their types. */
    @Test
    void aCallOfEachAllowedMemberIsRewrittenAndRuns() throws ReflectiveOperationException {
        List<String> broken = new ArrayList<>();
        for (Class<?> type : types()) {
            for (Method call : callerOf(type).getDeclaredMethods()) {
                Throwable thrown = Meter.run(new WorkMeter(Chain.MAX_TRANSACTION_WORK), () -> thrownBy(call));
                if (thrown instanceof LinkageError
                        || thrown instanceof WorkMeter.ExhaustedException
                        || ((thrown instanceof ClassCastException || thrown instanceof ArrayIndexOutOfBoundsException)
                                && isOfMetering(thrown))) {
                    broken.add(type.getName() + " " + call + ": " + thrown);
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void aMessageOfAModuleMayBeNamedLikeADescriptor() {
        ClassMember setter = new ClassMember(Struct.Builder.class.getName(), "setAsset", "(Lshop/AssetDescriptor;)V");

        assertThat(rule(setter)).isInstanceOf(LibraryRule.Priced.class);
    }

    private static boolean isOfMetering(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .limit(1)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> name.equals(CALLER) || name.startsWith(Meter.class.getPackageName()));
    }

    private List<Class<?>> types() {
        Stream<Class<?>> named = Stream.concat(
                        Library.LINES.stream().flatMap(line -> line.classes().stream()),
                        SharedClasses.SHARED.stream().filter(name -> !name.contains(".proto.")))
                .flatMap(name -> JarClasses.library(name).stream());
        return Stream.concat(named, EXAMPLES.stream()).distinct().toList();
    }

    private static Stream<Executable> executables(Class<?> type) {
        return Stream.concat(Stream.of(type.getMethods()), Stream.of(type.getDeclaredConstructors()));
    }

    private static ClassMember member(Class<?> type, Executable executable) {
        Class<?> result = executable instanceof Method method ? method.getReturnType() : void.class;
        return new ClassMember(
                type.getName(),
                executable instanceof Method ? executable.getName() : ConstantDescs.INIT_NAME,
                MethodType.methodType(result, executable.getParameterTypes()).descriptorString());
    }

    private LibraryRule rule(ClassMember member) {
        return new CallRules(library).listed(member);
    }

    /** A metered class with a static method for each allowed member of a type. */
    private Class<?> callerOf(Class<?> type) {
        List<Executable> allowed = executables(type)
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                // No compiler calls the bridges that return a class which is not public.
                .filter(each -> each instanceof Method method
                        ? Modifier.isPublic(method.getReturnType().getModifiers())
                        : !Modifier.isAbstract(type.getModifiers()))
                .filter(each -> rule(member(type, each)) instanceof LibraryRule.Priced)
                .toList();
        byte[] plain = ClassFile.of().build(ClassDesc.of(CALLER), caller -> {
            for (int at = 0; at < allowed.size(); at++) {
                Executable target = allowed.get(at);
                ClassMember member = member(type, target);
                MethodTypeDesc own = MethodTypeDesc.ofDescriptor(member.descriptor());
                MethodTypeDesc signature = member.isConstructor() || Modifier.isStatic(target.getModifiers())
                        ? own
                        : own.insertParameterTypes(0, Library.describe(type));
                caller.withMethodBody(
                        member.name().replaceAll("[<>]", "") + at,
                        signature,
                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                        code -> call(code, type, target, signature));
            }
        });
        JarClasses classes = new JarClasses(name -> Optional.of(plain).filter(_ -> name.equals(CALLER + ".class")));
        var model = classes.own(CALLER).orElseThrow();
        Set<ClassMember> methods = new TreeSet<>();
        model.methods().forEach(method -> methods.add(Reach.member(model, method)));
        byte[] metered = new Rewriter(classes, new CallRules(classes), methods).rewrite(model);
        return new ClassLoader(getClass().getClassLoader()) {
            Class<?> define() {
                return defineClass(CALLER, metered, 0, metered.length);
            }
        }.define();
    }

    private static void call(CodeBuilder code, Class<?> type, Executable target, MethodTypeDesc signature) {
        ClassMember member = member(type, target);
        Opcode opcode = type.isInterface() ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL;
        if (member.isConstructor()) {
            code.new_(Library.describe(type));
            opcode = Opcode.INVOKESPECIAL;
        } else if (Modifier.isStatic(target.getModifiers())) {
            opcode = Opcode.INVOKESTATIC;
        }
        for (int at = 0; at < signature.parameterCount(); at++) {
            code.loadLocal(TypeKind.from(signature.parameterType(at)), code.parameterSlot(at));
        }
        code.invoke(
                        opcode,
                        Library.describe(type),
                        member.name(),
                        MethodTypeDesc.ofDescriptor(member.descriptor()),
                        type.isInterface())
                .return_(TypeKind.from(signature.returnType()));
    }

    private static Throwable thrownBy(Method call) {
        try {
            call.invoke(
                    null,
                    Stream.of(call.getParameterTypes()).map(LibraryTest::sample).toArray());
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /** A small value of a type, or null. */
    private static Object sample(Class<?> type) {
        if (type.isArray()) {
            Object array = Array.newInstance(type.componentType(), 1);
            Array.set(array, 0, sample(type.componentType()));
            return array;
        }
        List<String> one = List.of("1");
        return Stream.of(
                        "1",
                        1,
                        1L,
                        (short) 1,
                        (byte) 1,
                        '1',
                        1f,
                        1d,
                        true,
                        new StringBuilder("11"),
                        new ArrayList<>(one),
                        new ArrayDeque<>(one),
                        new LinkedHashSet<>(one),
                        new TreeSet<>(one),
                        new LinkedHashMap<>(Map.of("1", "1")),
                        new TreeMap<>(Map.of("1", "1")),
                        Map.entry("1", "1"),
                        Optional.of("1"),
                        one.stream(),
                        IntStream.of(1),
                        LongStream.of(1),
                        Comparator.naturalOrder(),
                        UnaryOperator.identity(),
                        BigInteger.TEN,
                        BigDecimal.TEN,
                        MathContext.DECIMAL64,
                        RoundingMode.UP,
                        StandardCharsets.UTF_8,
                        ByteBuffer.allocate(16),
                        Pattern.compile("1"),
                        Instant.EPOCH,
                        LocalDate.EPOCH,
                        Duration.ZERO,
                        ByteString.copyFromUtf8("1"),
                        StringValue.of("1"),
                        Struct.getDefaultInstance(),
                        Value.getDefaultInstance(),
                        Struct.newBuilder(),
                        Value.newBuilder(),
                        ListValue.newBuilder(),
                        FieldMask.newBuilder())
                .filter(MethodType.methodType(type).wrap().returnType()::isInstance)
                .findFirst()
                .orElse(null);
    }
}
