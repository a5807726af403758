package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.nemesis.RandomFault;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns a hunt's experiments into set-ups. It caches parsed configurations and faults, since most
 * are shared with earlier experiments.
 */
final class ExperimentReader {
    /** Later than any fault. */
    private static final String LONG_ENOUGH = "1000h";

    private final HuntedScenario hunted;
    private final IdentityHashMap<Configuration, VariantContent> contents = new IdentityHashMap<>();
    private final IdentityHashMap<RandomFault, PlannedFault> faults = new IdentityHashMap<>();

    ExperimentReader(HuntedScenario hunted) {
        this.hunted = hunted;
    }

    /** The set-up of the experiment's {@link Experiment#draft draft}; empty if that is invalid. */
    Optional<Setup> setup(Experiment experiment) {
        Configuration configuration = experiment.configuration();
        // In a system, a first fault that is a timeout also changes who leads first.
        boolean choosesLeader = experiment.faults().stream()
                .limit(1)
                .anyMatch(fault -> fault.kind() == RandomFaultKind.TIMEOUT);
        VariantContent content = configuration.finalReads()
                        || hunted.hasFinalReads()
                        || hunted.hasRefusals
                        || choosesLeader
                ? null
                : contents.computeIfAbsent(configuration, ExperimentReader::content);
        if (content == null) {
            return experiment.draft(hunted).setup();
        }
        List<RandomFault> unread = experiment.faults().stream()
                .filter(fault -> !faults.containsKey(fault))
                .toList();
        List<PlannedFault> read = content.reader()
                .otherFaults(TREES.of(unread.stream().map(RandomFault::tree).toList()))
                .orElse(null);
        if (read == null) {
            return Optional.empty();
        }
        for (int i = 0; i < read.size(); i++) {
            faults.put(unread.get(i), read.get(i));
        }
        long durationNanos = experiment.durationNanos(hunted);
        List<PlannedFault> planned =
                experiment.faults().stream().map(faults::get).toList();
        // A delay that lasts the whole run also changes the default timeouts.
        return planned.stream().anyMatch(fault -> fault.delaysAllOf(durationNanos))
                ? experiment.draft(hunted).setup()
                : Optional.ofNullable(content.setup())
                        .map(calm -> calm.lasting(durationNanos).with(planned));
    }

    private static @Nullable VariantContent content(Configuration configuration) {
        try {
            return configuration
                    .draft()
                    .withText("duration", LONG_ENOUGH)
                    .content(ScenarioReader.SEED);
        } catch (InvalidScenarioException e) {
            return null;
        }
    }
}
