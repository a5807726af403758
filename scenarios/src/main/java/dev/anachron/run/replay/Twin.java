package dev.anachron.run.replay;

import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.check.Measurement;
import dev.anachron.load.Difference;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Measured;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.TraceLines;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Simulated;
import dev.anachron.store.TraceStores;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Two runs of a variant with the same seed, as written and with a change. All differences between
 * them are effects of the change.
 *
 * @param first the run as written
 * @param second the run with the change
 * @param settings the changes, one line each
 * @param parting the first difference of their traces; empty if the events are equal
 */
public record Twin(
        Judged first,
        Judged second,
        List<String> settings,
        Optional<TraceDivergence> parting,
        RunTable table) {
    /** The results of a measure in both runs. */
    public record Effect(String measure, String unit, Measurement first, Measurement second) {}

    /** Runs the first variant of each scenario. */
    public static Twin of(Loaded written, Loaded changed, Room room, Progress progress)
            throws IOException, DamagedResultException, InvalidScenarioException {
        try (TraceStores stores = TraceStores.temporary()) {
            Judged first = run(written, stores, progress);
            Judged second = run(changed, stores, progress);
            Map<String, Simulated> sides = new TreeMap<>();
            sides.put("A", new Simulated(first.variant(), first.run()));
            sides.put("B", new Simulated(second.variant(), second.run()));
            return new Twin(
                    first,
                    second,
                    Difference.between(yaml(written, "as written"), yaml(changed, "changed")),
                    TraceDivergence.of(lines(first), lines(second)),
                    ComparedNumbers.of(written.scenario(), sides, room));
        }
    }

    private static Judged run(Loaded loaded, TraceStores stores, Progress progress) {
        List<Simulated> runs =
                Runs.simulate(loaded.scenario(), Runs.Simulator.keeping(stores), progress);
        return Judgement.check(runs).getFirst();
    }

    private static Source yaml(Loaded loaded, String name) {
        String variant = loaded.scenario().variants().getFirst().name();
        return new Source(name, loaded.variantYaml(variant));
    }

    private static TraceLines lines(Judged judged) {
        return TraceLines.shown(judged.trace());
    }

    /**
     * The measures that the variant has expectations about, if they have a value in at least one
     * run.
     */
    public List<Effect> effects() {
        List<Effect> effects = new ArrayList<>();
        for (Measured measured : first.measures()) {
            Effect effect = new Effect(
                    measured.measure().key(),
                    measured.unit(),
                    measured.result(),
                    second.measured(measured.measure()).result());
            boolean absent = effect.first().isAbsent() && effect.second().isAbsent();
            if (!absent && first.variant().expects(measured.measure())) {
                effects.add(effect);
            }
        }
        return effects;
    }

    /** Whether the change had no effect at all. */
    public boolean same() {
        return first.run().trace().hash().equals(second.run().trace().hash());
    }
}
