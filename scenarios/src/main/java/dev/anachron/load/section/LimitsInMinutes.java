package dev.anachron.load.section;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Scalars;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses a bound or timeout in minutes that exceeds the run. Such a limit is never reached, and
 * {@code 50m} is one letter away from {@code 50ms}.
 */
public final class LimitsInMinutes {
    private static final List<String> SECTIONS =
            List.of("cluster", "clients", "script", "nemesis", "measure", "expect");

    /** The keys of bounds and timeouts, apart from expectations and keys that end in "timeout". */
    private static final List<String> KEYS = List.of(
            "converge-within",
            "deadline",
            "down-after",
            "failover-after",
            "max-lag",
            "max-staleness",
            "patience",
            "retry",
            "session-wait",
            "step-down-after",
            "sync-limit");

    private static final Pattern MINUTES =
            Pattern.compile("\\b(\\d{1,40}(?:\\.\\d{1,40})?)\\s*m\\b");

    private LimitsInMinutes() {}

    /** Reports each such limit in one variant as it is written. */
    public static void refuse(Mapping variant, long durationNanos, Problems problems) {
        BigDecimal runSeconds = BigDecimal.valueOf(durationNanos).movePointLeft(9);
        Scalars.forEach(variant, (keys, value) -> {
            if (!SECTIONS.contains(keys.getFirst()) || !isLimit(keys)) {
                return;
            }
            Matcher minutes = MINUTES.matcher(Tree.textOf(value));
            while (minutes.find()) {
                String number = minutes.group(1);
                if (seconds(number).compareTo(runSeconds) > 0) {
                    problems.add(
                            value.place(),
                            "'" + minutes.group() + "' is in minutes, but the run lasts only "
                                    + SimTime.span(durationNanos) + "; did you mean " + number
                                    + "ms? If not, write " + secondsText(number));
                    return;
                }
            }
        });
    }

    /** The text of a value with a limit in seconds, which a run of any duration accepts. */
    public static String inSeconds(List<String> keys, String text) {
        if (!isLimit(keys)) {
            return text;
        }
        StringBuilder changed = new StringBuilder();
        Matcher minutes = MINUTES.matcher(text);
        int copied = 0;
        while (minutes.find()) {
            changed.append(text, copied, minutes.start()).append(secondsText(minutes.group(1)));
            copied = minutes.end();
        }
        return changed.append(text.substring(copied)).toString();
    }

    private static boolean isLimit(List<String> keys) {
        String last = keys.getLast();
        return keys.contains("expect") || last.endsWith("timeout") || KEYS.contains(last);
    }

    private static BigDecimal seconds(String minutes) {
        return new BigDecimal(minutes).multiply(BigDecimal.valueOf(60));
    }

    private static String secondsText(String minutes) {
        return seconds(minutes).stripTrailingZeros().toPlainString() + "s";
    }
}
