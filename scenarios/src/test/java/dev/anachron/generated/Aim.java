package dev.anachron.generated;

import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Usage;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Chooses the settings and levels that one row of a protocol's promises needs. Some rows have ten
 * preconditions, which independent draws hardly ever meet.
 */
final class Aim {
    private final Draws draws;
    private final Cluster cluster;
    private final KeptPromises row;
    private final Levels levels;

    record Levels(ConsistencyLevel reads, ConsistencyLevel writes) {}

    Aim(Draws draws, Cluster cluster) {
        this.draws = draws;
        this.cluster = cluster;
        this.row = draws.oneOf(cluster.protocol().promises());
        List<Levels> offered = service(cluster).reads().stream()
                .flatMap(reads ->
                        service(cluster).writes().stream().map(writes -> new Levels(reads, writes)))
                .toList();
        this.levels = draws.oneOf(best(offered, one -> met(cluster.settings(), one)));
    }

    static boolean isPossible(Cluster cluster) {
        return !cluster.protocol().promises().isEmpty()
                && !service(cluster).reads().isEmpty()
                && !service(cluster).writes().isEmpty();
    }

    private static Service service(Cluster cluster) {
        return cluster.service(cluster.shards().all().get(0));
    }

    Levels levels() {
        return levels;
    }

    /** Replaces or removes the settings that a precondition depends on. */
    void adjust(Map<String, Object> given) {
        for (Setting setting : cluster.protocol().settings()) {
            ToLongFunction<Object> met =
                    value -> met(cluster.settings().with(setting.name(), value), levels);
            switch (setting.kind()) {
                case CHOICE -> narrow(given, setting, List.copyOf(setting.choices()), met);
                case FLAG -> narrow(given, setting, List.of(true, false), met);
                case NAMES -> given.remove(setting.name());
                case DURATION, NUMBER, NODES -> {
                    if (met.applyAsLong(1L) < met(cluster.settings(), levels)) {
                        given.remove(setting.name());
                    }
                }
                default -> {}
            }
        }
    }

    private void narrow(
            Map<String, Object> given,
            Setting setting,
            List<Object> values,
            ToLongFunction<Object> met) {
        List<Object> best = best(values, met);
        if (best.size() < values.size()) {
            given.put(setting.name(), draws.oneOf(best));
        }
    }

    private static <T> List<T> best(List<T> choices, ToLongFunction<T> score) {
        long most = choices.stream().mapToLong(score).max().orElseThrow();
        return choices.stream().filter(one -> score.applyAsLong(one) == most).toList();
    }

    private long met(Settings settings, Levels used) {
        Deployment first = cluster.deployment(cluster.shards().all().get(0));
        Usage usage = new Usage(
                new Deployment(first.nodes(), first.regions(), settings),
                cluster.shards().divided(),
                List.of(used.reads()),
                List.of(used.writes()),
                List.of(),
                false,
                0,
                0);
        return row.preconditions().stream()
                .filter(needed -> needed.test().test(usage))
                .count();
    }
}
