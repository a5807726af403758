package dev.anachron.trace;

import dev.anachron.base.Series;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.trace.TraceEvent.Insight;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The {@link Insight}s of a run (facts of nodes, and changes of processes, clocks and faults),
 * divided by shard in one pass.
 */
final class DividedInsights {
    private final Shards shards;
    private final Map<String, Series.Builder<Insight>> byShard = new LinkedHashMap<>();

    DividedInsights(Iterable<Insight> insights, Shards shards) {
        this.shards = shards;
        shards.all().forEach(shard -> byShard.put(shard.name(), new Series.Builder<>()));
        for (Insight insight : insights) {
            Shard home = insight.home(shards);
            if (home == null) {
                byShard.values().forEach(shardInsights -> shardInsights.add(insight));
            } else {
                Objects.requireNonNull(byShard.get(home.name())).add(insight);
            }
        }
    }

    boolean isFor(Shards others) {
        return others.equals(shards);
    }

    Series<Insight> of(Shard shard) {
        return Objects.requireNonNull(byShard.get(shard.name())).series();
    }
}
