package dev.anachron.load.systems;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Refuses a scenario that the model of its system would answer wrongly. Each line under
 * {@code refused} in the system's profile is a rule. It applies if the scenario {@linkplain Uses
 * meets} all conditions under {@code if}, and not all under {@code unless}.
 */
public final class Refusals {
    private static final String MEASURES = "measures";

    private Refusals() {}

    /**
     * Reports each line that applies, at the place that meets its first condition. If a line would
     * apply as soon as the scenario asked for one of its measures, the returned set-up omits them.
     */
    public static Setup applied(Mapping written, Mapping resolved, Setup setup, Problems problems) {
        SystemProfile profile = SystemInPlace.profile(written, problems);
        if (profile == null) {
            return setup;
        }
        Uses uses = new Uses(profile, written, resolved, setup);
        SortedMap<String, String> omitted = new TreeMap<>();
        for (Mapping line : profile.refused()) {
            if (place(Tree.entriesOf(line.value("unless")), uses).isPresent()) {
                continue;
            }
            Mapping conditions = line.section("if");
            String reason = profile.name() + ": " + line.text(SystemProfile.IS);
            place(conditions.entries(), uses).ifPresent(place -> problems.add(place, reason));
            List<Entry> others = conditions.without(MEASURES).entries();
            if (others.isEmpty() || place(others, uses).isPresent()) {
                Tree.itemsOf(conditions.value(MEASURES))
                        .forEach(name -> omitted.putIfAbsent(Tree.textOf(name), reason));
            }
        }
        return setup.with(setup.measuring().omitting(omitted));
    }

    /**
     * The place in the scenario that meets the first condition; empty if there are no conditions,
     * or if one is not met.
     */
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
