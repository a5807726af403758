package dev.anachron.cli.check;

import static dev.anachron.check.register.ReadsOfRegisters.notJudged;
import static dev.anachron.cli.terminal.Layout.padded;

import dev.anachron.answer.HistoryAnswer;
import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.check.SerialOrder;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.register.ReadsOfRegisters;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.txn.Transactions;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.histories.Format;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.history.History;
import dev.anachron.history.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.OverallVerdict;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the verdicts of {@code anachron check}: the conclusion, the history's size, the map of
 * models, and the reason and evidence for each violation.
 */
final class VerdictText {
    private static final int EVIDENCE_AT_MOST = 10;

    private static final int NAMES_AT_MOST = 9;

    private final Terminal terminal;
    private final LevelMap levels;
    private final String file;
    private final String contents;
    private final @Nullable String remark;
    private final boolean versioned;
    private final List<String> warnings;

    /** Null for transactions. */
    private final @Nullable History history;
    /** The line of each operation or transaction, by its number; 0 for those that have no line. */
    private final IntUnaryOperator lineOf;

    /** Prepares the text for a history of single operations. */
    VerdictText(Terminal terminal, ReadHistory read) {
        this.terminal = terminal;
        this.levels = Lattice.MAP;
        this.file = read.file();
        this.contents = read.format().title() + ", "
                + (read.type() == ObjectType.AUTO ? "" : read.type().text() + ", ")
                + size(read.told(), read.type());
        this.remark = read.remark() == null
                ? null
                : read.remark()
                        + (read.format() == Format.LANES
                                ? "."
                                : "; its events are a millisecond apart here.");
        this.history = read.history();
        this.versioned = read.versioned();
        this.warnings = read.premises().warnings();
        this.lineOf = read.lines()::get;
    }

    /** Prepares the text for a history of transactions. */
    VerdictText(Terminal terminal, ReadTransactions read) {
        this.terminal = terminal;
        this.levels = Isolation.MAP;
        this.file = read.file();
        this.contents = read.format().title() + ", " + read.workload().title() + ", "
                + size(read.transactions());
        this.remark = read.format() == Format.PLUME
                ? "It does not say when; only the order of each session is known."
                : null;
        this.versioned = false;
        this.warnings = List.of();
        this.history = null;
        this.lineOf = read::line;
    }

    /**
     * Prints the verdict, then all findings.
     *
     * @param notes sentences about how the history was understood
     * @param deciding the findings that decide the exit code
     */
    void print(List<String> notes, List<Finding> findings, List<Finding> deciding) {
        terminal.say(conclusion(deciding));
        HistoryAnswer.lines(deciding, history != null && SerialOrder.isSmall(history))
                .forEach(answer -> terminal.say("  " + answer));
        warnings.forEach(warning -> terminal.say(
                terminal.doubtful("Warning") + ": " + ControlCharacters.escaped(warning)));
        terminal.line(terminal.bold(ControlCharacters.escaped(file)) + ":");
        terminal.say("  " + contents);
        notes.stream()
                .filter(note -> !warnings.contains(note))
                .forEach(note -> terminal.say(ControlCharacters.escaped(note)));
        if (remark != null) {
            terminal.say(remark);
        }
        if (versioned) {
            terminal.say("Its values have versions; only the values are judged.");
        }
        terminal.say("");
        Map<Promise, Verdict> verdicts = Finding.byPromise(findings);

        printMap(verdicts);
        printLegend(findings);
        if (hasMap(verdicts)) {
            terminal.say("");
            terminal.say("Strongest that held: " + strongest(verdicts) + ".");
        }
        if (history != null) {
            printOrder(history, verdicts);
        }
        // "Nothing lost" is explained even if it held, since only the reason says what was checked.
        findings.stream()
                .filter(finding -> finding.subject().equals(Promise.NOTHING_LOST)
                        && finding.status() == Status.VALID)
                .forEach(finding -> printReasons(List.of(finding)));
        Map<String, List<Finding>> byReason = new LinkedHashMap<>();
        findings.stream()
                .filter(finding -> finding.verdict().status() != Status.VALID)
                .filter(finding -> !notJudged(finding.verdict()))
                .filter(finding -> !levels.followsFromWeaker(verdicts, finding.subject()))
                .forEach(
                        finding -> byReason.computeIfAbsent(reason(finding), _ -> new ArrayList<>())
                                .add(finding));
        byReason.values().forEach(this::printReasons);
        printConsequences(findings, verdicts);
    }

