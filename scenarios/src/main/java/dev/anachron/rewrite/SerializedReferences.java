package dev.anachron.rewrite;

import java.lang.invoke.SerializedLambda;
import java.util.stream.IntStream;

/**
 * Keeps rewritten method references deserializable, since the compiler's code for that accepts only
 * their original targets.
 */
public final class SerializedReferences {
    private SerializedReferences() {}

    /** If the form names this generated lambda, the same form with the original target. */
    public static SerializedLambda asCompiled(
            SerializedLambda form,
            Class<?> capturing,
            String lambda,
            int kind,
            String owner,
            String method,
            String descriptor) {
        if (!form.getImplMethodName().equals(lambda)) {
            return form;
        }
        return new SerializedLambda(
                capturing,
                form.getFunctionalInterfaceClass(),
                form.getFunctionalInterfaceMethodName(),
                form.getFunctionalInterfaceMethodSignature(),
                kind,
                owner,
                method,
                descriptor,
                form.getInstantiatedMethodType(),
                IntStream.range(0, form.getCapturedArgCount())
                        .mapToObj(form::getCapturedArg)
                        .toArray());
    }
}
