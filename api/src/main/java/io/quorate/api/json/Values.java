package io.quorate.api.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The valid values of a parameter or component, and what an omitted parameter means. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.RECORD_COMPONENT})
public @interface Values {
    /** The least number, or length of a string, of bytes or of a list. */
    long min() default Long.MIN_VALUE;

    /** The greatest number, or length of a string, of bytes or of a list. */
    long max() default Long.MAX_VALUE;

    /** All values of a string, if they are few. */
    String[] oneOf() default {};

    /** The value of an omitted parameter. For an {@code Optional} one it may be described in words. */
    String fallback() default "";
}
