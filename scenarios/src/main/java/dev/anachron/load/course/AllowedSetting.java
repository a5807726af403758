package dev.anachron.load.course;

import dev.anachron.client.Guarantee;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.ReadPolicy;
import dev.anachron.client.WhenBehind;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A setting that an exercise allows readers to change. The static methods list them from the
 * protocol's settings and the clients' options for reads.
 *
 * @param path as in {@code --set}
 * @param values the possible values in words: {@code none, async, blocking}, {@code a whole number}
 * @param meaning one sentence
 */
public record AllowedSetting(String path, String values, String meaning) {
    /** The settings that the exercise allows. */
    public static List<AllowedSetting> of(Exercise exercise, Setup setup) {
        return byPath(setup).entrySet().stream()
                .filter(entry -> exercise.allows(entry.getKey()))
                .map(entry -> new AllowedSetting(
                        entry.getKey(),
                        values(entry.getValue()),
                        entry.getValue().meaning()))
                .toList();
    }

    /** The settings of the protocol and those for the clients' reads. */
    public static Map<String, Setting> byPath(Setup setup) {
        Map<String, Setting> all = new LinkedHashMap<>();
        setup.cluster()
                .protocol()
                .settings()
                .forEach(setting -> all.put("cluster.settings." + setting.name(), setting));
        List<Setting> reading = readSettings(setup.cluster());
        for (ClientPlan client : setup.clients()) {
            reading.forEach(setting ->
                    all.put("clients." + client.settings().id() + "." + setting.name(), setting));
        }
        return all;
    }

    private static List<Setting> readSettings(Cluster cluster) {
        Service service = cluster.service(cluster.shards().all().getFirst());
        List<Setting> settings = new ArrayList<>();
        settings.add(choice(
                "consistency",
                service.reads().stream().map(ConsistencyLevel::text),
                "The level of the client's reads, and with quorums of its writes."));
        settings.add(choice(
                "routing",
                // The others fail over to a replica that may lag, so they are no remedy.
                ReadPolicies.ALL.stream()
                        .filter(policy -> !ReadPolicies.isLikeNearest(policy))
                        .map(ReadPolicy::name),
                "Which node it asks: the leader, a random one, always the first one that it sees,"
                        + " or the leader for a minute after a write."));
        if (service.heedsTokens()) {
            settings.add(choice(
                    "guarantee",
                    Stream.of(Guarantee.values()).map(Guarantee::text),
                    "What a replica must have applied before it answers this client."));
            settings.add(choice(
                    "when-behind",
                    Stream.of(WhenBehind.values()).map(WhenBehind::text),
                    "Which node it asks next if a replica is too far behind."));
        }
        return settings;
    }

    private static Setting choice(String name, Stream<String> choices, String meaning) {
        return Setting.choice(name, "", choices.toList(), meaning);
    }

    private static String values(Setting setting) {
        return switch (setting.kind()) {
            case CHOICE -> String.join(", ", setting.choices());
            case NAMES -> "a list of " + String.join(", ", setting.choices());
            case FLAG -> "true, false";
            case DURATION, SIGNED_DURATION, LATENCY -> "a duration such as 50ms";
            case DURATION_RANGE -> "a duration such as 50ms, or a range such as 50ms..80ms";
            case DURATIONS -> "a list such as [0ms, 25ms]";
            case NUMBER, NODES, PEERS -> "a whole number";
            case DECIMAL -> "a number";
            case SHARE -> "a share such as 5%";
            case SIZE -> "a size such as 64KB";
            case BANDWIDTH -> "a bandwidth such as 1MB/s";
            case WORD -> "a word";
        };
    }
}
