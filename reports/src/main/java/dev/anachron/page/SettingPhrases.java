package dev.anachron.page;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Distribution;
import dev.anachron.base.Enumerations;
import dev.anachron.base.Latency;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.report.Texts;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Settings of a protocol or a workload as phrases that can follow "with". */
final class SettingPhrases {

    private static final Map<String, String> QUORUMS =
            Map.of("replicas", "N", "read-quorum", "R", "write-quorum", "W");

    /** Choices whose value comes first, as in {@code async replication}. */
    private static final List<String> NOUNS = List.of(
            "reads", "replication", "read-repair", "versions", "fencing", "failover", "timestamps");

    private SettingPhrases() {}

    /** The own values of the settings that differ. */
    static List<String> differing(List<Setting> declared, Settings own, Settings other) {
        // R means little without W.
        List<String> pair = List.of("read-quorum", "write-quorum");
        boolean quorums = pair.stream().anyMatch(name -> !own.agree(other, name));
        return declared.stream()
                .filter(one -> !own.agree(other, one.name())
                        || (quorums && pair.contains(one.name()) && own.has(one.name())))
                .filter(one -> !isSwitchedOff(one, declared, own, other))
                .sorted(Comparator.comparing(one -> QUORUMS.getOrDefault(one.name(), "other")))
                .map(one ->
                        own.has(one.name()) ? phrase(one, own) : spaced(one.name()) + " not set")
                .toList();
    }

    /** Whether another difference takes the effect from a setting, whose value would then mislead. */
    private static boolean isSwitchedOff(
            Setting setting, List<Setting> declared, Settings own, Settings other) {
        boolean comparable = declared.stream()
                .allMatch(one -> one.fallback().isEmpty() || other.has(one.name()));
        return comparable
                && setting.requirements().stream()
                        .anyMatch(one ->
                                one.name().isEmpty() && !isMet(one, own) && isMet(one, other));
    }

    private static boolean isMet(Requirement requirement, Settings values) {
        return requirement
                .test()
                .test(new Requirement.Situation(
                        values,
                        List.of(values),
                        2,
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        SimTime.NEVER));
    }

    private static String phrase(Setting setting, Settings values) {
        String name = setting.name();
        String words = spaced(name) + " ";
        return switch (setting.kind()) {
            case FLAG -> words + (values.flag(name) ? "on" : "off");
            case CHOICE, WORD -> choice(name, values.word(name));
            case NUMBER, NODES, PEERS ->
                (QUORUMS.containsKey(name) ? QUORUMS.get(name) + "=" : words + "= ")
                        + values.number(name);
            case DURATION, SIGNED_DURATION -> words + time(values.duration(name));
            case DURATION_RANGE -> words + range(values.range(name));
            case DURATIONS ->
                words
                        + Enumerations.all(values.durations(name).stream()
                                .map(SettingPhrases::time)
                                .toList());
            case LATENCY -> words + latency(values.latency(name));
            case DECIMAL -> words + Digits.text(values.decimal(name), 3);
            case SHARE -> Shares.percent(values.share(name)) + " " + spaced(name);
            case SIZE -> words + Counts.grouped(values.size(name), "byte");
            case BANDWIDTH -> words + Counts.grouped(values.size(name), "byte") + " per second";
            case NAMES -> names(name, values.names(name));
        };
    }

    private static String choice(String name, String value) {
        if (value.equals("none")) {
            return "no " + spaced(name);
        } else if (name.equals("isolation")) {
            return spaced(value) + (value.contains("-") ? "" : " isolation");
        } else if (name.equals("clock")) {
            return (value.equals("lamport") ? "Lamport" : value) + " clocks";
        } else if (name.equals("lease-clock")) {
            return "leases by the " + value + " clock";
        }
        return NOUNS.contains(name)
                ? value + " " + spaced(name)
                : spaced(name) + " set to ‘" + spaced(value) + "’";
    }

    private static String names(String name, List<String> values) {
        if (values.isEmpty()) {
            return "no " + spaced(name);
        }
        return "the " + (name.equals("bugs") && values.size() == 1 ? "bug" : spaced(name)) + " "
                + Texts.names(values.stream().map(SettingPhrases::spaced).toList());
    }

    private static String range(Settings.Range range) {
        return time(range.lowNanos())
                + (range.lowNanos() == range.highNanos() ? "" : " to " + time(range.highNanos()));
    }

    static String latency(Latency latency) {
        return latency.nanos() instanceof Distribution.Constant constant
                ? time((long) constant.value())
                : latency.text();
    }

    /** A time as its author chose it, without the rounding of measured ones. */
    static String time(long nanos) {
        if (nanos == SimTime.NEVER) {
            return "unlimited";
        }
        return Math.abs(nanos) >= SimTime.SECOND
                ? Digits.text(nanos / 1e9, 3) + " s"
                : Digits.text(SimTime.toMillis(nanos), 3) + " ms";
    }

    static String spaced(String name) {
        return name.replace('-', ' ').replace('_', ' ');
    }
}
