package dev.anachron.load.section;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measure;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Demand;
import dev.anachron.scenario.Expectation.Relation;
import dev.anachron.scenario.Expectation.Sense;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a scenario's {@code expect:}: a verdict for a promise ({@code linearizable: holds}), or a
 * bound for a measure ({@code stale-reads: "> 0"}).
 *
 * @param fitting the checkers that apply to clients of this protocol
 * @param logs whether the clients use logs
 */
public record ExpectReader(
        Problems problems,
        List<Checker> checkers,
        List<Checker> fitting,
        boolean logs,
        List<Measure> measures) {
    public static final List<String> VERDICTS = List.of("holds", "violated");

    private static final Pattern COMPARISON = Pattern.compile("(<=|>=|==|<|>|=)\\s*(.*)");

    /** The prefix for results that depend on chance: {@code sometimes violated}. */
    public static final Pattern SOMETIMES = Pattern.compile("^\\s*sometimes\\s+");

    private static final Pattern NEAR = Pattern.compile("([^±+]*?)\\s*(?:±|\\+-)\\s*(.*)");

    public List<Expectation> read(@Nullable Tree tree) {
        List<Subject> subjects = Stream.<Subject>concat(
                        checkers.stream().map(Checker::promise), measures.stream())
                .toList();
        List<String> names = Subject.keys(subjects);
        List<Expectation> expectations = new ArrayList<>();
        if (tree != null && !(tree instanceof Tree.Mapping)) {
            Fields.ofMap(tree, "'expect'", names, "such as { linearizable: holds }", problems);
        }
        for (Entry written : Tree.entriesOf(tree)) {
            Entry entry =
                    new Entry(written.place(), Promise.keyFor(written.key()), written.value());
            if (!names.contains(entry.key())) {
                MeasureReader.unknown(entry.place(), "expectation", entry.key(), names, problems);
                continue;
            }
            Subject subject = subjects.get(names.indexOf(entry.key()));
            if (logs && !Checkers.appliesToLogs(subject)) {
                problems.add(entry.place(), notOfLogs(subject));
            } else if (!fits(subject)) {
                boolean transactions = fitting.containsAll(Checkers.OF_TRANSACTIONS);
                problems.add(
                        entry.place(),
                        "'" + entry.key() + "' is a promise about "
                                + (transactions
                                        ? "single operations, and this protocol takes transactions; expected for"
                                                + " example serializable"
                                        : "transactions, and this protocol takes single operations; expected for"
                                                + " example linearizable"));
            } else {
                Expectation expectation = expectation(subject, entry);
                if (expectation != null) {
                    expectations.add(expectation);
                }
            }
        }
        return expectations;
    }

    /** The message about a promise that does not apply to clients of logs. */
    public static String notOfLogs(Subject promise) {
        return "'" + promise.key() + "' does not apply to logs, which these clients use; expected "
                + Promise.ORDERED_LOGS.key() + ", which also demands that no message is lost";
    }

    private boolean fits(Subject subject) {
        return checkers.stream()
                .filter(checker -> checker.promise() == subject)
                .allMatch(fitting::contains);
    }

    private @Nullable Expectation expectation(Subject subject, Entry entry) {
        SourcePosition place = entry.value().place();
        Format<Demand> format = subject instanceof Measure measure
                ? text -> comparison(place, text, measure)
                : ExpectReader::verdict;
        Demand demand = Fields.scalar(
                entry.value(),
                text -> format.read(SOMETIMES.matcher(text).replaceFirst("")),
                problems);
        if (demand == null) {
            return null;
        }
        String written = entry.text();
        Sense sense = SOMETIMES.matcher(written).find() ? Sense.SOMETIMES : Sense.ALWAYS;
        return new Expectation(subject, demand, sense, entry.key() + ": " + written);
    }

    private static Demand verdict(String text) throws Malformed {
        String word = Format.oneOf(VERDICTS).read(text);
        return word.equals("holds") ? new Expectation.Holds() : new Expectation.Violated();
    }

    private Demand comparison(SourcePosition place, String text, Measure measure) throws Malformed {
        Matcher near = NEAR.matcher(text.strip());
        if (near.matches()) {
            return near(place, near.group(1), near.group(2), measure);
        }
        Matcher matcher = COMPARISON.matcher(text.strip());
        if (!matcher.matches()) {
            throw new Malformed(
                    text,
                    "is not a comparison, but " + measure.key()
                            + " is a number; expected for example \"> 0" + measure.unit() + "\"");
        }
        String sign = matcher.group(1).equals("==") ? "=" : matcher.group(1);
        Relation relation = Stream.of(Relation.values())
                .filter(candidate -> candidate.sign().equals(sign))
                .findFirst()
                .orElseThrow();
        double bound = bound(place, matcher.group(2), measure);
        return new Expectation.Compares(relation, bound);
    }

    private Demand near(SourcePosition place, String value, String tolerance, Measure measure)
            throws Malformed {
        double number = bound(place, value, measure);
        Quantities.noticeBareOne(place, tolerance, problems);
        double share = Quantities.probability(tolerance);
        if (share == 0) {
            throw new Malformed(
                    "no measured number is that exact; expected a tolerance such as ± 5%");
        }
        return new Expectation.Near(number, share);
    }

    /** Reads a bound, and reports one that always or never holds. */
    private double bound(SourcePosition place, String text, Measure measure) throws Malformed {
        double bound = Quantities.inUnit(text, measure.unit());
        boolean share = measure.most() < Double.POSITIVE_INFINITY;
        if (share && (bound < 0 || bound > measure.most())) {
            String outside = Text.quoted(text) + " is outside the bounds of " + measure.key()
                    + "; expected 0% to 100%";
            if (bound < 0 || text.strip().endsWith("%")) {
                problems.notice(place, outside);
            } else { // 99 is read as 9,900%
                problems.add(place, outside);
            }
        }
        return bound;
    }
}
