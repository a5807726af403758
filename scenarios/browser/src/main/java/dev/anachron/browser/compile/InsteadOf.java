package dev.anachron.browser.compile;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method as the replacement, in browsers, for the method {@code method} of
 * {@code type} with the same parameters. For an instance method, the replacement's first parameter
 * is the instance.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface InsteadOf {
    Class<?> type();

    String method();

    boolean isStatic() default false;
}
