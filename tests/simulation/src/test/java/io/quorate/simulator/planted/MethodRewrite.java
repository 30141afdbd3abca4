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
 * @param place what the visitor changes
 */
record MethodRewrite(String type, Place place, AsmVisitorWrapper visitor) {
    private static final String ROOT = "io.quorate.";

    /** A method or a call. It remembers whether it was found, because Byte Buddy ignores a name that matches nothing. */
    static final class Place implements ElementMatcher<MethodDescription> {
        private final String description;
        private final ElementMatcher<MethodDescription> matcher;
        private boolean found;

        private Place(String description, ElementMatcher<MethodDescription> matcher) {
            this.description = description;
            this.matcher = matcher;
        }

        @Override
        public boolean matches(MethodDescription method) {
            boolean matches = matcher.matches(method);
            found |= matches;
            return matches;
        }
    }

    /** Adds an advice to a method. */
    static MethodRewrite advise(String type, String method, Class<?> advice) {
        Place place = new Place("method " + method, named(method));
        return new MethodRewrite(ROOT + type, place, Advice.to(advice).on(place));
    }

    /** Removes the calls of another method from a method. They return false, null or nothing. */
    static MethodRewrite leaveOut(String type, String method, String calledType, String called) {
        Place place = call(method, calledType, called);
        return new MethodRewrite(
                ROOT + type,
                place,
                MemberSubstitution.strict().method(place).stub().on(named(method)));
    }

    /** Replaces the calls of another method in a method by calls of a {@link Replacements} method. */
    static MethodRewrite replace(String type, String method, String calledType, String called, String instead) {
        Method replacement = Stream.of(Replacements.class.getMethods())
                .filter(one -> one.getName().equals(instead))
                .findFirst()
                .orElseThrow();
        Place place = call(method, calledType, called);
        return new MethodRewrite(
                ROOT + type,
                place,
                MemberSubstitution.strict()
                        .method(place)
                        .replaceWith(replacement)
                        .on(named(method)));
    }

    private static Place call(String caller, String type, String method) {
        String name = type.startsWith("java.") ? type : ROOT + type;
        return new Place(
                "call of " + method + " by " + caller,
                named(method)
                        .<MethodDescription>and(isDeclaredBy(named(name)).or(isDeclaredBy(hasSuperType(named(name))))));
    }

    /** Call this after the visitor has run over the class. */
    void requireApplied() {
        if (!place.found) {
            throw new IllegalStateException(
                    "there is no " + place.description + " in " + type + ": change the bug that is planted there");
        }
    }

    Class<?> target() {
        try {
            return Class.forName(type);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the class " + type + " is gone: change the bug that is planted in it", e);
        }
    }
}
