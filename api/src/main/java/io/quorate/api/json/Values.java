package io.quorate.api.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The valid values of a parameter or component, and what an omitted parameter means. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.RECORD_COMPONENT})
public @interface Values {
    /** Minimum of a number, or minimum length of a string, byte string or list. */
    long min() default Long.MIN_VALUE;

    /** Maximum of a number, or maximum length of a string, byte string or list. */
    long max() default Long.MAX_VALUE;

    /** The allowed values of a string; empty allows any. */
    String[] oneOf() default {};

    /** The value of an omitted parameter. For an {@code Optional} one it may be described in words. */
    String fallback() default "";

    /**
     * For bytes, the earlier component that has them as text if they are UTF-8. The {@linkplain JsonStyle#LEAN lean form} then has
     * only that one.
     */
    String text() default "";
}
