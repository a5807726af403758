package dev.anachron.cli.run;

import dev.anachron.base.SimTime;
import dev.anachron.cli.terminal.Browser;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.page.RealView;
import dev.anachron.report.real.RealComparison;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.HistoryFolder;
import dev.anachron.result.RealFiles;
import dev.anachron.result.ResultFolder;
import dev.anachron.run.Runs;
import dev.anachron.run.Version;
import dev.anachron.run.real.RealModule;
import dev.anachron.run.real.RealServers;
import dev.anachron.run.real.RealServersException;
import dev.anachron.run.real.RealVariant;
import dev.anachron.scenario.Scenario;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * {@code anachron run --on real}: runs each variant on real servers, and compares it with the
 * simulation.
 */
final class RunOnReal {
    private static final int RUNS_AT_MOST = 100;
    private static final List<String> ONLY_SIMULATED = List.of(
            "--blame", "--blame-messages", "--odds", "--charts", "--svg", "--lesson", "--with");

    private final RunCommand options;
    private final Terminal terminal;
    private final long runs;

    RunOnReal(RunCommand options) {
        this.options = options;
        this.terminal = options.terminal();
        this.runs = Objects.requireNonNullElse(options.runs, 1L);
    }

    int call() throws Exception {
        checkOptions();
        Loaded loaded = options.arguments.load();
        Scenario scenario = loaded.scenario();
        Path folder = options.out == null
                ? options.arguments.defaultFolder(scenario.name(), "real", terminal)
                : options.out;
        options.mayReplace(folder);
        HistoryFolder.check(folder, scenario.name());
        List<RealVariant> variants = runnable(scenario, ResultFolder.nearest(folder));
        options.arguments.headline(terminal, !options.json).begins(scenario);
        Runs.Maker maker = new Runs.Maker(
                Version.text(),
                options.arguments.command("run", scenario.seed(), options.arguments.variants)
                        + " --on real" + (runs == 1 ? "" : " --runs " + runs));
        List<RealComparison.Variant> compared = new ArrayList<>();
        try {
            for (RealVariant variant : variants) {
                compared.add(run(variant, scenario.seed(), maker));
            }
        } finally {
            // Real runs cannot be repeated, so they are kept even if a later server does not start.
            if (!compared.isEmpty()) {
                write(
                        new RealComparison(scenario, maker.version(), maker.command(), compared),
                        folder);
            }
        }
        List<RealComparison.Expected> expected = compared.stream()
                .flatMap(comparison -> comparison.expectations().stream())
                .toList();
        if (expected.stream().anyMatch(RealComparison.Expected::isRefuted)) {
            return Exit.NOT_MET;
        }
        return expected.stream().anyMatch(expectation -> expectation.results().isEmpty())
                ? Exit.UNDECIDED
                : Exit.OK;
    }

    private void checkOptions() {
        for (String option : ONLY_SIMULATED) {
            if (options.spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw options.usage(
                        option + " is for simulated runs; expected none with --on real");
            }
        }
        if (runs < 1 || runs > RUNS_AT_MOST) {
            throw options.usage("--runs " + runs + "; expected 1 to " + RUNS_AT_MOST);
        }
    }

    /** The variants with a real system. All are checked before any server starts. */
    private List<RealVariant> runnable(Scenario scenario, Path scratch)
            throws RealServersException, InvalidScenarioException, UnknownScenarioException {
        RealServers servers = RealModule.load();
        Map<String, Mapping> trees = options.arguments.trees();
        Problems problems = new Problems();
        List<RealVariant> runnable = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (Scenario.Variant variant : scenario.variants()) {
            Mapping tree = Objects.requireNonNull(trees.get(variant.name()));
            SystemProfile profile = SystemInPlace.profile(tree, problems);
            if (profile != null && servers.systems().contains(profile.name())) {
                runnable.add(new RealVariant(variant, tree, profile, servers, scratch));
            } else {
                skipped.add(variant.name());
            }
        }
        String needs = "--on real needs a cluster whose 'system' is one of "
                + String.join(", ", servers.systems());
        if (runnable.isEmpty()) {
            problems.add(
                    Objects.requireNonNull(trees.values().iterator().next().find("cluster"))
                            .place(),
                    needs + "; for an example, see 'anachron show etcd-reads'");
        }
        runnable.forEach(variant -> variant.check(scenario.seed(), problems));
        InvalidScenarioException.throwIfAny(problems);
        for (RealVariant variant : runnable) {
            servers.version(variant.profile().name());
        }
        if (!skipped.isEmpty()) {
            terminal.remark("Not run: " + String.join(", ", skipped) + ", since " + needs + ".");
        }
        return runnable;
    }

    private RealComparison.Variant run(RealVariant variant, long seed, Runs.Maker maker)
            throws RealServersException, InterruptedException {
        List<RealComparison.RealRun> real = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            terminal.remark(variant.variant().name() + ": real run " + (i + 1) + " of " + runs
                    + ", for " + SimTime.span(variant.variant().setup().durationNanos()));
            real.add(variant.runReal(seed + i, maker));
        }
        RealComparison.Variant compared = variant.compare(real, seed);
        if (!options.json) {
            print(compared);
        }
        return compared;
    }

    private void print(RealComparison.Variant variant) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of(
                variant.name(),
                RealView.realHeading(variant),
                RealView.simulatedHeading(variant),
                ""));
        Stream.concat(
                        RealView.rows(variant).stream(),
                        options.details ? RealView.otherPromises(variant).stream() : Stream.empty())
                .forEach(row -> table.add(List.of(
                        row.name(), row.real(), row.simulated(), row.agreement().word())));
        terminal.line("");
        Layout.unlimited(terminal).table(table);
        RealView.expectations(variant).forEach(terminal::line);
        terminal.out().flush();
    }

    private void write(RealComparison comparison, Path folder) throws CannotWriteException {
        HistoryFolder.write(
                folder, comparison.scenario().name(), RealFiles.of(comparison, !options.noReport));
        Path page = folder.resolve("report.html");
        if (options.json) {
            terminal.out().print(RealFiles.json(comparison));
        } else {
            terminal.line("");
            terminal.line(options.noReport ? "Result: " + folder : "Report: " + page);
            Layout.wrapping(terminal)
                    .line(RealView.answer(comparison) + " " + RealView.UNREPEATABLE);
        }
        if (options.open) {
            Browser.open(page, terminal);
        }
    }
}
