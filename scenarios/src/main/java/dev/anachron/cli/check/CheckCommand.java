package dev.anachron.cli.check;

import dev.anachron.base.ControlCharacters;
import dev.anachron.check.SerialOrder;
import dev.anachron.check.Verdict;
import dev.anachron.cli.result.ResultSearch;
import dev.anachron.cli.terminal.Browser;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.histories.Format;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.TimeUnit;
import dev.anachron.histories.Workload;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.JepsenFolder;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.StoredTransactions;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.histories.file.TransactionFile.Single;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.EarlierResults;
import dev.anachron.result.HistoryFolder;
import dev.anachron.result.HistoryJson;
import dev.anachron.result.InputFiles;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.StoredResult;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.FileReport;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.run.Judgement;
import dev.anachron.run.Shell;
import dev.anachron.run.TransactionJudgement;
import dev.anachron.run.Version;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron check}: finds and reads a recorded history of operations or transactions, judges
 * it, and shows the verdicts as text, JSON or a page.
 */
@Command(
        name = "check",
        description = "Judges a history by all consistency models that need no other data.")
public final class CheckCommand extends Subcommand {
    @Parameters(
            paramLabel = "HISTORY",
            description =
                    "Jepsen's history.edn, history.txt, log or store folder, its events in JSON,"
                            + " Porcupine's key-value text, Plume's text, Anachron's history.jsonl or result folder; a history as written in class; also"
                            + " compressed by gzip.")
    Path history;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "Its format: jepsen, porcupine-kv, plume, anachron, lines, lanes, or auto (the default), which"
                            + " looks at the content.")
    String format = "auto";

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description =
                    "The type of its objects: register, cas-register, counter, set, list-append,"
                            + " kv, lock, queue, unordered-queue, unique-ids; for transactions"
                            + " list-append, rw-register, bank, monotonic, dirty-reads, g2; or auto (the"
                            + " default), which looks at the operations.")
    String model = "auto";

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description =
                    "The initial value of all its objects, in EDN: 0, [1 2], #{1 2}, \"a\", or as in lanes; by"
                            + " default they are empty, and counters are zero.")
    @Nullable
    String initial;

    @Option(
            names = "--time-unit",
            paramLabel = "UNIT",
            description = "The unit of :time in its events: ns (the default), us, ms or s.")
    @Nullable
    String timeUnit;

    @Option(
            names = "--level",
            paramLabel = "NAME",
            description = "Judge by this model only, which then decides the exit code; may be"
                    + " repeated. By default all are shown, and linearizable decides; for sets that"
                    + " only grow and queues that were emptied, nothing-lost does; for"
                    + " transactions, strict-serializable.")
    List<String> levels = List.of();

    @Option(
            names = "--budget",
            paramLabel = "N",
            description =
                    "The greatest number of steps of a search, after which it is undecided; by default two"
                            + " million, and 200 million for transactions.")
    @Nullable
    Long budget;

    @Option(
            names = "--variant",
            paramLabel = "NAME",
            description = "The variant of a result; by default the first.")
    @Nullable
    String variant;

    @Option(names = "--json", description = "Print the verdicts as JSON and nothing else.")
    boolean json;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write a report with a picture, charts and numbers into this folder.")
    @Nullable
    Path out;

    @Option(
            names = "--open",
            description =
                    "Open the report in the browser; without --out it goes to out/check/<file>.")
    boolean open;

    /** Sentences about what was passed over, and how the history was understood. */
    private final List<String> notes = new ArrayList<>();

    /** The promises that the run broke, if the history is that of a result. */
    private List<String> brokenInRun = List.of();

    @Override
    public Integer call() throws Exception {
        levels = levels.stream().map(LevelNames::ours).toList();
        levels.forEach(this::checkLevel);
        if (budget != null && budget < 1) {
            throw usage("--budget " + budget + "; expected 1 or more");
        }
        Terminal terminal = terminal();
        ResultSearch.refuseScenario(history, "check");
        Path file = file();
        HistoryFile.As options = readingOptions();
        if (open && out == null) {
            out = Path.of("out", "check", name());
            InputFiles.setOrigin(EarlierResults.nameOf(file, name()), List.of());
        }
        if (out != null) {
            HistoryFolder.check(out, name());
            mayReplace(out);
        }
        Rereadable content = new Rereadable(file);
        JudgedFile judged = WorkLine.during(terminal, "judging", () -> {
            ReadTransactions transactions = transactions(file, content, options);
            return transactions != null
                    ? judged(transactions, terminal)
                    : judged(content, options, terminal);
        });
        return conclude(judged, terminal);
    }

    /**
     * The verdicts on a file of operations or of transactions, with the three ways to show them.
     */
    private record JudgedFile(
            List<Finding> findings,
            List<Finding> deciding,
            HistoryJson json,
            Supplier<VerdictText> text,
            Supplier<FileReport> report) {}

    /**
     * The findings on the file with another initial value; none if its objects cannot have that.
     */
    private List<Finding> withInitial(Rereadable content, HistoryFile.As options, String value) {
        try {
            HistoryFile.As other =
                    new HistoryFile.As(options.format(), options.type(), value, options.timeUnit());
            return HistoryJudgement.of(HistoryFile.read(content, other), asked(), budget);
        } catch (IllFormedHistoryException e) {
            return List.of();
        }
    }

    private JudgedFile judged(Rereadable content, HistoryFile.As options, Terminal terminal)
            throws IllFormedHistoryException {
        ReadHistory read = FileWords.appliedTo(HistoryFile.read(content, options));

        notes.addAll(read.notes());
        List<Finding> unhinted = undecidedIfNoSuccess(
                read.told().count(Outcome.OK), HistoryJudgement.of(read, asked(), budget));
        // Models that were not asked for are judged only if that costs next to nothing.
        ViolationHints hints = new ViolationHints(
                read,
                value -> withInitial(content, options, value),
                () -> !levels.isEmpty() && SerialOrder.isSmall(read.history())
                        ? HistoryJudgement.of(read, AskedPromises.all(), budget)
                        : unhinted);
        List<Finding> findings = unhinted.stream().map(hints::addedTo).toList();
        return new JudgedFile(
                findings,
                HistoryJudgement.deciding(findings, asked()),
                new HistoryJson(
                        read.format().text(), read.type().text(), "operations", read.told()::count),
                () -> new VerdictText(terminal, read),
                () -> FileReport.of(read, notes, FileWords.of(read)::label));
    }

    /** A store that never answers breaks no model, but must not pass a build. */
    private static List<Finding> undecidedIfNoSuccess(long successes, List<Finding> findings) {
        return findings.stream()
                .map(finding -> successes > 0 || finding.status() == Verdict.Status.INVALID
                        ? finding
                        : Judgement.revised(finding, Verdict.unknown("No operation succeeded.")))
                .toList();
    }

    /** Shows the verdicts, and returns the exit code. */
    private int conclude(JudgedFile judged, Terminal terminal) throws CannotWriteException {
        List<String> unjudged = brokenInRun.stream()
                .filter(name -> judged.findings().stream()
                        .noneMatch(finding -> finding.subject().key().equals(name)))
                .toList();
        if (levels.isEmpty() && !unjudged.isEmpty()) {
            notes.add("Not judged here, but violated in the run: " + String.join(", ", unjudged)
                    + ".");
        }
        if (json) {
            terminal.out()
                    .print(judged.json()
                            .text(Version.text(), history.toString(), judged.findings(), notes));
        } else {
            judged.text().get().print(notes, judged.findings(), judged.deciding());
        }
        if (out != null) {
            report(judged, out, terminal);
        }
        return switch (HistoryJudgement.worst(judged.deciding())) {
            case VALID -> Exit.OK;
            case INVALID -> Exit.NOT_MET;
            case UNKNOWN -> Exit.UNDECIDED;
        };
    }

    private String name() {
        return Objects.toString(history.toAbsolutePath().normalize().getFileName(), "history");
    }

    private void report(JudgedFile judged, Path folder, Terminal terminal)
            throws CannotWriteException {
        terminal.out().flush();
        String command = spec.root().commandLine().getParseResult().originalArgs().stream()
                .map(Shell::quoted)
                .collect(Collectors.joining(" ", "anachron ", ""));
        var files = WorkLine.during(terminal, "writing the page", () -> {
            FileReport report = judged.report().get();
            return HistoryFolder.files(report.with(
                    name(), judged.findings(), judged.deciding(), Version.text(), command));
        });
        HistoryFolder.write(folder, name(), files);
        Path page = folder.resolve(ResultFiles.PAGE);
        if (!json) {
            terminal.line("");
            terminal.line("Report: " + ControlCharacters.escaped(page.toString()));
        }
        if (open) {
            Browser.open(page, terminal);
        }
    }

    /** Checks the name of a level before a long history is read. */
    private void checkLevel(String name) {
        Promise stronger = LevelNames.stronger(name);
        if (stronger != null) {
            throw usage(
                    "--level " + name + " is a level of Elle that is not judged here; it holds if "
                            + stronger.key() + " does");
        }
        if (TransactionJudgement.level(name) == null) {
            checkName("level", name, allLevels());
        }
    }

    /** The promises that {@code --level} names for a history of single operations. */
    private AskedPromises asked() {
        return levels.isEmpty()
                ? AskedPromises.all()
                : new AskedPromises.Only(
                        levels.stream().map(this::ofSingleOperations).toList());
    }

    private Promise ofSingleOperations(String level) {
        return Promise.named(level)
                .filter(HistoryJudgement.PROMISES::contains)
                .orElseThrow(() -> usage(
                        "--level " + level + " is a promise about transactions, and " + history
                                + " has single operations; expected one of "
                                + String.join(", ", Subject.keys(HistoryJudgement.PROMISES))));
    }

    private static List<String> allLevels() {
        return Stream.concat(
                        HistoryJudgement.PROMISES.stream(), TransactionJudgement.levels().stream())
                .map(Promise::key)
                .toList();
    }

    /**
     * The history as transactions; null if it has none, or if only promises about single operations
     * are requested.
     */
    private @Nullable ReadTransactions transactions(
            Path file, Rereadable content, HistoryFile.As options)
            throws IllFormedHistoryException, DamagedResultException {
        Single single = levels.isEmpty()
                ? Single.UNNAMED
                : levels.stream().noneMatch(Subject.keys(HistoryJudgement.PROMISES)::contains)
                        ? Single.ALL
                        : Single.NONE;
        Workload workload = Workload.of(model);
        if (usesRecordedTransactions() && StoredTransactions.are(file)) {
            return StoredTransactions.read(file, options);
        }
        return workload == null && options.type() != ObjectType.AUTO
                ? null
                : TransactionFile.read(content, options, workload, single);
    }

    private JudgedFile judged(ReadTransactions read, Terminal terminal) {
        List<Promise> possible = TransactionJudgement.levels(read.workload());
        List<Promise> asked = new ArrayList<>();
        for (String name : levels) {
            Promise level = TransactionJudgement.level(name);
            if (level == null || !possible.contains(level)) {
                throw usage("--level " + name + " is a promise about "
                        + (level == null ? "single operations" : "banks") + ", and "
                        + history + " has " + read.workload().title()
                        + "; expected one of " + String.join(", ", Subject.keys(possible)));
            }
            asked.add(level);
        }
        List<Finding> findings = undecidedIfNoSuccess(
                read.transactions().count(Outcome.OK),
                TransactionJudgement.of(read, asked, budget));
        notes.addAll(read.notes());
        return new JudgedFile(
                findings,
                TransactionJudgement.deciding(read.order(), findings, asked),
                new HistoryJson(
                        read.format().text(),
                        read.workload().text(),
                        "transactions",
                        read.transactions()::count),
                () -> new VerdictText(terminal, read),
                () -> FileReport.of(read, notes));
    }

    private HistoryFile.As readingOptions() {
        checkName("format", format, Format.names());
        if (timeUnit != null && TimeUnit.of(timeUnit) == null) {
            checkName("unit of time", timeUnit, TimeUnit.names());
        }
        List<String> models = Stream.concat(ObjectType.names().stream(), Workload.names().stream())
                .distinct()
                .toList();
        checkName("model", model, models);
        return new HistoryFile.As(
                Stream.of(Format.values())
                        .filter(candidate -> candidate.text().equals(format))
                        .findFirst()
                        .orElseThrow(),
                Stream.of(ObjectType.values())
                        .filter(objectType -> objectType.text().equals(model))
                        .findFirst()
                        .orElse(ObjectType.AUTO),
                initial,
                timeUnit == null ? null : TimeUnit.of(timeUnit));
    }

    /** Names the variants that the verdict does not cover, unless the user chose one. */
    private void noteOtherVariants(StoredResult stored) throws DamagedResultException {
        if (variant != null || stored.variants().size() < 2) {
            return;
        }
        String judged = stored.variant(null).name();
        List<String> others = stored.variants().stream()
                .map(StoredResult.Variant::name)
                .filter(name -> !name.equals(judged))
                .toList();
        notes.add("Only variant " + judged + " was judged. Not judged: " + String.join(", ", others)
                + "; add --variant " + others.getFirst()
                + (others.size() == 1 ? " to judge it." : " or another name to judge one."));
    }

    private void checkName(String what, String name, List<String> possible) {
        if (!possible.contains(name)) {
            throw unknown(what, name, possible);
        }
    }

    /** The file with the history. For a result, this is the history of one variant. */
    private Path file() throws DamagedResultException, IOException, IllFormedHistoryException {
        Path name = history.getFileName();
        boolean folder = Files.isDirectory(history);
        if (!folder && (name == null || !name.toString().equals(JepsenFolder.RESULT))) {
            if (variant != null) {
                throw usage("--variant " + variant + ", but " + history
                        + " is no result; only a result has variants");
            }
            return history;
        }
        if (folder && !Files.exists(history.resolve(JepsenFolder.RESULT))) {
            Path stored = fileOfJepsen();
            if (stored != null) {
                return stored.endsWith(JepsenFolder.RESULT) ? fileOfResult(stored) : stored;
            }
        }
        Path parent = history.toAbsolutePath().normalize().getParent();
        if (folder
                && parent != null
                && !Files.exists(history.resolve(JepsenFolder.RESULT))
                && Files.exists(parent.resolve(JepsenFolder.RESULT))) {
            throw usage(
                    history + " is a part of a result; expected the result and --variant " + name);
        }
        return fileOfResult(history);
    }

    private Path fileOfResult(Path result) throws DamagedResultException {
        StoredResult stored = StoredResult.read(result);
        noteOtherVariants(stored);
        brokenInRun = stored.variant(variant).broken();
        Path operations = stored.historyFile(stored.variant(variant));
        return !usesRecordedTransactions() && StoredTransactions.are(operations)
                ? operations.resolveSibling("history.edn")
                : operations;
    }

    /**
     * Whether a result's transactions are read from Anachron's own record, and not from its
     * {@code history.edn}.
     */
    private boolean usesRecordedTransactions() {
        return List.of("auto", Format.ANACHRON.text()).contains(format)
                && model.equals("auto")
                && initial == null;
    }

    /**
     * The history in a folder of Jepsen; null for other folders. One with {@code history.jsonl} is
     * Anachron's, although it also has a {@code history.edn}.
     */
    private @Nullable Path fileOfJepsen() throws IOException, IllFormedHistoryException {
        return Files.exists(history.resolve("history.jsonl"))
                ? null
                : JepsenFolder.historyIn(history);
    }
}
