package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws the key {@code script}. */
final class ScriptGenerator {
    /**
     * Greater than the numbers that a short workload or a sum reaches, and in none of the
     * workloads' patterns.
     */
    private static final int FIRST_VALUE = 900_000;

    private static final List<String> ACCOUNTS = List.of("a1", "a2", "a3");

    private final Draws draws;
    private final Parties parties;

    /** The types of the objects that it uses. */
    private final List<Type> types;

    /** Whether values occur twice, so that a read does not show which write it saw. */
    private final boolean repeats;

    /**
     * Whether the names of objects begin with their shard or node, so that transactions span
     * several.
     */
    private final boolean places;

    private final List<Object> written = new ArrayList<>();

    private enum Type {
        REGISTER,
        CONDITIONAL,
        COUNTER,
        SET,
        LIST
    }

    ScriptGenerator(Draws draws, Parties parties) {
        this.draws = draws;
        this.parties = parties;
        this.types = draws.times(
                draws.percent(75) ? 1 : 2,
                () -> draws.percent(25) ? Type.REGISTER : draws.oneOf(List.of(Type.values())));
        this.repeats = draws.percent(12);
        this.places = draws.percent(70);
    }

    /** Steps come in bursts, so that they overlap. */
    List<Object> steps(int count) {
        List<Object> steps = new ArrayList<>();
        long at = 0;
        for (int i = 0; i < count; i++) {
            at = i > 0 && draws.percent(45)
                    ? Math.min(parties.millis() - 1, at + draws.scaled(0.3, 30))
                    : draws.between(0, parties.millis() - 1);
            Map<String, Object> step =
                    map("at", at + "ms", "client", draws.oneOf(parties.clients()));
            step.putAll(command());
            if (draws.percent(30)) {
                String kind = step.containsKey("read") ? "reads" : "writes";
                draws.perhaps(
                        step, "consistency", () -> new ClientGenerator(draws, parties).level(kind));
                draws.perhaps(step, "note", () -> "Look here");
            }
            draws.perhaps(step, "asks", () -> draws.oneOf(parties.nodes()));
            steps.add(step);
        }
        return steps;
    }

    private Map<String, Object> command() {
        if (parties.cluster().protocol().transactions()) {
            return map("transaction", transaction(draws.oneOf(types)));
        }
        if (parties.service().keepsLocks() && draws.percent(70)) {
            return draws.percent(60)
                    ? map(draws.oneOf("acquire", "acquire", "release"), "lock")
                    : map("locked-write", map("x", number()));
        }
        Type type = draws.oneOf(types);
        String key = key(type);
        if (draws.percent(45)) {
            return map("read", key);
        }
        return switch (type) {
            case REGISTER, LIST ->
                draws.percent(15) ? map("delete", key) : map("write", map(key, value()));
            case CONDITIONAL ->
                switch (draws.between(1, 4)) {
                    case 1 -> map("write", map(key, value()));
                    case 2 -> map("put-if-absent", map(key, value()));
                    default -> map("cas", map(key, List.of(earlier(), value())));
                };
            case COUNTER ->
                map("add", map(key, draws.between(1, 9) * (draws.percent(15) ? -1 : 1)));
            case SET ->
                draws.percent(25)
                        ? map("remove", map(key, earlier()))
                        : map("insert", map(key, value()));
        };
    }

    private List<Object> transaction(Type type) {
        List<Object> statements = new ArrayList<>();
        if (type == Type.COUNTER && draws.percent(60)) {
            List<String> accounts =
                    draws.shuffled(ACCOUNTS.stream().map(this::placed).toList());
            int amount = draws.between(1, 30);
            statements.add("add " + accounts.get(0) + "=-" + amount);
            statements.add("add " + accounts.get(1) + "=" + amount);
        } else if (type == Type.COUNTER) {
            ACCOUNTS.forEach(account -> statements.add("read " + placed(account)));
        } else {
            draws.times(draws.between(1, 3), () -> statements(type)).forEach(statements::addAll);
        }
        if (draws.percent(50)) {
            statements.add(
                    draws.percent(50) ? statements.size() : draws.between(1, statements.size()),
                    "wait " + draws.millisNear(parties.timeoutsNanos(), 2, 1100) + "ms");
        }
        return statements;
    }

    private List<String> statements(Type type) {
        String key = type == Type.SET ? key(type) : placed(key(type));
        if (draws.percent(40)) {
            return List.of("read " + (type == Type.SET && draws.percent(70) ? "p*" : key));
        }
        return switch (type) {
            case LIST -> List.of("append " + key + "=" + number());
            case CONDITIONAL ->
                List.of(
                        "read " + key,
                        "only if sum " + draws.oneOf(">= 0", "<= 0", ">= 1"),
                        "write " + key + "=" + key + "+1");
            default -> List.of("write " + key + "=" + number());
        };
    }

    private String placed(String key) {
        List<String> keepers = parties.shards().isEmpty() ? parties.nodes() : parties.shards();
        return places
                ? keepers.get(key.charAt(key.length() - 1) % keepers.size()) + "-" + key
                : key;
    }

    /** Now and then one object gets the commands of several types. */
    private String key(Type wanted) {
        boolean transactions = parties.cluster().protocol().transactions();
        return switch (draws.percent(2) ? draws.oneOf(List.of(Type.values())) : wanted) {
            case REGISTER, CONDITIONAL -> draws.oneOf("u", "u", "v", transactions ? "w" : "x");
            case COUNTER -> draws.oneOf("likes", "likes", "views");
            case SET -> transactions ? draws.oneOf("p1", "p2", "p3") : draws.oneOf("cart", "tags");
            case LIST -> draws.oneOf("l", "l", "m");
        };
    }

    private int number() {
        return FIRST_VALUE + (repeats ? draws.between(1, 2) : next());
    }

    private int next() {
        written.add(FIRST_VALUE + written.size() + 1);
        return written.size();
    }

    private Object value() {
        int number = number();
        return draws.percent(8) ? "item " + number : number;
    }

    private Object earlier() {
        return written.isEmpty() ? FIRST_VALUE + 1 : draws.oneOf(written);
    }
}
