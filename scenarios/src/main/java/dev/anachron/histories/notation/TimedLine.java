package dev.anachron.histories.notation;

import dev.anachron.text.MalformedException;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a line as the manual writes it: {@code c1 write x=1   from 0 to 9 ms}. */
final class TimedLine {
    private static final String TIME = "(\\d{1,9}(?:\\.\\d{1,3})?)\\s*(us|ms|s)?";
    private static final Pattern LINE = Pattern.compile(
            "\\s*([^\\s:]+):?\\s+(\\S.*?)(?:\\s*\\((info|fail)\\))?,?\\s+(from\\s.*)");
    private static final Pattern TIMES = Pattern.compile("from\\s+" + TIME + "\\s+to\\s+" + TIME
            + "(?:;\\s*the store's number (\\d{1,9}))?\\s*");
    private static final Map<String, Integer> NANO_EXPONENTS = Map.of("us", 3, "ms", 6, "s", 9);

    private TimedLine() {}

    static WrittenOperation read(String text, int line) throws MalformedException {
        Matcher parts = LINE.matcher(text);
        if (!parts.matches()) {
            throw new MalformedException(
                    line,
                    text.stripTrailing().length() + 1,
                    "this does not say when; expected for example c1 write x=1 from 0 to 9 ms, or # before a comment");
        }
        Matcher times = TIMES.matcher(parts.group(4));
        if (!times.matches() || times.group(4) == null) {
            throw new MalformedException(
                    line,
                    parts.start(4) + 1,
                    "expected two times and their unit (us, ms or s), for example from 0 to 9 ms");
        }
        long from = nanos(times.group(1), Objects.toString(times.group(2), times.group(4)));
        long to = nanos(times.group(3), times.group(4));
        if (to < from) {
            throw new MalformedException(
                    line,
                    parts.start(4) + 1,
                    "this ends before it begins; expected the earlier time first");
        }
        String outcome = Objects.toString(parts.group(3), "ok");
        return new WrittenOperation(
                parts.group(1),
                parts.group(2),
                line,
                parts.start(2) + 1,
                from,
                to,
                ":" + outcome,
                Objects.toString(times.group(5), ""));
    }

    private static long nanos(String number, String unit) {
        return new BigDecimal(number)
                .movePointRight(NANO_EXPONENTS.getOrDefault(unit, 0))
                .longValue();
    }
}
