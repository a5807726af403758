package dev.anachron.report.content;

import dev.anachron.report.Judged;
import dev.anachron.scenario.FaultLine;
import dev.anachron.scenario.ReadersChange;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import dev.anachron.scenario.SetupValue.Topic;
import dev.anachron.spi.FailureMode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the line under a question that says what was set up, and shortens it to fit. A line can
 * have a variant's values, those that all variants share, or only the differences: "Quorum · 5
 * nodes · N=3, R=2, W=2 · sloppy".
 *
 * @param variant the name with which the line begins; often empty
 * @param differing the values in which another variant differs
 */
public record SetUpLine(String variant, List<SetupValue> values, List<SetupValue> differing) {
    /** A recorded history has no set-up. */
    public static final SetUpLine NONE = new SetUpLine("", List.of(), List.of());

    /** This many letters fit into a bold line above half a slide. */
    private static final int PLAIN_LETTERS = 40;

    /** The lines of a page, in the order of its variants. */
    public record OfVariants(List<SetUpLine> all, String sharedFaults, List<String> ownFaults) {
        public static final OfVariants NONE = new OfVariants(List.of(), "", List.of());

        public static OfVariants of(List<Judged> all) {
            return among(all.stream().map(Judged::variant).toList());
        }

        public static OfVariants among(List<Variant> all) {
            return new OfVariants(
                    all.stream().map(variant -> SetUpLine.of(variant, all)).toList(),
                    FaultLine.ofAll(all),
                    all.stream().map(variant -> FaultLine.of(variant, all)).toList());
        }

        /**
         * The settings and faults that all variants share. Only settings are cut to make it fit.
         */
        public String heading(Predicate<String> fits) {
            return FaultLine.joined(
                    shared().text(text -> fits.test(FaultLine.joined(text, sharedFaults))),
                    sharedFaults);
        }

        /** What all variants share. */
        public SetUpLine shared() {
            List<SetupValue> shared = new ArrayList<>();
            for (SetUpLine line : all) {
                for (SetupValue value : line.values) {
                    if (!line.differing.contains(value)
                            && shared.stream().noneMatch(value::isLike)) {
                        shared.add(value);
                    }
                }
            }
            return new SetUpLine("", shared, List.of());
        }
    }

    /** The set-up of one of these variants. */
    public static SetUpLine of(Judged judged, List<Judged> all) {
        return of(judged.variant(), all.stream().map(Judged::variant).toList());
    }

    private static SetUpLine of(Variant variant, List<Variant> all) {
        List<SetupValue> differing = all.stream()
                .flatMap(other -> differing(variant, other))
                .filter(value -> value.rank() != Rank.ABSENT)
                .distinct()
                .toList();
        return new SetUpLine(
                "",
                variant.values().stream()
                        .filter(value -> isUsual(value) || differing.contains(value))
                        .toList(),
                differing);
    }

    /**
     * The line above an answer. An answer may be about any variant, so the line has only what all
     * share.
     */
    public static SetUpLine of(Report report) {
        return OfVariants.of(report.variants()).shared();
    }

    /** What two variants share. */
    public static SetUpLine common(Judged a, Judged b) {
        // A client's level is a main value only if it takes the place of the setting 'reads'.
        boolean byLevel = Stream.of(a, b)
                .flatMap(judged -> judged.variant().values().stream())
                .anyMatch(value -> value.rank() == Rank.MAIN && !value.party().isEmpty());
        List<SetupValue> shared = a.variant().values().stream()
                .filter(value -> !byLevel || !value.key().equals("reads"))
                .filter(value -> b.variant().values().stream()
                        .anyMatch(other ->
                                isSame(value, other) && (isUsual(value) || isUsual(other))))
                .toList();
        return new SetUpLine("", shared, List.of());
    }

    /** What one variant has in place of the other's values, or else that it has no faults. */
    public static SetUpLine difference(Judged judged, Judged other) {
        SetUpLine changed = changed(judged.variant(), other.variant());
        boolean spared =
                judged.setup().faults().isEmpty() && !other.setup().faults().isEmpty();
        return changed.values.isEmpty() && spared ? saying("no faults") : changed;
    }

    /**
     * The reader's change of settings in words; empty if it makes none of the author's texts about
     * this variant out of date.
     */
    public static String change(Report report, Judged judged) {
        return ReadersChange.text(report.scenario().told(), judged.variant(), report.sets());
    }

    /** A line of these words. */
    public static SetUpLine saying(String words) {
        return new SetUpLine("", List.of(new SetupValue(Rank.NAME, "", "", words)), List.of());
    }

    /** Whether this line can head a picture: it is short, and about the whole cluster. */
    public boolean isPlain() {
        return !values.isEmpty()
                && values.stream().allMatch(value -> value.party().isEmpty())
                && text().length() <= PLAIN_LETTERS;
    }

    /**
     * A variant's line in a legend. The first variant lists the values that not all variants share;
     * the others list how they differ from the first.
     */
    public static SetUpLine inLegend(Variant variant, List<Variant> all) {
        Variant first = all.getFirst();
        return variant.name().equals(first.name())
                ? of(variant, all).own()
                : changed(variant, first);
    }

    /**
     * What one variant has in place of the other's values; empty if only faults, script or the like
     * differ.
     */
    private static SetUpLine changed(Variant own, Variant other) {
        List<SetupValue> found = differing(own, other).toList();
        // With another script, a value may be missing only because no step needs it.
        if (found.isEmpty() && own.setup().script().equals(other.setup().script())) {
            found = differing(other, own)
                    .map(value -> new SetupValue(
                            Rank.STATED, value.party(), value.key(), unset(value, own.setup())))
                    .toList();
        }
        return new SetUpLine("", found, found);
    }

