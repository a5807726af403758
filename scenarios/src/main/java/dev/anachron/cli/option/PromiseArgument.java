package dev.anachron.cli.option;

import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.cli.terminal.WorkLine;
import dev.anachron.load.Loaded;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.NoStorms;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.run.Judgement;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.NothingBrokenException;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Subject;
import dev.anachron.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The option {@code --promise} of {@code blame}, {@code shrink} and {@code odds}. It also runs the
 * scenario to find the variants that violate this promise.
 */
public final class PromiseArgument {
    @Option(
            names = "--promise",
            paramLabel = "NAME",
            converter = PromiseConverter.class,
            description = "The violated promise to examine; by default the first that 'run' lists.")
    @Nullable
    Subject promise;

    /** A variant with the promise that it broke. */
    public record Broken(Judged judged, Finding finding) {}

    /** Runs the scenario, and returns the variants that broke the promise: at least one. */
    public List<Broken> run(
            ScenarioArguments arguments, Loaded loaded, TraceStores stores, Terminal terminal)
            throws NothingBrokenException {
        List<Simulated> runs = Runs.simulate(
                loaded.scenario(),
                Runs.Simulator.keeping(stores),
                arguments.headline(terminal, true));
        List<Judged> variants =
                WorkLine.during(terminal, "judging", () -> Judgement.check(runs)).stream()
                        .map(judged -> promise == null ? judged : Judgement.asking(promise, judged))
                        .toList();
        List<Broken> broken = RunSummary.of(loaded.scenario(), variants).applyTo(variants).stream()
                .flatMap(judged ->
                        broken(judged).map(finding -> new Broken(judged, finding)).stream())
                .toList();
        if (broken.isEmpty()) {
            throw nothingBroken(arguments, loaded.scenario().seed());
        }
        return broken;
    }

    /** The violated promise of a variant; empty if it kept the selected one. */
    private Optional<Finding> broken(Judged judged) {
        return promise == null
                ? ViolationRanking.mostTelling(judged)
                : Stream.concat(judged.findings().stream(), Limits.brokenIn(judged).stream())
                        .filter(finding -> finding.subject().equals(promise))
                        .filter(finding -> finding.verdict().status() == Status.INVALID)
                        .findFirst();
    }

    /** The promise in a few words: the name of a checker, or a number with its limit. */
    public static String text(Judged judged, Finding finding) {
        return Limits.brokenIn(judged).contains(finding)
                ? finding.definition()
                : finding.subject().key();
    }

    /** The error for a scenario in which no variant broke the promise. */
    private NothingBrokenException nothingBroken(ScenarioArguments arguments, long seed) {
        String what = promise == null ? "no promise is" : promise.key() + " is not";
        String where = arguments.variants.isEmpty()
                ? ""
                : " in " + String.join(" and ", arguments.variants);
        return new NothingBrokenException(arguments.scenario + " shows no violation from seed "
                + seed + ": " + what + " violated" + where + "; a seed with one is found by: "
                + Shell.command(
                        "anachron sweep " + Shell.quoted(arguments.scenario),
                        arguments.variants,
                        arguments.sets));
    }

    /** Accepts the names of checkers. */
    static final class PromiseConverter implements ITypeConverter<Subject> {
        @Override
        public Subject convert(String value) {
            List<String> names = NoStorms.withAllCheckers().stream()
                    .map(checker -> checker.promise().key())
                    .toList();
            if (Measures.named(value).isEmpty() && !names.contains(value)) {
                throw new TypeConversionException(
                        "'" + value + "' is no promise" + Nearest.expectation(value, names));
            }
            return SubjectNames.parse(value);
        }
    }
}
