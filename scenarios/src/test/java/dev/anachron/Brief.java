package dev.anachron;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A table of a long test whose first rows also run in the README's test command. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("brief")
@ExtendWith(Brief.FirstRows.class)
public @interface Brief {
    int rows();

    /** Skips the other rows in that command. */
    final class FirstRows implements ExecutionCondition {
        private static final Pattern ROW = Pattern.compile("#(\\d+)]$");

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Matcher row = ROW.matcher(context.getUniqueId());
            int rows =
                    context.getRequiredTestMethod().getAnnotation(Brief.class).rows();
            return Sample.isBrief() && row.find() && Integer.parseInt(row.group(1)) > rows
                    ? ConditionEvaluationResult.disabled("not in the brief sample")
                    : ConditionEvaluationResult.enabled("in the brief sample");
        }
    }
}
