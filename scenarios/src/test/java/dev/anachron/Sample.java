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

/** With {@code -Danachron.sample}, as in {@code .ci/run}, long tests take a part of their cases, which {@code -Danachron.offset=N} selects. */
public final class Sample implements ExecutionCondition {
    private static final int ONE_IN = 32;
    private static final Pattern ROW = Pattern.compile("#(\\d+)]$");

    /** The sample has every nth row of a parameterized test, which needs at least n rows. */
    @Target(ElementType.METHOD)
    @Retention(RetentionPolicy.RUNTIME)
    @ExtendWith(Sample.class)
    public @interface OneRowIn {
        int value();
    }

    public static boolean isActive() {
        return Boolean.getBoolean("anachron.sample");
    }

    /** The cases of {@code -Danachron.only=chaos,pbs}, otherwise all. */
    public static List<String> namedOr(List<String> cases) {
        String only = System.getProperty("anachron.only", "");
        return only.isEmpty() ? cases : List.of(only.split(",", -1));
    }

    /** The named cases, otherwise those of the sample, otherwise all. */
    public static List<String> of(List<String> cases) {
        return of(cases, Math.min(ONE_IN, cases.size()));
    }

    public static List<String> of(List<String> cases, int oneIn) {
        return namedOr(IntStream.range(0, cases.size())
                .filter(index -> !isActive() || takes(index, oneIn))
                .mapToObj(cases::get)
                .toList());
    }

    private static boolean takes(int index, int oneIn) {
        return index % oneIn == Math.floorMod(Integer.getInteger("anachron.offset", 0), oneIn);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Matcher row = ROW.matcher(context.getUniqueId());
        boolean leftOut = isActive()
                && row.find()
                && !takes(
                        Integer.parseInt(row.group(1)) - 1,
                        context.getRequiredTestMethod()
                                .getAnnotation(OneRowIn.class)
                                .value());
        return leftOut
                ? ConditionEvaluationResult.disabled("not in the sample")
                : ConditionEvaluationResult.enabled("in the sample");
    }
}
