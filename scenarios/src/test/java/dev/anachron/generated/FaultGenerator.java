package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.fault.FaultKind;
import dev.anachron.fault.Faults;
import dev.anachron.fault.Targets;
import dev.anachron.fault.link.Intercept;
import dev.anachron.fault.partition.Shaped;
import dev.anachron.load.Vocabulary;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Draws the keys {@code faults} and {@code nemesis} from the kinds and settings that faults
 * declare.
 *
 * @param heal whether every fault ends in the time in which clients are active
 */
record FaultGenerator(Draws draws, Parties parties, boolean heal) {
    /** Most other faults show their effect only together with one of these. */
    private static final List<String> COMMON =
            List.of("crash", "power-cut", "partition", "duplicate", "disk");

    List<Object> faults() {
        List<Object> faults = new ArrayList<>();
        int count = draws.oneOf(List.of(0, 1, 1, 2, 2, 3, 4, 5));
        boolean lazyDisks = parties.cluster().work().flushEveryNanos() > 0;
        for (int i = 0; i < count; i++) {
            Map<String, Object> fault = fault();
            faults.add(fault);
            lazyDisks |= fault.containsKey("disk");
        }
        if (lazyDisks && draws.percent(70)) { // what a disk has lost shows only at the next start
            int at = draws.between(parties.millis() / 4, parties.millis() - 60);
            faults.add(map(
                    "at",
                    at + "ms",
                    "for",
                    "50ms",
                    "power-cut",
                    draws.percent(60) ? "all" : target()));
        }
        return faults;
    }

    private Map<String, Object> fault() {
        boolean common = draws.percent(45);
        FaultKind kind = draws.oneOf(Faults.ALL.stream()
                .filter(one -> !common || COMMON.contains(one.name()))
                .filter(one -> !one.equals(Intercept.KIND))
                .toList());
        int at = draws.percent(12) ? 0 : draws.between(0, parties.millis() - 10);
        Map<String, Object> fault = map("at", at + "ms");
        if (kind.lasting() && (heal || draws.percent(85))) {
            long lasts = draws.millisNear(parties.timeoutsNanos(), 10, parties.millis() - at);
            fault.put("for", lasts + "ms");
            if (lasts > 100) {
                draws.perhaps(fault, "every", () -> draws.millis(40, lasts / 2.0));
            }
        }
        if (!heal
                && at % 7 == 3
                && !fault.containsKey(
                        "every")) { // without a draw, so that scenarios keep their numbers
            fault.put(
                    "when",
                    map(
                            "event",
                            List.of("commit", "append", "election").get(at % 3),
                            "nth",
                            1 + at % 2));
        }
        fault.put(kind.name(), argument(kind));
        boolean intercepts = kind.shape() == FaultKind.Shape.LINKS && at % 11 == 5;
        return intercepts ? interception(at) : fault;
    }

    /**
     * Right after a node has sent something. It takes no draw, so that other scenarios keep their
     * numbers.
     */
    private Map<String, Object> interception(int at) {
        String then = Spelling.all(Intercept.Then.values()).get(at % 3);
        Map<String, Object> fault =
                map("at", at + "ms", "intercept", map("then", then, "nth", 1 + at % 2));
        if (then.equals("hold")) {
            fault.put("for", (parties.millis() - at) / 2 + "ms");
        }
        if (!heal) {
            fault.put("when", "append");
        }
        return fault;
    }

    private Object argument(FaultKind kind) {
        return switch (kind.shape()) {
            case TARGETS -> target();
            case PARTIES -> {
                Object on = draws.percent(25) ? draws.oneOf(parties.all()) : target();
                yield draws.percent(70) ? on : withSettings(map("on", on), kind);
            }
            case GROUPS -> groups();
            case ON_TARGETS -> withSettings(map("on", target()), kind);
            case ON_TARGETS_TO -> {
                Map<String, Object> targets = map("on", target());
                draws.perhaps(targets, "to", () -> draws.oneOf(parties.all()));
                yield withSettings(targets, kind);
            }
            case LINKS -> withSettings(filter(), kind);
            case ADD_OR_REMOVE -> map(draws.oneOf("add", "remove"), target());
        };
    }

