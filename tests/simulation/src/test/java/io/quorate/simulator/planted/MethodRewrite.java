package io.quorate.simulator.planted;

import static net.bytebuddy.matcher.ElementMatchers.hasSuperType;
import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * A change to one method of a class. The class keeps its fields and methods, so it can be reloaded.
 *
 * @param type the name of the class, since many are not visible here
 */
record MethodRewrite(String type, AsmVisitorWrapper visitor) {
    private static final String ROOT = "io.quorate.";

    /** Adds an advice to a method. */
    static MethodRewrite advise(String type, String method, Class<?> advice) {
        return new MethodRewrite(ROOT + type, Advice.to(advice).on(named(method)));
    }

    /** Removes the calls of another method from a method. They return false, null or nothing. */
    static MethodRewrite leaveOut(String type, String method, String calledType, String called) {
        return new MethodRewrite(
                ROOT + type,
                MemberSubstitution.strict()
                        .method(call(calledType, called))
                        .stub()
                        .on(named(method)));
    }

    /** Replaces the calls of another method in a method by calls of a {@link Replacements} method. */
    static MethodRewrite replace(String type, String method, String calledType, String called, String instead) {
        Method replacement = Stream.of(Replacements.class.getMethods())
                .filter(one -> one.getName().equals(instead))
                .findFirst()
                .orElseThrow();
        return new MethodRewrite(
                ROOT + type,
                MemberSubstitution.strict()
                        .method(call(calledType, called))
                        .replaceWith(replacement)
                        .on(named(method)));
    }

    private static ElementMatcher<MethodDescription> call(String type, String method) {
        String name = type.startsWith("java.") ? type : ROOT + type;
        return named(method)
                .<MethodDescription>and(isDeclaredBy(named(name)).or(isDeclaredBy(hasSuperType(named(name)))));
    }

    Class<?> target() {
        try {
            return Class.forName(type);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the class " + type + " is gone: change the bug that is planted in it", e);
        }
    }
}
