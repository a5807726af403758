package dev.anachron.rewrite;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Rewritten code calls this static method instead of the method of Java with the same name and
 * parameters.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface InsteadOf {
    /**
     * The type of that method. If the method is not static, the receiver is the first parameter
     * here.
     */
    Class<?> value();

    /** The name of the replaced method, if the annotated method must have another name. */
    String method() default "";
}
