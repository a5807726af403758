package dev.anachron;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * With {@code -Danachron.sample}, as in {@code .ci/run}, long tests take a part of their cases,
 * which {@code -Danachron.offset=N} selects.
 */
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

    /**
     * The sample has every nth test of a class, by name. A class with fewer tests runs one of them.
     */
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @ExtendWith(Sample.class)
    public @interface OneTestIn {
        int value();
    }

    public static boolean isActive() {
        return Boolean.getBoolean("anachron.sample");
    }

    /** Whether the README's test command runs, which takes only the tests tagged {@code brief}. */
    public static boolean isBrief() {
        return Boolean.getBoolean("anachron.brief");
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

    /**
     * Whether {@code -Danachron.exhaustive} asks for all cases of tests that otherwise always take
     * a sample.
     */
    public static boolean isExhaustive() {
        return Boolean.getBoolean("anachron.exhaustive");
    }

    /**
     * A sample also outside {@code .ci/run}, for tables that are too large for the README's test
     * command.
     */
    public static <T> List<T> unlessExhaustive(List<T> cases, int oneIn) {
        return IntStream.range(0, cases.size())
                .filter(index -> isExhaustive() || takes(index, oneIn))
                .mapToObj(cases::get)
                .toList();
    }

    private static boolean takes(int index, int oneIn) {
        return index % oneIn == Math.floorMod(Integer.getInteger("anachron.offset", 0), oneIn);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        boolean taken = !isActive()
                || context.getTestMethod()
                        .map(test -> takesTest(test) && takesRow(test, context.getUniqueId()))
                        .orElse(true);
        return taken
                ? ConditionEvaluationResult.enabled("in the sample")
                : ConditionEvaluationResult.disabled("not in the sample");
    }

    /**
     * A test with a sample of its rows always runs, since two samples with one offset could miss a
     * row for ever.
     */
    private static boolean takesTest(Method test) {
        OneTestIn share = test.getDeclaringClass().getAnnotation(OneTestIn.class);
        if (share == null || test.isAnnotationPresent(OneRowIn.class)) {
            return true;
        }
        List<String> names = Stream.of(test.getDeclaringClass().getDeclaredMethods())
                .filter(one -> AnnotationSupport.isAnnotated(one, Testable.class))
                .filter(one -> !one.isAnnotationPresent(OneRowIn.class))
                .map(Method::getName)
                .sorted()
                .toList();
        return takes(names.indexOf(test.getName()), Math.min(share.value(), names.size()));
    }

    private static boolean takesRow(Method test, String id) {
        OneRowIn share = test.getAnnotation(OneRowIn.class);
        Matcher row = ROW.matcher(id);
        return share == null
                || !row.find()
                || takes(Integer.parseInt(row.group(1)) - 1, share.value());
    }
}
