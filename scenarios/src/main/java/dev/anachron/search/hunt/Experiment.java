package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.yaml.Quantities;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The plan of one run of a hunt, which can be written as a scenario.
 *
 * @param faults in the order of their {@code at}
 * @param endNanos the moment after which no fault starts, or starts to wait for its event
 */
record Experiment(Configuration configuration, long seed, List<RandomFault> faults, long endNanos) {

    private static final int KEYS_AT_MOST = 4;

    Experiment {
        faults = faults.stream()
                .sorted(Comparator.comparingLong(RandomFault::atNanos))
                .toList();
    }

    static long drawSeed(RandomStream random) {
        return random.between(1, 999_999);
    }

    /**
     * The length of the run, which is enough for faults that strike late, and for the quiet time
     * after them.
     */
    long durationNanos(HuntedScenario hunted) {
        return endNanos + hunted.aftermathNanos();
    }

    /**
     * This experiment without the kind of faults that the scenario's system refuses, if that makes
     * it valid.
     */
    Experiment accepted(HuntedScenario hunted) {
        if (!hunted.hasRefusals || draft(hunted).setup().isPresent()) {
            return this;
        }
        return faults.stream()
                .map(RandomFault::kind)
                .distinct()
                .map(this::without)
                .filter(fewer -> fewer.draft(hunted).setup().isPresent())
                .findFirst()
                .orElse(this);
    }

    private Experiment without(RandomFaultKind kind) {
        return new Experiment(
                configuration,
                seed,
                faults.stream().filter(fault -> fault.kind() != kind).toList(),
                endNanos);
    }

    /** The experiment as a scenario. */
    EditableScenario draft(HuntedScenario hunted) {
        EditableScenario draft = configuration
                .draft()
                .with("seed", TREES.of(seed))
                .with("duration", TREES.of(Quantities.durationText(durationNanos(hunted))));
        long lastNanos =
                faults.stream().mapToLong(RandomFault::atNanos).reduce(endNanos, Math::max);
        Optional<EditableScenario> asWritten =
                hunted.withFinalReads(draft, lastNanos + hunted.longestTimeoutNanos());
        if (asWritten.isPresent()) {
            draft = asWritten.get();
        } else if (configuration.finalReads()) {
            Set<String> keys = hunted.calibration.commands().stream()
                    .map(Command::key)
                    .distinct()
                    .limit(KEYS_AT_MOST)
                    .collect(Collectors.toCollection(TreeSet::new));
            draft = Load.withFinalReads(
                    draft,
                    configuration.calm(),
                    keys,
                    endNanos,
                    endNanos + Math.max(hunted.quietNanos(), Convergence.QUIET_NANOS) * 3 / 2);
        }
        return faults.isEmpty()
                ? draft
                : draft.with(
                        "faults",
                        TREES.of(faults.stream().map(RandomFault::tree).toList()));
    }
}
