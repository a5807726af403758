package dev.anachron.load.nemesis;

import dev.anachron.base.RandomStream;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Draws the details of one random fault of a nemesis, such as the shape of a partition, as the YAML
 * value under the fault's key.
 *
 * @param others the nodes that are not victims, in the scenario's order
 * @param forGood whether the strike lasts for ever
 * @param ranges by the names of settings
 * @param random the stream of this strike for its kind
 */
record StrikeArgument(
        List<String> victims,
        List<String> others,
        boolean forGood,
        Map<String, Span> ranges,
        RandomStream random) {
    private static final Trees TREES = RandomFault.TREES;

    /** The value of the kind's key in YAML. */
    Tree of(RandomFaultKind kind) {
        return switch (kind) {
            case CRASH, PAUSE, POWER_CUT -> TREES.of(victims);
            case CORRUPT, DELAY, DUPLICATE, LOSS, REORDER ->
                messages(kind.settings().getFirst());
            case CLOCK -> clock();
            case DISK -> disk();
            case JAM -> TREES.map("from", victims);
            case PARTITION -> partition();
            case SLOW -> TREES.map("on", victims, "times", drawn(DrawnSetting.TIMES));
            default -> throw new IllegalArgumentException("no nemesis draws " + kind.text());
        };
    }

    private String drawn(DrawnSetting setting) {
        Span range = Objects.requireNonNull(ranges.get(setting.name()));
        return setting.unit().text(random.child(setting.name()).between(range.low(), range.high()));
    }

    /** A fault on messages: all of them, or those that the victims send or receive. */
    private Tree messages(DrawnSetting setting) {
        String end = random.child("form").pick(List.of("", "from", "to"));
        return TREES.map(setting.name(), drawn(setting), end, end.isEmpty() ? null : victims);
    }

    private Tree partition() {
        // Forms: 0 both ways, 1 from the victims, 2 to the victims, 3 with a bridge.
        int form = random.child("form").nextInt(4);
        boolean bridged = form == 3 && others.size() > 1;
        if (forGood || form == 0 || (form == 3 && !bridged)) {
            return TREES.of(List.of(victims, others));
        }
        return switch (form) {
            case 1 -> TREES.map("from", victims, "to", others);
            case 2 -> TREES.map("from", others, "to", victims);
            default -> bridge();
        };
    }

    /** A partition in which one of the other nodes is still connected to both sides. */
    private Tree bridge() {
        String bridge = random.child("bridge").pick(others);
        List<String> links = victims.stream()
                .flatMap(victim -> others.stream()
                        .filter(other -> !other.equals(bridge))
                        .map(other -> victim + "-" + other))
                .toList();
        return TREES.map("links", links);
    }

    private Tree clock() {
        String sign = random.child("sign").pick(List.of("", "-"));
        return switch (random.child("form").nextInt(3)) {
            case 0 ->
                TREES.map("on", victims, "drift", sign + drawn(DrawnSetting.DRIFT), "back", "step");
            case 1 -> TREES.map("on", victims, "jump", sign + drawn(DrawnSetting.JUMP));
            default -> TREES.map("on", victims, "strobe", sign + drawn(DrawnSetting.JUMP));
        };
    }

    private Tree disk() {
        boolean stalls = random.child("form").nextInt(2) == 0;
        return stalls
                ? TREES.map("on", victims, "stall", true)
                : TREES.map("on", victims, "slow", drawn(DrawnSetting.SLOW));
    }
}