    private void printOrder(History all, Map<Promise, Verdict> verdicts) {
        Predicate<Promise> holds = model ->
                verdicts.containsKey(model) && verdicts.get(model).status() == Status.VALID;
        SerialOrder.of(all, holds).ifPresent(order -> {
            terminal.say("");
            terminal.say(
                    order.model().noun() + " " + terminal.good("holds") + ": " + order.meaning());
            for (int i = 0; i < order.operations().size(); i++) {
                printItem((i + 1) + ".", 4, all.words().text(order.operations().get(i)));
            }
        });
    }

    private void printItem(String label, int labelWidth, String text) {
        Layout.wrapping(terminal)
                .line("  " + padded(label, labelWidth), ControlCharacters.escaped(text));
    }

    private String conclusion(List<Finding> deciding) {
        OverallVerdict overall = OverallVerdict.of(deciding);
        String names = ": "
                + (overall.subjects().size() <= NAMES_AT_MOST
                        ? Enumerations.all(Subject.nouns(overall.subjects()))
                        : listed(overall.subjects()));
        boolean single = overall.subjects().size() == 1;
        return switch (overall.status()) {
            case VALID ->
                terminal.good("Valid")
                        + names
                        + (single ? " holds" : " hold")
                        + (overall.tested() ? "." : ", untested.");
            case INVALID ->
                terminal.bad("Invalid") + names + (single ? " is" : " are") + " violated.";
            case UNKNOWN -> terminal.doubtful("Undecided") + names + " may hold or not.";
        };
    }

    private String strongest(Map<Promise, Verdict> verdicts) {
        List<Promise> strongest =
                levels.strongest(verdicts, verdict -> verdict.tested() && !notJudged(verdict));
        if (!strongest.isEmpty()) {
            return String.join(", ", Subject.nouns(strongest));
        }
        if (verdicts.values().stream().anyMatch(verdict -> verdict.status() == Status.UNKNOWN)) {
            return "not known";
        }
        return verdicts.values().stream().anyMatch(VerdictText::untested)
                ? "none that was tested"
                : "none";
    }

    /** Whether there are several models, which are printed as a map of their relations. */
    private boolean hasMap(Map<Promise, Verdict> verdicts) {
        return verdicts.keySet().stream().filter(levels::has).count() > 1;
    }

    private void printMap(Map<Promise, Verdict> verdicts) {
        Map<Promise, String> names = new LinkedHashMap<>();
        if (hasMap(verdicts)) {
            drawn(verdicts.keySet()).forEach((promise, drawn) -> {
                if (verdicts.containsKey(promise)) {
                    names.put(promise, drawn);
                }
            });
        }
        verdicts.keySet().forEach(promise -> names.putIfAbsent(promise, promise.key()));
        int width = names.values().stream().mapToInt(String::length).max().orElse(0);
        names.forEach((promise, drawn) -> terminal.say("  " + padded(drawn, width) + "  "
                + statusText(Objects.requireNonNull(verdicts.get(promise)))));
    }

    /**
     * The text on the map for each model. There are many isolation levels, so only those that were
     * checked are shown.
     */
    private Map<Promise, String> drawn(Set<Promise> judged) {
        return levels == Isolation.MAP ? levels.of(judged).drawn() : levels.drawn();
    }

    /** Explains terms on the map that are not obvious. */
    private void printLegend(List<Finding> findings) {
        List<Verdict> verdicts = findings.stream().map(Finding::verdict).toList();
        if (verdicts.stream().anyMatch(VerdictText::untested)) {
            terminal.say("");
            terminal.say(
                    "untested: it held, but so it would with an older value in any one answer, as in a"
                            + " history without reads. --json says of each model what was missing.");
        }
        if (verdicts.stream().anyMatch(ReadsOfRegisters::notJudged)) {
            terminal.say("");
            terminal.say(
                    "not judged: a promise about registers, which are only read, written and deleted;"
                            + " here is none.");
        }
    }

