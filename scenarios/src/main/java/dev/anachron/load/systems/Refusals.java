package dev.anachron.load.systems;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;

import java.util.List;
import java.util.Optional;

/**
 * Refuses a scenario that the model of its system would answer wrongly. Each line under
 * {@code refused} in the system's profile is a rule. It applies if the scenario {@linkplain Uses
 * meets} all conditions under {@code if}, and not all under {@code unless}.
 */
public final class Refusals {
    private Refusals() {}

    /** Reports each line that applies, at the place that meets its first condition. */
    public static void find(Mapping written, Mapping resolved, Setup setup, Problems problems) {
        SystemProfile profile = SystemInPlace.profile(written, problems);
        if (profile == null) {
            return;
        }
        Uses uses = new Uses(profile, written, resolved, setup);
        for (Mapping line : profile.refused()) {
            if (place(Tree.entriesOf(line.value("unless")), uses).isEmpty()) {
                place(Tree.entriesOf(line.value("if")), uses)
                        .ifPresent(place -> problems.add(
                                place, profile.name() + ": " + line.text(SystemProfile.IS)));
            }
        }
    }

    /** The place in the scenario that meets the first condition; empty if there are no conditions, or if one is not met. */
    private static Optional<SourcePosition> place(List<Entry> conditions, Uses uses) {
        List<Optional<SourcePosition>> places = conditions.stream()
                .map(entry -> uses.place(
                        entry.key(),
                        Tree.itemsOf(entry.value()).stream().map(Tree::textOf).toList()))
                .toList();
        return places.isEmpty() || places.contains(Optional.empty())
                ? Optional.empty()
                : places.getFirst();
    }
}