    /**
     * Settings without a default are alternatives, so one of them comes for certain and others
     * seldom.
     */
    private Map<String, Object> withSettings(Map<String, Object> argument, FaultKind kind) {
        int nodes = parties.nodes().size();
        List<Setting> alternatives = new ArrayList<>();
        for (Setting setting : kind.settings()) {
            if (setting.fallback().isEmpty() || setting.kind() == Setting.Kind.FLAG) {
                alternatives.add(setting);
            } else if (draws.percent(70)) {
                argument.put(setting.name(), draws.value(setting, nodes));
            }
        }
        if (!alternatives.isEmpty() && (alternatives.size() > 2 || draws.percent(50))) {
            for (Setting setting :
                    draws.times(draws.percent(75) ? 1 : 2, () -> draws.oneOf(alternatives))) {
                List<String> timers = Vocabulary.timers(parties.cluster().protocol());
                boolean timer = setting.name().equals("timer") && !timers.isEmpty();
                argument.put(
                        setting.name(), timer ? draws.oneOf(timers) : draws.value(setting, nodes));
            }
        }
        return argument;
    }

    private Object target() {
        if (draws.percent(55)) {
            return draws.percent(80) ? draws.oneOf(parties.nodes()) : draws.someOf(parties.nodes());
        }
        String role = draws.percent(40) ? "leader" : draws.oneOf(Targets.ROLES);
        return parties.shards().isEmpty() ? role : Targets.of(role, draws.oneOf(parties.shards()));
    }

    private Object groups() {
        List<String> all = draws.shuffled(parties.all());
        int split = draws.between(1, Math.max(1, all.size() - 1));
        return switch (draws.between(1, 6)) {
            case 1 -> draws.oneOf(Shaped.SHAPES);
            case 2 -> map("from", target(), "to", Targets.OTHERS);
            case 3 -> map("links", List.of(new ClusterGenerator(draws).link(parties)));
            case 4 -> List.of(target(), List.of(Targets.OTHERS));
            default -> List.of(all.subList(0, split), all.subList(split, all.size()));
        };
    }

    private Map<String, Object> filter() {
        Map<String, Object> filter = map();
        if (draws.percent(30)) {
            filter.put("type", new ClusterGenerator(draws).message(parties));
        }
        draws.perhaps(filter, "from", this::target);
        draws.perhaps(filter, "to", () -> draws.oneOf(parties.all()));
        if (draws.percent(6)) {
            switch (draws.between(1, 4)) {
                case 1 -> filter.put("term", draws.between(1, 3));
                case 2 -> filter.put("key", "x");
                case 3 -> filter.put("number", draws.between(1, 200));
                default -> filter.put("except", List.of(draws.between(1, 200)));
            }
        }
        return filter;
    }

    Map<String, Object> nemesis() {
        int from = draws.between(0, parties.millis() / 2);
        Map<String, Object> nemesis = map(
                "from",
                from + "ms",
                "havoc",
                draws.between(100, parties.millis() - from) + "ms",
                "kinds",
                draws.someOf(Vocabulary.NEMESIS_KINDS),
                "every",
                draws.latency(60, 300));
        draws.perhaps(nemesis, "lasts", () -> "20ms..400ms");
        draws.perhaps(nemesis, "at-once", () -> draws.between(1, 4));
        draws.perhaps(nemesis, "survivors", () -> draws.oneOf("majority", "one"));
        draws.perhaps(nemesis, "heal", () -> heal ? "all" : "core");
        draws.perhaps(nemesis, "converge-within", () -> "100ms");
        draws.perhaps(nemesis, "swarm", () -> map("kinds", true));
        return nemesis;
    }
}
