package dev.anachron.cli;

import dev.anachron.answer.Answer;
import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.check.Measures;
import dev.anachron.cli.run.ShortTranscript;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.ResultTables;
import dev.anachron.report.content.Report;
import dev.anachron.subject.Subject;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** What {@code run} prints of a report without {@code --details}. */
final class Screen {
    private static final Pattern STALE = Pattern.compile("by up|[Ss]tale by");

    private Screen() {}

    static String of(Report report) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        new ShortTranscript(new Terminal(out, out, false), report).print();
        return text.toString();
    }

    /** The harms of the result that are missing above the answer, which might only repeat some. */
    static List<String> missingHarms(Report report) {
        String whole = of(report).replaceAll("\\s+", " ");
        String answer = Answer.of(report).belowTable().replaceAll("\\s+", " ");
        String text = whole.replace(answer.isEmpty() ? "\n" : answer, "");
        List<String> missing = new ArrayList<>();
        for (Outcome outcome : ResultTables.of(report).outcomes()) {
            for (Subject harm : outcome.harms()) {
                if (!isShown(outcome, harm, text)) {
                    missing.add(outcome.setting().variant() + ": " + harm.key());
                }
            }
        }
        if (marks(RunTable.of(report, Room.PAGE), "answered") && !text.contains("answered")) {
            missing.add("requests without an answer");
        }
        return missing;
    }

    /** A column has the name of its promise, which may be hyphenated, and a sentence the noun. */
    private static boolean isShown(Outcome outcome, Subject harm, String text) {
        if (outcome.promises().containsKey(harm)) {
            return text.contains(harm.noun())
                    || text.contains(harm.key().replace("linearizable", "izable"));
        }
        // The table of requests has stale reads as shares of each phase.
        return (harm.is(Measures.STALE_READS) && STALE.matcher(text).find())
                || Pattern.compile("(?<![\\d.,])"
                                + Pattern.quote(outcome.number(harm).text()) + "(?!\\d)")
                        .matcher(text)
                        .find();
    }

    private static boolean marks(RunTable table, String heading) {
        return table.parts().stream()
                .anyMatch(part -> part.marks().harm().stream()
                        .flatMap(List::stream)
                        .anyMatch(column -> part.headings().get(column).endsWith(heading)));
    }
}