    /** Prints the violations that follow from those of weaker models. */
    private void printConsequences(List<Finding> findings, Map<Promise, Verdict> verdicts) {
        Map<Promise, List<Subject>> byCause = new LinkedHashMap<>();
        Findings.subjects(findings, Status.INVALID).stream()
                .filter(promise -> levels.followsFromWeaker(verdicts, promise))
                .forEach(promise -> levels.brokenBelow(verdicts, promise)
                        .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>())
                                .add(promise)));
        if (!byCause.isEmpty()) {
            terminal.say("");
        }
        byCause.forEach((cause, names) -> terminal.say(listed(names) + " "
                + terminal.bad(Findings.word(Status.INVALID)) + ", too, since "
                + (names.size() == 1 ? "it implies " : "each implies ") + cause.noun()
                + "."));
    }

    /** A list of names, shortened if it is long, since the map shows them all. */
    private static String listed(List<Subject> names) {
        return Enumerations.first(
                names.size() <= NAMES_AT_MOST ? NAMES_AT_MOST : 3, Subject.nouns(names));
    }

    private static boolean untested(Verdict verdict) {
        return verdict.status() == Status.VALID && !verdict.tested() && !notJudged(verdict);
    }

    private static String reason(Finding finding) {
        Verdict verdict = finding.verdict();
        return Findings.word(verdict.status()) + ": " + verdict.reason();
    }

    private static String size(History history, ObjectType type) {
        long clients = history.byClient().size();
        boolean oneObject = type == ObjectType.UNIQUE_IDS; // each id is an object of its own here
        return Counts.grouped(history.operations().size(), "operation")
                + size(clients, oneObject ? null : history.keys().size(), history::count);
    }

    /** Counts the transactions of the file: those that were added have no line. */
    private static String size(Transactions transactions) {
        int[] ofFile = IntStream.range(0, transactions.size())
                .filter(transaction -> transactions.line(transaction) > 0)
                .toArray();
        long processes =
                IntStream.of(ofFile).map(transactions::session).distinct().count();
        ToLongFunction<Outcome> count = outcome -> IntStream.of(ofFile)
                .filter(transaction -> transactions.outcome(transaction) == outcome)
                .count();
        return Counts.grouped(ofFile.length, "transaction")
                + size(processes, transactions.keys().size() - 1, count);
    }

    private static String size(
            long processes, @Nullable Integer objects, ToLongFunction<Outcome> count) {
        return " of " + Counts.grouped(processes, "process", "processes")
                + (objects == null ? "" : " on " + Counts.grouped(objects, "object")) + "; "
                + Digits.grouped(count.applyAsLong(Outcome.INFO)) + " of unknown outcome, "
                + Digits.grouped(count.applyAsLong(Outcome.FAIL)) + " failed";
    }

    private String statusText(Verdict verdict) {
        if (notJudged(verdict)) {
            return terminal.faint("not judged");
        }
        return terminal.coloured(verdict.status(), Findings.word(verdict.status()))
                + (untested(verdict) ? ", untested" : "");
    }

    /** Prints each reason once, with all models to which it applies. */
    private void printReasons(List<Finding> alike) {
        Verdict verdict = alike.getFirst().verdict();
        terminal.say("");
        terminal.say(alike.stream()
                        .map(Finding::subject)
                        .map(Subject::noun)
                        .collect(Collectors.joining(", "))
                + " " + statusText(verdict) + ": " + ControlCharacters.escaped(verdict.reason()));
        List<Evidence> all = verdict.evidence();
        all.stream()
                .limit(EVIDENCE_AT_MOST)
                .forEach(piece -> printItem(place(piece), 12, piece.text()));
        if (all.size() > EVIDENCE_AT_MOST) {
            terminal.say("  and " + (all.size() - EVIDENCE_AT_MOST) + " more; --json has all.");
        }
    }

    /**
     * The line of an operation in the file, since the file may have no times; for other evidence
     * the time.
     */
    private String place(Evidence piece) {
        if (piece.operation() < 0) {
            return SimTime.text(piece.atNanos());
        }
        int line = lineOf.applyAsInt(piece.operation());
        return line > 0 ? "line " + line : levels == Isolation.MAP ? "no line" : "at first";
    }
}
