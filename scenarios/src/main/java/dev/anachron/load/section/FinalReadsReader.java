package dev.anachron.load.section;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup.FinalReads;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads {@code final-reads:}. */
public final class FinalReadsReader {
    public static final String KEY = "final-reads";

    public static final List<Key> DECLARED = List.of(
            new Key("heal", "The moment at which workloads stop and all faults end."),
            new Key("wait", "The time from then until the reads."));

    private FinalReadsReader() {}

    public static FinalReads read(@Nullable Tree tree, long durationNanos, Problems problems) {
        Fields fields = tree == null
                ? null
                : Fields.of(tree, "'" + KEY + "'", Key.names(DECLARED), problems);
        if (fields == null) {
            return FinalReads.NONE;
        }
        FinalReads reads = new FinalReads(
                fields.require("heal", "20s", Quantities::positiveDuration, SimTime.NEVER),
                fields.require("wait", "10s", Quantities::positiveDuration, 0L));
        if (reads.atNanos() != SimTime.NEVER && reads.atNanos() >= durationNanos) {
            problems.add(
                    fields.place(),
                    "the final reads would begin at " + SimTime.span(reads.atNanos())
                            + ", and the run ends at " + SimTime.span(durationNanos)
                            + "; expected a duration that leaves time for their answers");
        }
        return reads;
    }
}