    /**
     * The words for a value that a variant lacks. A clock that neither the cluster nor a fault sets
     * is better than any real one.
     */
    private static String unset(SetupValue value, Setup setup) {
        boolean perfect = value.key().equals("clock")
                && setup.cluster().clocks().isEmpty()
                && setup.faults().stream()
                        .flatMap(fault -> fault.fault().failureModes().stream())
                        .noneMatch(mode -> mode == FailureMode.WRONG_CLOCKS);
        return perfect ? "is perfect" : "not set";
    }

    /** The part of this line that not all variants share. */
    public SetUpLine own() {
        return new SetUpLine(
                variant, values.stream().filter(differing::contains).toList(), differing);
    }

    /** The default timeouts of this line that have grown. */
    public SetUpLine grown() {
        return new SetUpLine(
                variant,
                values.stream().filter(value -> value.rank() == Rank.GROWN).toList(),
                differing);
    }

    /** The rest of this line. */
    public SetUpLine withoutGrown() {
        return new SetUpLine(
                variant,
                values.stream().filter(value -> value.rank() != Rank.GROWN).toList(),
                differing);
    }

    /** This line after the name of its variant, unless the line has that word itself. */
    public SetUpLine named(String name) {
        boolean namedAlready = values.stream()
                .anyMatch(value -> value.key().equals(name)
                        || (" " + value.value().replace(',', ' ') + " ")
                                .contains(" " + name + " "));
        return values.isEmpty() || namedAlready ? this : new SetUpLine(name, values, differing);
    }

    /** The whole line. */
    public String text() {
        return text(whole -> true);
    }

    /**
     * The line, shortened from its end until it fits. First go the timings that all variants share,
     * then other shared values, then load and defaults. The main values, grown timeouts, the way in
     * which clients read, and stated values in which variants differ stay even if the line is then
     * too long.
     */
    public String text(Predicate<String> fits) {
        List<SetupValue> remaining = new ArrayList<>(values);
        Predicate<SetupValue> shared =
                value -> value.rank().compareTo(Rank.GROWN) > 0 && !differing.contains(value);
        List<Predicate<SetupValue>> dispensable = List.of(
                shared.and(value -> value.topic() == Topic.TIMING),
                shared,
                value -> value.rank() == Rank.BACKGROUND,
                value -> value.rank() == Rank.DEFAULT);
        for (Predicate<SetupValue> isDispensable : dispensable) {
            for (int i = remaining.size() - 1; i >= 0 && !fits.test(joined(remaining)); i--) {
                if (isDispensable.test(remaining.get(i))
                        && remaining.get(i).topic() != Topic.READS) {
                    remaining.remove(i);
                }
            }
        }
        return joined(remaining);
    }

    private String joined(List<SetupValue> remaining) {
        int cut = values.size() - remaining.size();
        return (variant.isEmpty() ? "" : "‘" + variant + "’: ")
                + String.join(" · ", pieces(remaining))
                + (cut == 0 ? "" : " · and " + cut + " more");
    }

    private static boolean isUsual(SetupValue value) {
        return value.rank().compareTo(Rank.STATED) <= 0;
    }

    private static boolean isWritten(SetupValue value) {
        return value.rank().compareTo(Rank.BACKGROUND) <= 0;
    }

    public static boolean isSame(SetupValue value, SetupValue other) {
        return value.isLike(other) && value.value().equals(other.value());
    }

    private static Stream<SetupValue> differing(Variant variant, Variant other) {
        return variant.values().stream().filter(value -> differs(value, other.values()));
    }

    private static boolean differs(SetupValue value, List<SetupValue> others) {
        for (SetupValue other : others) {
            if (value.isLike(other)) {
                return !isSame(value, other) && (isWritten(value) || isWritten(other));
            }
        }
        // The load of a client that only one variant has would bury the rest.
        return isUsual(value)
                || (value.rank() == Rank.BACKGROUND
                        && others.stream().anyMatch(other -> other.party().equals(value.party())));
    }

    /** N, R and W share a piece, as do the values of a party, and parties with the same values. */
    private static List<String> pieces(List<SetupValue> values) {
        record Group(String party, String key) {}
        BinaryOperator<String> both = (before, next) -> before + ", " + next;
        Map<Group, String> groups = new LinkedHashMap<>();
        for (SetupValue value : values) {
            boolean alone = value.party().isEmpty() && value.rank() != Rank.QUORUM;
            groups.merge(new Group(value.party(), alone ? value.key() : ""), words(value), both);
        }
        Map<String, String> parties = new LinkedHashMap<>();
        groups.forEach((group, text) -> parties.merge(text, group.party, both));
        return parties.entrySet().stream()
                .map(entry -> (entry.getValue().isEmpty() ? "" : entry.getValue() + ": ")
                        + entry.getKey())
                .toList();
    }

    private static String words(SetupValue value) {
        return switch (value.rank()) {
            case NAME -> value.value();
            case QUORUM -> value.key() + "=" + value.value();
            case GROWN -> value.key() + " grown to " + value.value();
            default ->
                value.value().equals("true")
                        ? value.key()
                        : value.key() + (value.party().isEmpty() ? ": " : " ") + value.value();
        };
    }
}
