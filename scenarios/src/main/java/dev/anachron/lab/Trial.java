package dev.anachron.lab;

import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problem;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a test of a cluster with its clients and faults, and asserts promises in runs from many
 * seeds. See {@link Anachron} for an example.
 */
public final class Trial {
    private static final int LAST_SEED = 20;

    private final @Nullable Protocol userProtocol;
    private final String protocol;
    private final int nodes;
    private final List<String> clients = new ArrayList<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> sets = new ArrayList<>();
    private long firstSeed = 1;
    private long lastSeed = LAST_SEED;

    Trial(@Nullable Protocol userProtocol, String protocol, int nodes) {
        this.userProtocol = userProtocol;
        this.protocol = protocol;
        this.nodes = nodes;
    }

    /** Gives a setting of the protocol another value than its default. */
    public Trial set(String setting, String value) {
        return change("cluster.settings." + setting, value);
    }

    /**
     * Changes one value of the scenario by its path, for example {@code duration} to {@code 20s}.
     */
    public Trial change(String path, String value) {
        sets.add(path + "=" + value);
        return this;
    }

    /**
     * Adds clients; the first is c1.
     *
     * @param workload for example {@code register} or {@code counter}
     * @param rate of each, for example {@code 50/s}
     */
    public Trial clients(int count, String workload, String rate) {
        for (int i = 0; i < count; i++) {
            clients.add("  - { name: c" + (clients.size() + 1) + ", workload: " + workload
                    + ", rate: " + rate + " }\n");
        }
        return this;
    }

    /** A fault begins at that moment. */
    public Moment at(String moment) {
        return new Moment(this, moment);
    }

    Trial fault(String yaml) {
        faults.add("  - " + yaml + "\n");
        return this;
    }

    /** Runs it from each of these seeds, instead of 1 to 20. */
    public Trial seeds(long first, long last) {
        if (first > last) {
            throw new IllegalArgumentException("no seed lies between " + first + " and " + last);
        }
        firstSeed = first;
        lastSeed = last;
        return this;
    }

    /**
     * Fails if a run breaks one of the promises, with the story and the page of that run. It also
     * fails if no run tested a promise.
     */
    public void assertHolds(String... promises) {
        TrialRunner runner = new TrialRunner(promises);
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            runner.judge(load(seed, promises));
        }
        runner.allTested();
    }

    /**
     * Fails if no seed breaks the promise: for a test that finds a known mistake. The message says
     * whether the promise held, was undecided or untested, or does not apply.
     */
    public void assertBreaks(String promise) {
        TrialRunner runner = new TrialRunner(promise);
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            if (runner.isBroken(load(seed, promise))) {
                return;
            }
        }
        runner.allDecided();
        runner.allTested();
        throw new AssertionError(promise + " is not violated with any seed between " + firstSeed
                + " and " + lastSeed);
    }

    /**
     * Hunts for faults under which the cluster breaks a promise, stalls or throws an exception. It
     * fails with the smallest such scenario, its story and its page. The hunt has the first of the
     * seeds, and leaves out the faults of this trial.
     *
     * @param promises the only ones to judge; without any, those of the protocol, {@code liveness}
     *     and {@code no-exceptions}
     */
    public void assertSurvivesHunt(long runs, String... promises) {
        Loaded loaded = load(firstSeed);
        EditableScenario draft = EditableScenario.of(
                loaded.variantYaml(loaded.scenario().variants().getFirst().name()),
                userProtocol == null ? Catalogues.standard() : Catalogues.with(userProtocol));
        new TrialHunt(draft, List.of(promises)).assertNoFinding(firstSeed, runs);
    }

    /** Rules of single steps are checked only if the scenario expects them. */
    private Loaded load(long seed, String... promises) {
        List<String> changes = new ArrayList<>(sets);
        Stream.of(promises)
                .filter(name -> Checkers.isStepRule(SubjectNames.parse(name)))
                .forEach(rule -> changes.add("expect." + rule + "=holds"));
        String yaml = yaml();
        Source source = new Source(protocol, yaml);
        Overrides overrides = new Overrides(changes, seed, List.of());
        try {
            return userProtocol == null
                    ? ScenarioLoader.load(source, overrides)
                    : ScenarioLoader.load(source, overrides, userProtocol);
        } catch (InvalidScenarioException e) {
            String problems =
                    e.problems().stream().map(Problem::toString).collect(Collectors.joining("\n"));
            throw new IllegalArgumentException(problems + "\nThe scenario is:\n" + yaml, e);
        }
    }

    /**
     * The scenario that is run, without the changes of {@link #set} and {@link #change}, ready for
     * {@code anachron run}.
     */
    public String yaml() {
        String clientList = clients.isEmpty() ? "" : "clients:\n" + String.join("", clients);
        String faultList = faults.isEmpty() ? "" : "faults:\n" + String.join("", faults);
        return Stream.of(
                        "name: " + protocol + "-test\n",
                        "question: Does " + protocol + " keep its promises?\n",
                        "duration: 10s\n",
                        "cluster: { " + (isSystem() ? "system: " : "protocol: ") + protocol
                                + ", nodes: " + nodes + " }\n",
                        clientList,
                        faultList)
                .collect(Collectors.joining());
    }

    private boolean isSystem() {
        return userProtocol == null
                && SystemProfile.NAMES.contains(protocol)
                && Protocols.ALL.stream().noneMatch(builtIn -> builtIn.name().equals(protocol));
    }
}
