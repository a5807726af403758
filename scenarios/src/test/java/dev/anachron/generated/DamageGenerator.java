package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import java.util.List;
import java.util.Map;

/**
 * Draws faults that are likely to lose writes, leave replicas behind or stop the store. A correct
 * run cannot show a missed violation.
 */
record DamageGenerator(Draws draws, Parties parties) {

    List<Object> faults() {
        return draws.times(draws.between(1, 2), this::accident).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Object> accident() {
        int at = draws.between(parties.millis() / 3, parties.millis() - 120);
        String victim = draws.oneOf(parties.nodes().get(0), draws.oneOf(parties.nodes()));
        Object some = draws.percent(50) ? parties.nodes() : victim;
        return switch (draws.between(1, 5)) {
            case 1 ->
                List.of(lasting(at, draws.oneOf("crash", "power-cut", "pause"), parties.nodes()));
            case 2 -> isolated(victim, at);
            default ->
                List.of(
                        lasting(at, "power-cut", some),
                        map(
                                "at",
                                at + 1 + "ms",
                                "disk",
                                map("on", some, "rollback", draws.millis(200, 5000))));
        };
    }

    /** A node serves clients without its peers, and then crashes. */
    private List<Object> isolated(String node, int crashMillis) {
        int at = draws.between(0, crashMillis - 100);
        List<String> peers =
                parties.nodes().stream().filter(one -> !one.equals(node)).toList();
        return List.of(
                map(
                        "at",
                        at + "ms",
                        "for",
                        crashMillis + 20 - at + "ms",
                        "partition",
                        List.of(List.of(node), peers)),
                lasting(crashMillis, "crash", node));
    }

    private Map<String, Object> lasting(int atMillis, String kind, Object argument) {
        return map(
                "at",
                atMillis + "ms",
                "for",
                draws.scaled(20, parties.millis() - atMillis) + "ms",
                kind,
                argument);
    }
}
