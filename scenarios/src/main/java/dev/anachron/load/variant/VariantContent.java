package dev.anachron.load.variant;

import dev.anachron.load.Problem;
import dev.anachron.load.document.SetupReader;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.DistanceNotices;
import dev.anachron.load.section.UnusedSettings;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.scenario.Setup;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records that are read from the tree of one variant.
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

    /**
     * Reads a variant. If it fits only the protocol that an earlier release had for its system, it
     * gets that protocol.
     */
    public static VariantContent of(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        VariantContent content = withoutNotices(tree, seed, catalogues, problems);
        if (content.setup != null && problems.isEmpty()) {
            UnusedSettings.find(tree, content.setup, problems);
            DistanceNotices.find(tree, content.setup, problems);
        }
        return content;
    }

    /** As {@link #of}, but does not look for settings without an effect. */
    public static VariantContent withoutNotices(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        Problems today = new Problems();
        VariantContent content = read(SystemInPlace.of(tree, today), seed, catalogues, today);
        SystemProfile profile = today.isEmpty() ? null : SystemInPlace.profile(tree, today);
        SystemProfile earlier = profile == null ? null : profile.earlier();
        if (profile != null && earlier != null) {
            Problems then = new Problems();
            VariantContent asThen =
                    read(SystemInPlace.of(tree, earlier, then), seed, catalogues, then);
            if (then.isEmpty() || (then.isTolerable() && !today.isTolerable())) {
                Problem first = today.all().iterator().next();
                problems.notice(
                        first.place(),
                        "this does not fit protocol '" + profile.protocol() + "' of "
                                + profile.name() + ", so the variant runs protocol '"
                                + earlier.protocol() + "', as in earlier releases");
                problems.addAll(then);
                return asThen;
            }
        }
        problems.addAll(today);
        return content;
    }

    private static VariantContent read(
            Mapping tree, long seed, Catalogues catalogues, Problems problems) {
        ResolvedNemesis resolved = ResolvedNemesis.of(tree, seed, catalogues, problems);
        SetupReader reader = new SetupReader(catalogues, problems);
        return new VariantContent(
                resolved,
                reader.setup(resolved.tree()),
                reader.expectations(resolved.tree()),
                reader.published(resolved.tree()),
                reader.captions(),
                reader);
    }
}
