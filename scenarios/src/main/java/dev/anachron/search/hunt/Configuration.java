package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.RandomStream;
import dev.anachron.fault.link.Replay;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.Parties;
import dev.anachron.scenario.Setup;
import dev.anachron.search.hunt.RequiredPromises.Obligation;
import dev.anachron.spi.FailureMode;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The randomly drawn part of a hunt's experiment that stays when its faults vary: cluster size,
 * settings, latency, clients and allowed kinds of faults.
 *
 * @param draft the scenario without faults
 * @param calm the set-up from which the draft was made, with the same parties
 * @param kinds the kinds of faults that the cluster must survive, each as often as it is to be
 *     drawn
 * @param traitors the nodes that may lie
 * @param finalReads whether the run ends with reads at every node
 * @param damagesDisks whether disks may lose what they have saved
 */
record Configuration(
        EditableScenario draft,
        Setup calm,
        TimeScales scales,
        List<RandomFaultKind> kinds,
        List<String> traitors,
        boolean finalReads,
        boolean damagesDisks) {

    /**
     * The share of configurations whose clients retry as written, since the hunt's retries can hide
     * a lost request.
     */
    private static final double WRITTEN_RETRIES = 0.15;

    static Configuration draw(HuntedScenario hunted, RandomStream random) {
        HuntedScenario.Size size =
                random.chance(0.3) ? hunted.sizes.getFirst() : random.pick(hunted.sizes);
        EditableScenario draft = size.draft();
        for (Map.Entry<String, List<String>> setting : hunted.varied.entrySet()) {
            draft = draft.with(
                    "cluster.settings." + setting.getKey(),
                    TREES.of(random.pick(setting.getValue())));
        }
        Setup calm = hunted.varied.isEmpty() ? size.setup() : draft.setup().orElse(size.setup());
        for (Map.Entry<String, List<String>> free : hunted.thresholds.entrySet()) {
            if (random.chance(0.4)) {
                draft = draft.withText(
                        "cluster.settings." + free.getKey(), random.pick(free.getValue()));
            }
        }
        Obligation obligation = obligation(hunted, calm, random);
        TimeScales scales = TimeScales.draw(hunted, random);
        // The clients' timeouts are meant for the written latency, so that stays with them.
        boolean writtenTimes = random.chance(WRITTEN_RETRIES);
        if (!hunted.scope.keeps(Scope.Part.LATENCY)
                && !writtenTimes
                && obligation.tolerated().contains(FailureMode.DELAY)) {
            draft = draft.with(
                    "network.latency", scales.latency(hunted.timeoutsNanos.getFirst(), random));
        }
        Set<FailureMode> tolerated = new TreeSet<>(obligation.tolerated());
        // Such a protocol need not recover from reordering, so only runs without it test that it
        // recovers.
        if (calm.cluster().protocol().reliesOnOrder()
                && hunted.scope.faults().isEmpty()
                && random.chance(0.5)) {
            tolerated.remove(FailureMode.REORDERING);
        }
        // Such a crash voids the obligation's promises, so it comes only on request.
        if (calm.cluster().work().crashLosesWrites()
                && hunted.scope.faults().isEmpty()
                && !obligation.promises().isEmpty()
                && !tolerated.contains(FailureMode.STORAGE_LOSS)) {
            tolerated.remove(FailureMode.CRASH);
        }
        // Kinds that the user names are equally important.
        List<RandomFaultKind> kinds = hunted.kinds.stream()
                .filter(kind -> isTolerated(kind, tolerated))
                .filter(kind -> kind != RandomFaultKind.BYZANTINE || obligation.traitors() > 0)
                .filter(kind -> kind != RandomFaultKind.POWER_CUT
                        || calm.cluster().work().flushEveryNanos() == 0
                        || obligation.tolerated().contains(FailureMode.STORAGE_LOSS))
                .flatMap(kind ->
                        Collections.nCopies(hunted.scope.faults().isEmpty() ? kind.weight : 1, kind)
                                .stream())
                .toList();
        List<String> nodes = Parties.names(calm.cluster().nodes());
        boolean keepsRetries = writtenTimes || hunted.scope.keeps(Scope.Part.RETRIES);
        return new Configuration(
                Load.drawn(draft, calm, hunted, scales, keepsRetries, random),
                calm,
                scales,
                kinds,
                (random.chance(0.5) ? nodes : random.shuffled(nodes))
                        .subList(0, obligation.traitors()),
                obligation.promises().stream().anyMatch(RequiredPromises::needsFinalReads),
                obligation.tolerated().contains(FailureMode.STORAGE_LOSS)
                        && hunted.scope.faults().contains(RandomFaultKind.DISK));
    }

    /**
     * Draws the promises to test. Unless the user names faults, it prefers those that tolerate few
     * failures, since more promises are judged then.
     */
    private static Obligation obligation(HuntedScenario hunted, Setup calm, RandomStream random) {
        List<Obligation> obligations = hunted.requiredPromises.obligations(calm);
        if (obligations.isEmpty()) {
            return new Obligation(List.of(), EnumSet.copyOf(FailureMode.BENIGN), 0, true);
        }
        if (!hunted.scope.faults().isEmpty()) {
            return random.pick(obligations);
        }
        return Stream.generate(() -> random.pick(obligations))
                .limit(3)
                .min(Comparator.comparingInt(
                        obligation -> obligation.tolerated().size()))
                .orElseThrow();
    }

    List<String> nodes() {
        return Parties.names(calm.cluster().nodes());
    }

    private static boolean isTolerated(RandomFaultKind kind, Set<FailureMode> tolerated) {
        return tolerated.containsAll(
                switch (kind) {
                    // Unless a hunt is told to damage disks, it only slows them down.
                    case DISK -> List.of(FailureMode.DELAY);
                    case REPLAY -> Replay.FAILURE_MODES;
                    default -> kind.type().failureModes();
                });
    }
}
