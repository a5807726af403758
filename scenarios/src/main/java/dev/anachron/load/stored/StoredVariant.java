package dev.anachron.load.stored;

import dev.anachron.load.section.Catalogues;
import dev.anachron.load.variant.VariantContent;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;

import org.jspecify.annotations.Nullable;

/**
 * Migrates one variant of a scenario that was stored in format 1 or 2. These formats accepted
 * mistakes that are refused today. Each step finds one mistake by the variant's content, writes
 * what it meant, and gives a notice.
 */
final class StoredVariant {
    private StoredVariant() {}

    static Mapping migrated(Mapping stored, long seed, Problems notices) {
        // The protocol comes first, since it decides which timers exist.
        Mapping variant = StoredZooKeeper.migrated(stored, notices);
        Setup setup = setup(variant, seed);
        if (setup != null) {
            variant = StoredTimers.withoutUnknown(variant, setup.cluster().protocol(), notices);
            variant = StoredSessions.withoutStrongReads(variant, notices);
            variant = StoredExpectations.withoutInapplicable(variant, setup, notices);
            variant = StoredObjectTypes.separated(variant, setup, notices);
        }
        return StoredExpectations.withSharesInPercent(variant, notices);
    }

    /**
     * What a variant describes, whether or not today's loader would refuse it. Null if its protocol
     * is unknown, or the protocol's settings cannot be read.
     */
    static @Nullable Setup setup(Mapping variant, long seed) {
        return VariantContent.withoutNotices(variant, seed, Catalogues.standard(), new Problems())
                .setup();
    }
}
