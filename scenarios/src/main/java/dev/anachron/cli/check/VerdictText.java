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
import dev.anachron.check.lost.NothingLost;
import dev.anachron.check.register.ReadsOfRegisters;
import dev.anachron.check.txn.Isolation;
import dev.anachron.check.txn.Transactions;
import dev.anachron.check.words.PromiseNouns;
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
import dev.anachron.run.Judgement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the verdicts on a history. */
final class VerdictText {
    private static final int EVIDENCE_AT_MOST = 10;

    private static final int LISTED = 9;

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
    private final IntUnaryOperator lines;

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
        this.lines = read.lines()::get;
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
        this.lines = read::line;
    }

    /**
     * Prints the verdict, then all findings.
     *
     * @param notes sentences about how the history was understood
     * @param deciding the findings that decide the exit code
     */
    void print(List<String> notes, List<Finding> findings, List<Finding> deciding) {
        line(conclusion(deciding));
        HistoryAnswer.lines(deciding, history != null && SerialOrder.isSmall(history))
                .forEach(answer -> line("  " + answer));
        warnings.forEach(warning ->
                line(terminal.doubtful("Warning") + ": " + ControlCharacters.escaped(warning)));
        terminal.out().println(terminal.bold(ControlCharacters.escaped(file)) + ":");
        line("  " + contents);
        notes.stream()
                .filter(note -> !warnings.contains(note))
                .forEach(note -> line(ControlCharacters.escaped(note)));
        if (remark != null) {
            line(remark);
        }
        if (versioned) {
            line("Its values have versions; only the values are judged.");
        }
        line("");
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        findings.forEach(finding -> verdicts.put(finding.checker(), finding.verdict()));
        map(verdicts);
        legend(findings);
        if (mapped(verdicts)) {
            line("");
            line("Strongest that held: " + strongest(verdicts) + ".");
        }
        Stream.ofNullable(history).forEach(all -> order(all, verdicts));
        // Only its reason tells what it means that this promise was kept.
        findings.stream()
                .filter(finding -> finding.checker().equals(NothingLost.NAME)
                        && finding.status() == Status.VALID)
                .forEach(finding -> reasons(List.of(finding)));
        Map<String, List<Finding>> byReason = new LinkedHashMap<>();
        findings.stream()
                .filter(finding -> finding.verdict().status() != Status.VALID)
                .filter(finding -> !notJudged(finding.verdict()))
                .filter(finding -> !levels.followsFromWeaker(verdicts, finding.checker()))
                .forEach(
                        finding -> byReason.computeIfAbsent(reason(finding), _ -> new ArrayList<>())
                                .add(finding));
        byReason.values().forEach(this::reasons);
        consequences(findings, verdicts);
    }

    private void order(History all, Map<String, Verdict> verdicts) {
        SerialOrder.of(
                        all,
                        model -> verdicts.containsKey(model)
                                && verdicts.get(model).status() == Status.VALID)
                .ifPresent(order -> {
                    line("");
                    line(PromiseNouns.of(order.model()) + " " + terminal.good("holds") + ": "
                            + order.meaning());
                    for (int i = 0; i < order.operations().size(); i++) {
                        Layout.wrapping(terminal)
                                .line(
                                        "  " + padded((i + 1) + ".", 4),
                                        ControlCharacters.escaped(all.words()
                                                .text(order.operations().get(i))));
                    }
                });
    }

    private String conclusion(List<Finding> deciding) {
        OverallVerdict overall = OverallVerdict.of(deciding);
        String names = ": "
                + (overall.names().size() <= LISTED
                        ? Enumerations.all(PromiseNouns.of(overall.names()))
                        : listed(overall.names()));
        boolean single = overall.names().size() == 1;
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

    private String strongest(Map<String, Verdict> verdicts) {
        List<String> strongest =
                levels.strongest(verdicts, verdict -> verdict.tested() && !notJudged(verdict));
        if (!strongest.isEmpty()) {
            return PromiseNouns.listed(strongest);
        }
        if (verdicts.values().stream().anyMatch(verdict -> verdict.status() == Status.UNKNOWN)) {
            return "not known";
        }
        return verdicts.values().stream().anyMatch(VerdictText::untested)
                ? "none that was tested"
                : "none";
    }

    /** Whether there are several models, which are printed as a map of their relations. */
    private boolean mapped(Map<String, Verdict> verdicts) {
        return verdicts.keySet().stream().filter(levels::has).count() > 1;
    }

    private void map(Map<String, Verdict> verdicts) {
        Map<String, String> names = new LinkedHashMap<>();
        if (mapped(verdicts)) {
            drawn(verdicts.keySet()).forEach((name, drawn) -> {
                if (verdicts.containsKey(name)) {
                    names.put(name, drawn);
                }
            });
        }
        verdicts.keySet().forEach(name -> names.putIfAbsent(name, name));
        int width = names.values().stream().mapToInt(String::length).max().orElse(0);
        names.forEach((name, drawn) -> line("  " + padded(drawn, width) + "  "
                + word(Objects.requireNonNull(verdicts.get(name)))));
    }

    /**
     * The models on the map. There are many isolation levels, so only those that were checked are
     * shown.
     */
    private Map<String, String> drawn(Set<String> judged) {
        return levels == Isolation.MAP ? levels.of(judged).drawn() : levels.drawn();
    }

    /** Explains terms on the map that are not obvious. */
    private void legend(List<Finding> findings) {
        List<Verdict> verdicts = findings.stream().map(Finding::verdict).toList();
        if (verdicts.stream().anyMatch(VerdictText::untested)) {
            line("");
            line("untested: it held, but so it would with an older value in any one answer, as in a"
                    + " history without reads. --json says of each model what was missing.");
        }
        if (verdicts.stream().anyMatch(ReadsOfRegisters::notJudged)) {
            line("");
            line("not judged: a promise about registers, which are only read, written and deleted;"
                    + " here is none.");
        }
    }

    /** Prints the violations that follow from those of weaker models. */
    private void consequences(List<Finding> findings, Map<String, Verdict> verdicts) {
        Map<String, List<String>> byCause = new LinkedHashMap<>();
        Findings.names(findings, Status.INVALID).stream()
                .filter(name -> levels.followsFromWeaker(verdicts, name))
                .forEach(name -> levels.brokenBelow(verdicts, name)
                        .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>())
                                .add(name)));
        if (!byCause.isEmpty()) {
            line("");
        }
        byCause.forEach((cause, names) -> line(listed(names) + " "
                + terminal.bad(Judgement.word(Status.INVALID)) + ", too, since "
                + (names.size() == 1 ? "it implies " : "each implies ") + PromiseNouns.of(cause)
                + "."));
    }

    /** A list of names, shortened if it is long, since the map shows them all. */
    private static String listed(List<String> names) {
        return Enumerations.first(names.size() <= LISTED ? LISTED : 3, PromiseNouns.of(names));
    }

    private static boolean untested(Verdict verdict) {
        return verdict.status() == Status.VALID && !verdict.tested() && !notJudged(verdict);
    }

    private static String reason(Finding finding) {
        Verdict verdict = finding.verdict();
        return Judgement.word(verdict.status()) + ": " + verdict.reason();
    }

    private static String size(History history, ObjectType type) {
        long clients = history.byClient().size();
        boolean oneObject = type == ObjectType.UNIQUE_IDS; // each id is an object of its own here
        return Counts.grouped(history.operations().size(), "operation")
                + size(clients, oneObject ? null : history.keys().size(), history::count);
    }

    /** Counts the transactions of the file: those that were added have no line. */
    private static String size(Transactions transactions) {
        int[] told = IntStream.range(0, transactions.size())
                .filter(transaction -> transactions.line(transaction) > 0)
                .toArray();
        long processes =
                IntStream.of(told).map(transactions::session).distinct().count();
        ToLongFunction<Outcome> count = outcome -> IntStream.of(told)
                .filter(transaction -> transactions.outcome(transaction) == outcome)
                .count();
        return Counts.grouped(told.length, "transaction")
                + size(processes, transactions.keys().size() - 1, count);
    }

    private static String size(
            long processes, @Nullable Integer objects, ToLongFunction<Outcome> count) {
        return " of " + Counts.grouped(processes, "process", "processes")
                + (objects == null ? "" : " on " + Counts.grouped(objects, "object")) + "; "
                + Digits.grouped(count.applyAsLong(Outcome.INFO)) + " of unknown outcome, "
                + Digits.grouped(count.applyAsLong(Outcome.FAIL)) + " failed";
    }

    private String word(Verdict verdict) {
        if (notJudged(verdict)) {
            return terminal.faint("not judged");
        }
        return terminal.coloured(verdict.status(), Judgement.word(verdict.status()))
                + (untested(verdict) ? ", untested" : "");
    }

    /** Prints each reason once, with all models to which it applies. */
    private void reasons(List<Finding> alike) {
        Verdict verdict = alike.getFirst().verdict();
        line("");
        line(alike.stream()
                        .map(Finding::checker)
                        .map(PromiseNouns::of)
                        .collect(Collectors.joining(", "))
                + " " + word(verdict) + ": " + ControlCharacters.escaped(verdict.reason()));
        List<Evidence> all = verdict.evidence();
        all.stream()
                .limit(EVIDENCE_AT_MOST)
                .forEach(piece -> Layout.wrapping(terminal)
                        .line(
                                "  " + padded(place(piece), 12),
                                ControlCharacters.escaped(piece.text())));
        if (all.size() > EVIDENCE_AT_MOST) {
            line("  and " + (all.size() - EVIDENCE_AT_MOST) + " more; --json has all.");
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
        int line = lines.applyAsInt(piece.operation());
        return line > 0 ? "line " + line : levels == Isolation.MAP ? "no line" : "at first";
    }

    private void line(String text) {
        Layout.wrapping(terminal).indented(text);
    }
}
