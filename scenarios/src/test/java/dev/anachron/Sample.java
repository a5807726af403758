package dev.anachron;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** With {@code -Danachron.sample}, as in {@code .ci/run}, long tests take a fixed part of their cases. */
public final class Sample implements ExecutionCondition {
    private static final int ONE_IN = 32;
    private static final Pattern ROW = Pattern.compile("#(\\d+)]$");

    /** The rows of a parameterized test that are in the sample, from 1. */
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @ExtendWith(Sample.class)
    public @interface Rows {
        int[] value();
    }

    public static boolean isActive() {
        return Boolean.getBoolean("anachron.sample");
    }

    /** Those of {@code -Danachron.only=chaos,pbs}, otherwise those of the sample, otherwise all. */
    public static List<String> of(List<String> cases) {
        String only = System.getProperty("anachron.only", "");
        if (!only.isEmpty()) {
            return List.of(only.split(",", -1));
        }
        return IntStream.range(0, cases.size())
                .filter(index -> !isActive() || index % ONE_IN == 0)
                .mapToObj(cases::get)
                .toList();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Matcher row = ROW.matcher(context.getUniqueId());
        boolean leftOut = isActive()
                && row.find()
                && IntStream.of(context.getRequiredTestMethod()
                                .getAnnotation(Rows.class)
                                .value())
                        .noneMatch(number -> number == Integer.parseInt(row.group(1)));
        return leftOut
                ? ConditionEvaluationResult.disabled("not in the sample")
                : ConditionEvaluationResult.enabled("in the sample");
    }
}
