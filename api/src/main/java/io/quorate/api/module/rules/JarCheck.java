package io.quorate.api.module.rules;

import io.quorate.api.module.runtime.Regex;
import io.quorate.api.module.runtime.Regexes;
import io.quorate.chain.module.ChainModule;
import java.io.Serializable;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DynamicConstantDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Finds where the code that a jar's modules can reach breaks the rules (metering.md, The check). One instance checks one jar. */
final class JarCheck {
    /** A library calls the methods of these types as often as its specification says, or as {@code JavaProbe} has seen. */
    private static final List<String> EXTENSIBLE = Stream.of(
                    Object.class,
                    Record.class,
                    Enum.class,
                    ChainModule.class,
                    Comparable.class,
                    Comparator.class,
                    Iterable.class,
                    Iterator.class,
                    AutoCloseable.class,
                    Runnable.class,
                    Serializable.class)
            .map(Class::getName)
            .toList();

    /** What has changed in the JDK's regular expressions, or changes with Unicode. */
    private static final Pattern UNICODE_IN_REGEX = Pattern.compile("\\\\[bBpPXN]|\\(\\?[a-zA-Z]*[uU]");

    private static final String NO_THREADS = "a module has no threads: remove it";

    private final JarClasses classes;
    private final CallRules calls;
    private final boolean isMetered;
    private final List<Refusal> refusals = new ArrayList<>();

    private String place = "";

    private JarCheck(JarClasses classes, CallRules calls, boolean isMetered) {
        this.classes = classes;
        this.calls = calls;
        this.isMetered = isMetered;
    }

    /** @param isMetered false if the jar runs without the stand-ins, so that its regular expressions are the JDK's */
    static List<Refusal> refusals(JarClasses classes, CallRules calls, Reach reach, boolean isMetered) {
        JarCheck check = new JarCheck(classes, calls, isMetered);
        reach.classes().forEach(check::supertypes);
        reach.methods().forEach(check::method);
        return check.refusals;
    }

    private void supertypes(String name) {
        place = name;
        ClassModel model = classes.own(name).orElseThrow();
        Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .map(JarClasses::nameOf)
                .forEach(type -> {
                    boolean isExtensible = classes.own(type).isPresent()
                            || EXTENSIBLE.contains(type)
                            || type.startsWith("java.util.function.")
                            || classes.isSubtype(type, Throwable.class);
                    if (exists(type) && !isExtensible) {
                        refuse(
                                "extends or implements " + type,
                                "the work of a library's calls to it is not fixed: keep such an object in a field");
                    }
                });
    }

    private void method(ClassMember member) {
        ClassModel type = classes.own(member.owner()).orElseThrow();
        MethodModel method = classes.method(member).orElseThrow();
        List<CodeElement> code = method.code().map(each -> each.elementList()).orElse(List.of());
        int firstLine = code.stream()
                .filter(LineNumber.class::isInstance)
                .mapToInt(each -> ((LineNumber) each).line())
                .findFirst()
                .orElse(0);
        place = place(type, member, firstLine);
        declaration(member, method);

        Optional<String> literal = Optional.empty();
        List<ExceptionCatch> handlers = new ArrayList<>();
        List<ExceptionCatch> beginning = new ArrayList<>();
        for (CodeElement element : code) {
            switch (element) {
                case LineNumber line -> place = place(type, member, line.line());
                case ExceptionCatch handler -> handlers.add(handler);
                case LabelTarget target ->
                    handlers.stream()
                            .filter(each -> each.handler().equals(target.label()))
                            .forEach(beginning::add);
                case Instruction instruction -> {
                    beginning.forEach(handler -> handler(type, code, handler));
                    beginning.clear();
                    instruction(member, instruction, literal);
                    if (!(instruction instanceof ConstantInstruction constant)) {
                        literal = Optional.empty();
                    } else if (constant.constantValue() instanceof String text) {
                        literal = Optional.of(text);
                    }
                }
                default -> {}
            }
        }
    }

    private static String place(ClassModel type, ClassMember method, int line) {
        String file = type.findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("line");
        boolean isNamed = !method.name().startsWith("<") && !method.name().startsWith(MethodReferences.LAMBDA);
        return method.owner() + (isNamed ? "." + method.name() : "") + (line > 0 ? " (" + file + ":" + line + ")" : "");
    }

    private void declaration(ClassMember member, MethodModel method) {
        if (method.flags().has(AccessFlag.NATIVE)) {
            refuse("is native", "a module runs only Java: write it in Java");
        }
        if (method.flags().has(AccessFlag.SYNCHRONIZED) || member.is("finalize", "()V")) {
            refuse("is synchronized or a finalizer", NO_THREADS);
        }
        if (calls.isUnmetered(member)
                && !member.name().equals("values")
                && method.code().isPresent()
                && !Rewriter.isOfRecord(method)) {
            refuse(
                    "is written by hand",
                    "how often a hash table calls it differs between nodes: declare a record, whose equals and hashCode the compiler writes");
        }
        if (classes.isSubtype(member.owner(), Throwable.class)
                && Stream.of(Throwable.class.getMethods())
                        .anyMatch(each -> each.getName().equals(member.name()))) {
            refuse(
                    "overrides a method of Throwable",
                    "the node calls that outside the module: pass the message to the constructor");
        }
    }

