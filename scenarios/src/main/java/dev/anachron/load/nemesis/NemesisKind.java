package dev.anachron.load.nemesis;

import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.text.Place;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A kind of fault that a nemesis can cause, with its random settings and its YAML.
 *
 * @param name the kind's key in {@code faults:}
 * @param takesOut whether its victims are down or cut off, so that they are no survivors
 * @param forGood whether it may last for ever, for nodes that stay broken
 * @param dials the ranges from which its settings are drawn
 * @param form creates the value of the kind's key in YAML
 */
public record NemesisKind(
        String name, boolean takesOut, boolean forGood, List<Dial> dials, Form form) {
    /** Shares are drawn in units of 1/100,000: as percentages with three decimals. */
    static final double SHARE_UNITS = 100_000;

    static final Trees TREES = new Trees(Place.option("the nemesis"));

    private static final Dial SHARE = new Dial("share", Unit.SHARE, new Span(1_000, 30_000));

    public static final List<NemesisKind> ALL = List.of(
            new NemesisKind(
                    "clock",
                    false,
                    false,
                    List.of(
                            new Dial("drift", Unit.SHARE, new Span(1_000, 20_000)),
                            new Dial("jump", Unit.DURATION, millis(10, 2000))),
                    NemesisKind::clock),
            messages("corrupt", SHARE),
            process("crash"),
            messages("delay", new Dial("by", Unit.DURATION, millis(5, 100))),
            new NemesisKind(
                    "disk",
                    true,
                    false,
                    List.of(new Dial("slow", Unit.DURATION, millis(5, 50))),
                    NemesisKind::disk),
            messages("duplicate", SHARE),
            new NemesisKind(
                    "jam", true, false, List.of(), scope -> TREES.map("from", scope.victims())),
            messages("loss", SHARE),
            new NemesisKind("partition", true, true, List.of(), NemesisKind::partition),
            process("pause"),
            process("power-cut"),
            messages("reorder", SHARE),
            new NemesisKind(
                    "slow",
                    false,
                    false,
                    List.of(new Dial("times", Unit.TIMES, new Span(2, 20))),
                    scope -> TREES.map("on", scope.victims(), "times", scope.drawn("times"))));

    /** The unit of a dial. */
    public enum Unit {
        DURATION,
        SHARE,
        TIMES;

        Span read(String text) throws Malformed {
            return switch (this) {
                case DURATION -> Quantities.span(text, Quantities::positiveDuration, "duration");
                case SHARE -> Quantities.span(text, Unit::someUnits, "share");
                case TIMES -> Quantities.span(text, Unit::times, "number");
            };
        }

        /** Reads a range of shares, which may begin with 0. */
        static Span anyShare(String text) throws Malformed {
            return Quantities.span(text, Unit::units, "share");
        }

        public String text(long value) {
            return switch (this) {
                case DURATION -> SimTime.span(readable(value));
                case SHARE -> Shares.percent(value / SHARE_UNITS);
                case TIMES -> Long.toString(value);
            };
        }

        /**
         * Reads a share. 100% is refused, since then no party would be connected, or a clock would
         * stop.
         */
        private static long units(String text) throws Malformed {
            double share = Quantities.probability(text);
            if (share >= 1) {
                throw new Malformed(
                        Text.quoted(text) + " is outside its bounds; expected less than 100%");
            }
            return (long) StrictMath.rint(share * SHARE_UNITS);
        }

        private static long someUnits(String text) throws Malformed {
            long units = units(text);
            if (units == 0) {
                throw new Malformed(
                        Text.quoted(text) + " is too small; expected at least " + SHARE.text(1));
            }
            return units;
        }

        private static long times(String text) throws Malformed {
            long times = Quantities.whole(text);
            if (times < 2 || times > 1000) {
                throw new Malformed(
                        Text.quoted(text) + " is outside its bounds; expected 2 to 1000");
            }
            return times;
        }
    }

    /**
     * A setting that is drawn from a range.
     *
     * @param usual the range, unless the scenario has another one
     */
    public record Dial(String name, Unit unit, Span usual) {}

    /** The context in which a strike is created. */
    interface Scope {
        List<String> victims();

        /** The nodes that are not victims, in the scenario's order. */
        List<String> others();

        /** Whether the strike lasts for ever. */
        boolean forGood();

        /** The random stream of this strike for this kind. */
        RandomStream random();

        /** A random value from the range of a dial, as text. */
        String drawn(String dial);
    }

    /** Creates the value of the kind's key in YAML. */
    interface Form {
        Tree value(Scope scope);
    }

    /** The kind with this name; null if there is none. */
    static @Nullable NemesisKind named(String name) {
        return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst().orElse(null);
    }

    public static List<String> names() {
        return ALL.stream().map(NemesisKind::name).toList();
    }

    Dial dial(String dial) {
        return dials.stream().filter(one -> one.name().equals(dial)).findFirst().orElseThrow();
    }

    /** Rounds to few digits, so that the text is readable and exact. */
    static long readable(long nanos) {
        long unit = nanos >= SimTime.SECOND
                ? SimTime.MILLI
                : nanos >= SimTime.MILLI ? SimTime.MICRO : 1;
        return nanos - nanos % unit;
    }

    private static Span millis(long low, long high) {
        return new Span(SimTime.millis(low), SimTime.millis(high));
    }

    private static NemesisKind process(String name) {
        return new NemesisKind(name, true, true, List.of(), scope -> TREES.of(scope.victims()));
    }

    /** A fault on messages: all of them, or those that the victims send or receive. */
    private static NemesisKind messages(String name, Dial dial) {
        return new NemesisKind(name, false, false, List.of(dial), scope -> {
            String end = scope.random().child("form").pick(List.of("", "from", "to"));
            return TREES.map(
                    dial.name(),
                    scope.drawn(dial.name()),
                    end,
                    end.isEmpty() ? null : scope.victims());
        });
    }

    private static Tree partition(Scope scope) {
        List<String> victims = scope.victims();
        List<String> others = scope.others();
        int form = scope.random().child("form").nextInt(4);
        boolean bridged = form == 3 && others.size() > 1;
        if (scope.forGood() || form == 0 || (form == 3 && !bridged)) {
            return TREES.of(List.of(victims, others));
        }
        return switch (form) {
            case 1 -> TREES.map("from", victims, "to", others);
            case 2 -> TREES.map("from", others, "to", victims);
            default -> bridge(scope);
        };
    }

    /** A partition in which one of the other nodes is still connected to both sides. */
    private static Tree bridge(Scope scope) {
        String bridge = scope.random().child("bridge").pick(scope.others());
        List<String> links = scope.victims().stream()
                .flatMap(victim -> scope.others().stream()
                        .filter(other -> !other.equals(bridge))
                        .map(other -> victim + "-" + other))
                .toList();
        return TREES.map("links", links);
    }

    private static Tree clock(Scope scope) {
        String sign = scope.random().child("sign").pick(List.of("", "-"));
        List<String> victims = scope.victims();
        return switch (scope.random().child("form").nextInt(3)) {
            case 0 ->
                TREES.map("on", victims, "drift", sign + scope.drawn("drift"), "back", "step");
            case 1 -> TREES.map("on", victims, "jump", sign + scope.drawn("jump"));
            default -> TREES.map("on", victims, "strobe", sign + scope.drawn("jump"));
        };
    }

    private static Tree disk(Scope scope) {
        boolean stalls = scope.random().child("form").nextInt(2) == 0;
        return stalls
                ? TREES.map("on", scope.victims(), "stall", true)
                : TREES.map("on", scope.victims(), "slow", scope.drawn("slow"));
    }
}
