package io.quorate.api.module.rules;

import io.quorate.api.module.runtime.Charge;
import io.quorate.api.module.runtime.Meter;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The list of what metered jars may use, from {@code library-1.txt}, which describes its own syntax. Stateless. */
final class Library {
    /** Stands for every shared class of Quorate that is no message. */
    private static final String SHARED = "shared";

    private static final String OBJECT = Object.class.getName();

    private static final LibraryRule UNLISTED = new LibraryRule.Refused(
            "the rules for modules do not allow it: choose from the list in docs/spec/metering.md", true);

    static final List<Line> LINES = parse(SharedClasses.text("library-1.txt"));

    /** @param rule gives the rule for a member, unless the line's stand-in lacks that overload */
    record Line(List<String> classes, List<String> members, Function<ClassMember, Optional<LibraryRule>> rule) {
        boolean covers(String type) {
            return classes.stream().anyMatch(pattern -> matches(pattern, 0, type, 0));
        }

        boolean fits(String type, String signature) {
            int parameters = signature.indexOf('(');
            String name = parameters < 0 ? signature : signature.substring(0, parameters);
            return covers(type)
                    && members.stream()
                            .anyMatch(pattern -> matches(pattern, 0, pattern.contains("(") ? signature : name, 0));
        }
    }

    private Library() {}

    /**
     * Finds the rule for a member.
     *
     * @param types the class that the instruction names and its supertypes, the nearest first
     */
    static LibraryRule rule(ClassMember member, List<String> types, boolean isShared) {
        List<String> searched = new ArrayList<>(member.isConstructor() ? types.subList(0, 1) : types);
        // That a class is Serializable, for example, says nothing about its methods.
        searched.removeIf(type -> type.startsWith("java.io.") && !type.equals(member.owner()));
        boolean reachesObject = searched.remove(OBJECT);
        if (isShared) {
            searched.add(SHARED);
        }
        if (reachesObject) {
            searched.add(OBJECT);
        }
        String signature = member.signature();
        return searched.stream()
                .flatMap(type -> LINES.stream().filter(line -> line.fits(type, signature)))
                .flatMap(line -> line.rule().apply(member).stream())
                .findFirst()
                .orElse(UNLISTED);
    }

    private static boolean matches(String pattern, int from, String text, int at) {
        if (from == pattern.length()) {
            return at == text.length();
        }
        if (pattern.charAt(from) == '*') {
            return matches(pattern, from + 1, text, at) || (at < text.length() && matches(pattern, from, text, at + 1));
        }
        return at < text.length()
                && pattern.charAt(from) == text.charAt(at)
                && matches(pattern, from + 1, text, at + 1);
    }

    private static List<Line> parse(String text) {
        List<Line> lines = new ArrayList<>();
        List<String> classes = List.of();
        // A line is indented by two spaces, and continues on those with another indentation.
        for (String line : text.replaceAll("(?m)^#.*", "").strip().split("\n+(?=\\[|  \\S)", -1)) {
            if (line.startsWith("[")) {
                classes = words(line.strip().substring(1, line.strip().length() - 1));
                continue;
            }
            List<String> head = words(line.substring(0, line.indexOf(':')));
            List<String> tail = words(line.substring(line.indexOf(':') + 1));
            if (Character.isDigit(head.getFirst().charAt(0))) {
                lines.add(new Line(classes, tail, member -> priced(head, member)));
            } else {
                LibraryRule refused = new LibraryRule.Refused(
                        String.join(" ", tail), head.getFirst().equals("version"));
                lines.add(new Line(classes, head.subList(1, head.size()), _ -> Optional.of(refused)));
            }
        }
        return List.copyOf(lines);
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    private static Optional<LibraryRule> priced(List<String> head, ClassMember member) {
        int arrow = head.indexOf("->");
        Optional<Method> standIn = arrow < 0 ? Optional.empty() : standIn(head.getLast(), member);
        List<Charge> charges = head.subList(1, arrow < 0 ? head.size() : arrow).stream()
                .map(Charge::valueOf)
                .toList();
        return arrow >= 0 && standIn.isEmpty()
                ? Optional.empty()
                : Optional.of(new LibraryRule.Priced(Integer.parseInt(head.getFirst()), charges, standIn));
    }

    /** The method with the member's parameters after an optional receiver, or else one with variable arguments. */
    private static Optional<Method> standIn(String target, ClassMember member) {
        String[] parts = target.split("\\.", -1);
        String name = parts.length > 1 ? parts[1] : member.name();
        List<ClassDesc> wanted =
                MethodTypeDesc.ofDescriptor(member.descriptor()).parameterList();
        List<Method> named = Stream.of(runtimeClass(parts[0]).getDeclaredMethods())
                .filter(method -> method.getName().equals(name) && Modifier.isPublic(method.getModifiers()))
                .toList();
        return named.stream()
                .filter(method -> takes(method, member.owner(), wanted))
                .findFirst()
                .or(() -> named.stream().filter(Method::isVarArgs).findFirst());
    }

    private static boolean takes(Method method, String owner, List<ClassDesc> wanted) {
        List<ClassDesc> given = parameters(method);
        if (given.size() == wanted.size() + 1) {
            String receiver = ClassMember.nameOf(given.getFirst());
            return (receiver.equals(owner) || receiver.equals(OBJECT))
                    && given.subList(1, given.size()).equals(wanted);
        }
        return given.equals(wanted);
    }

    static List<ClassDesc> parameters(Method method) {
        return Arrays.stream(method.getParameterTypes()).map(Library::describe).toList();
    }

    static ClassDesc describe(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    private static Class<?> runtimeClass(String simpleName) {
        try {
            return Class.forName(Meter.class.getPackageName() + "." + simpleName);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the list of the library names a missing class", e);
        }
    }
}