    /** The handlers of errors that javac writes are harmless, since no handler of a metered jar runs for an error. */
    private void handler(ClassModel type, List<CodeElement> code, ExceptionCatch handler) {
        String caught = handler.catchType().map(JarClasses::nameOf).orElse(Exception.class.getName());
        boolean isError = classes.isSubtype(caught, Error.class) || caught.equals(Throwable.class.getName());
        boolean isOfCompiler = type.flags().has(AccessFlag.SYNTHETIC)
                || (caught.equals(Throwable.class.getName())
                        && code.stream()
                                .anyMatch(each -> each instanceof InvokeInstruction call
                                        && (call.name().equalsString("addSuppressed")
                                                || ClassMember.of(call)
                                                        .owner()
                                                        .equals(MatchException.class.getName()))));
        if (exists(caught) && isError && !isOfCompiler) {
            refuse("catches " + caught, "an error may occur on one machine only: catch the exceptions that you expect");
        }
    }

    /** @param literal the last of the string constants that directly precede the instruction */
    private void instruction(ClassMember method, Instruction instruction, Optional<String> literal) {
        switch (instruction) {
            case InvokeInstruction call -> {
                if (exists(call.owner().asSymbol())) {
                    calls.rule(call).ifPresent(rule -> apply(ClassMember.of(call), rule, literal));
                }
            }
            case FieldInstruction access -> field(method, access);
            case InvokeDynamicInstruction call -> dynamicCall(call);
            case TypeCheckInstruction check -> exists(check.type().asSymbol());
            case ConstantInstruction constant -> {
                switch (constant.constantValue()) {
                    case ClassDesc type -> exists(type);
                    case MethodHandleDesc _, MethodTypeDesc _, DynamicConstantDesc<?> _
                    when constant.opcode() != Opcode.ACONST_NULL ->
                        refuse("loads a dynamic constant", "that is reflection: compile the module with javac");
                    default -> {}
                }
            }
            case MonitorInstruction monitor
            when monitor.opcode() == Opcode.MONITORENTER -> refuse("is synchronized", NO_THREADS);
            case DiscontinuedInstruction _ ->
                refuse("has a subroutine", "Java no longer has these: compile the class again");
            default -> {}
        }
    }

    private void field(ClassMember method, FieldInstruction access) {
        ClassMember field = ClassMember.of(access);
        if (access.opcode() == Opcode.PUTSTATIC && !method.name().equals(ConstantDescs.CLASS_INIT_NAME)) {
            refuse("changes the static field " + field, "each node would have its own value: keep it in a table");
        } else if (exists(field.owner()) && classes.declared(field).isEmpty()) {
            apply(field, calls.ruleOfField(field), Optional.empty());
        }
    }

    private void dynamicCall(InvokeDynamicInstruction call) {
        switch (call.bootstrapMethod().owner().displayName()) {
            case "LambdaMetafactory", "ObjectMethods", "SwitchBootstraps" -> {}
            case "StringConcatFactory" -> {
                if (call.typeSymbol().parameterList().stream()
                        .map(ClassDesc::displayName)
                        .anyMatch(name -> name.matches("(?i)double|float"))) {
                    refusals.add(new Refusal(
                            place,
                            "joins text with a double or float",
                            "its text changed in Java 19: use BigDecimal",
                            true));
                }
            }
            default -> refuse("has a dynamic call", "that is reflection: compile the module with javac");
        }
    }

    private void apply(ClassMember member, LibraryRule rule, Optional<String> literal) {
        switch (rule) {
            case LibraryRule.Refused refused ->
                refusals.add(new Refusal(place, "uses " + member, refused.reason(), refused.dependsOnVersion()));
            case LibraryRule.Priced priced -> {
                boolean takesExpression = priced.standIn()
                                .filter(method -> method.getDeclaringClass() == Regexes.class)
                                .isPresent()
                        && member.descriptor().startsWith("(Ljava/lang/String;")
                        && !member.owner().equals(Matcher.class.getName());
                if (takesExpression) {
                    // Of two texts, the constant may be the second.
                    boolean isAlone = member.signature().matches("\\w+\\(String(,int)?\\)");
                    expression(member, isAlone ? literal : Optional.empty());
                }
            }
        }
    }

    private void expression(ClassMember member, Optional<String> literal) {
        if (isMetered) {
            try {
                literal.ifPresent(Regex::of);
            } catch (PatternSyntaxException e) {
                refuse(
                        "has the regular expression " + e.getPattern(),
                        "the chain has only the syntax of RE2, without back references and lookaround: "
                                + e.getDescription());
            }
        } else if (literal.map(text -> UNICODE_IN_REGEX.matcher(text).find()).orElse(true)) {
            refusals.add(new Refusal(
                    place,
                    "uses " + member,
                    "\\b changed in Java 19, and \\p changes with Unicode: check that the expression has neither",
                    true));
        }
    }

    private boolean exists(ClassDesc type) {
        return type.isArray() ? exists(type.componentType()) : type.isPrimitive() || exists(ClassMember.nameOf(type));
    }

    private boolean exists(String name) {
        boolean exists = classes.exists(name);
        if (!exists) {
            refuse(
                    "needs the class " + name,
                    name.startsWith("io.quorate.")
                            ? "a node does not share it with modules: use the classes that docs/spec/ledger.md lists under Modules in jars"
                            : "it is missing: put the module's libraries into its jar");
        }
        return exists;
    }

    private void refuse(String subject, String reason) {
        Refusal refusal = new Refusal(place, subject, reason, false);
        if (refusals.isEmpty() || !refusals.getLast().equals(refusal)) {
            refusals.add(refusal);
        }
    }
}
