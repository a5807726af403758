package dev.anachron.load.variant;

import dev.anachron.load.document.SetupReader;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.DistanceNotices;
import dev.anachron.load.section.LimitsInMinutes;
import dev.anachron.load.section.SessionUpdates;
import dev.anachron.load.section.UnusedSettings;
import dev.anachron.load.systems.Refusals;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.scenario.Setup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tree of one variant into its set-up, expectations, published numbers and captions.
 *
 * @param resolved the tree without a system and a nemesis
 * @param setup null if problems prevent it
 */
public record VariantContent(
        ResolvedNemesis resolved,
        @Nullable Setup setup,
        List<Expectation> expectations,
        List<Published> published,
        List<Caption> captions,
        SetupReader reader) {

    public static VariantContent of(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        VariantContent content = withoutNotices(tree, seed, catalogues, problems);
        if (content.setup != null) {
            LimitsInMinutes.refuse(tree, content.setup.durationNanos(), problems);
        }
        if (content.setup != null && problems.isEmpty()) {
            UnusedSettings.find(tree, content.setup, problems);
            DistanceNotices.find(tree, content.setup, problems);
        }
        return content;
    }

    /** As {@link #of}, but does not look for slips and for settings without an effect. */
    public static VariantContent withoutNotices(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        ResolvedNemesis resolved =
                ResolvedNemesis.of(SystemInPlace.of(tree, problems), seed, catalogues, problems);
        SetupReader reader = new SetupReader(catalogues, problems);
        Setup setup = reader.setup(resolved.tree());
        if (setup != null && problems.isEmpty()) {
            SessionUpdates.refuse(resolved.tree(), setup, problems);
            setup = Refusals.applied(tree, resolved.tree(), setup, problems);
        }
        return new VariantContent(
                resolved,
                setup,
                reader.expectations(resolved.tree()),
                reader.published(resolved.tree()),
                reader.captions(),
                reader);
    }
}
