package dev.anachron.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.Claim;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.explain.story.Explanation;
import dev.anachron.explain.text.Narrator;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.trace.Reason;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No sentence without a check. For each component of each kind of claim, some small run must have a
 * claim that the auditor accepts, and rejects with another value of that component. So a new kind
 * needs a check, and a scenario in {@link #SAMPLES}.
 */
@Tag("long")
class EveryClaimIsCheckedTest {
    private static final Path SAMPLES = Path.of("src/test/resources/dev/anachron/audit");

    /** For the kinds that no file has. */
    private static final List<String> CATALOGUE = List.of(
            "empty-record",
            "second-vote",
            "when-chosen",
            "two-configurations",
            "stale-vote",
            "jam-and-flood",
            "retried-command");

    /** This sample is told without its journal, since users' protocols keep none. */
    private static final String WITHOUT_JOURNAL = "fuzzy-read";

    private static final int OF_A_KIND_IN_A_RUN = 6;

    /** Auditors read the trace many times, so longer runs are left out. */
    private static final long EVENTS_AT_MOST = 12_000;

    private static final long BUDGET = 2_000;

    /** By kind, the components to whose falsification the auditor has not objected yet. */
    private final Map<Class<?>, List<RecordComponent>> unchecked = new LinkedHashMap<>();

    private final Set<Class<?>> sampled = new HashSet<>();
    private final Set<String> problems = new TreeSet<>();

    @Test
    void theAuditorAcceptsTrueClaimsAndRejectsFalsifiedOnes() throws Exception {
        collect(Claim.class);
        sources().stream()
                .flatMap(EveryClaimIsCheckedTest::runs)
                .filter(one -> one.simulated().run().events() <= EVENTS_AT_MOST)
                .sorted(Comparator.comparingLong(one -> one.simulated().run().events()))
                .takeWhile(one -> !unchecked.isEmpty())
                .forEach(this::sample);
        unchecked.forEach((kind, components) -> problems.add(kind.getName()
                + (sampled.contains(kind)
                        ? " may have a false "
                                + components.stream()
                                        .map(RecordComponent::getName)
                                        .toList()
                        : " has no sample")));
        assertThat(problems).isEmpty();
    }

    private void collect(Class<?> kind) {
        if (kind.isRecord()) {
            unchecked.put(kind, new ArrayList<>(List.of(kind.getRecordComponents())));
        } else if (kind.isSealed()) {
            Stream.of(kind.getPermittedSubclasses()).forEach(this::collect);
        } else {
            problems.add(kind.getName() + " is neither a record nor sealed");
        }
    }

    private static List<Source> sources() throws Exception {
        List<Source> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SAMPLES)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                sources.add(
                        new Source(SAMPLES.relativize(file).toString(), Files.readString(file)));
            }
        }
        for (String name : CATALOGUE) {
            sources.add(new Library().find(name));
        }
        return sources;
    }

    private record Sample(String name, Simulated simulated) {}

    private static Stream<Sample> runs(Source source) {
        try {
            Scenario scenario =
                    ScenarioLoader.load(source, Overrides.NONE, new Careless()).scenario();
            return scenario.variants().stream()
                    .map(variant -> new Sample(
                            scenario.name() + ", " + variant.name(),
                            new Simulated(
                                    variant, Simulation.run(variant.setup(), scenario.seed()))));
        } catch (InvalidScenarioException e) {
            return Stream
                    .empty(); // some files are cases for the loader, or for other users' protocols
        }
    }

    private void sample(Sample sample) {
        Judged told = Judgement.within(BUDGET, sample.simulated());
        Map<Class<?>, Integer> tried = new HashMap<>();
        // Only the story of a promise that held tells of a wait in this way.
        told.run().trace().reasons().stream()
                .filter(one -> one.kind() == Reason.Kind.WAITS)
                .limit(1)
                .forEach(reason -> falsify(
                        Reasons.claim(reason, ""),
                        claim -> new PathAuditor(told.run().trace())
                                .isTrue((dev.anachron.explain.Path) claim)));
        Stream.concat(new Stories(told).explained().stream(), Limits.brokenIn(told).stream())
                .distinct()
                .forEach(finding -> sample(sample.name(), told, finding, tried));
    }

    private void sample(String name, Judged judged, Finding finding, Map<Class<?>, Integer> tried) {
        Dossier run = name.startsWith(WITHOUT_JOURNAL)
                ? new Dossier(judged.run().history(), judged.run().trace().withJournal(List.of()))
                : judged.dossier();
        for (Claim claim : within(Explanation.of(finding.verdict(), run)).toList()) {
            Class<?> kind = claim.getClass();
            List<RecordComponent> open = unchecked.get(kind);
            if (open == null || tried.merge(kind, 1, Integer::sum) > OF_A_KIND_IN_A_RUN) {
                continue;
            }
            Auditor auditor = Auditor.of(claim, finding, run);
            Predicate<Claim> isTrue = auditor::isTrue;
            if (!falsify(claim, isTrue)) {
                problems.add(name + ": false " + kind.getSimpleName() + ": "
                        + new Narrator(judged.dossier()).sentence(claim).text());
            }
        }
    }

    /** An auditor may fail to look up what a false claim names, which would fail an audit, too. */
    private static boolean rejects(Predicate<Claim> isTrue, Claim falsified) {
        try {
            return !isTrue.test(falsified);
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** The claims of a story, with those that are parts of others. */
    private static Stream<Claim> within(@Nullable Object value) {
        if (value instanceof Claim claim) {
            return Stream.concat(
                    Stream.of(claim),
                    Stream.of(claim.getClass().getRecordComponents())
                            .flatMap(part -> within(Falsifier.value(claim, part))));
        }
        return value instanceof List<?> list
                ? list.stream().flatMap(EveryClaimIsCheckedTest::within)
                : Stream.empty();
    }

    /** Notes which components of a true claim are checked; false if it is not true. */
    private boolean falsify(Claim claim, Predicate<Claim> isTrue) {
        if (!isTrue.test(claim)) {
            return false;
        }
        sampled.add(claim.getClass());
        unchecked
                .getOrDefault(claim.getClass(), new ArrayList<>())
                .removeIf(component -> Falsifier.falsified(claim, component)
                        .anyMatch(other -> rejects(isTrue, other)));
        unchecked.values().removeIf(List::isEmpty);
        return true;
    }
}
