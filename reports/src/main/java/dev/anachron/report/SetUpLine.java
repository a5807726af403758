package dev.anachron.report;

import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The line under a question that says what was set up: "Quorum · 5 nodes · N=3, R=2, W=2 · sloppy". */
public record SetUpLine(List<Piece> pieces) {
    /** This value is used for a recorded history, or a page of an earlier version. */
    public static final SetUpLine NONE = new SetUpLine(List.of());

    /** @param kept whether it stays if the line is too long */
    public record Piece(String text, boolean kept) {}

    /** The lines of a page, in the order of its variants. */
    public record OfVariants(List<SetUpLine> all) {
        public static final OfVariants NONE = new OfVariants(List.of());

        public static OfVariants of(List<Judged> all) {
            return new OfVariants(
                    all.stream().map(one -> SetUpLine.of(one, all)).toList());
        }
    }

    /** The set-up of one of these variants. */
    public static SetUpLine of(Judged one, List<Judged> all) {
        List<SetupValue> differing = all.stream()
                .filter(other -> other != one)
                .flatMap(other -> differing(one.variant(), other.variant()))
                .toList();
        return worded(
                one.variant().values().stream()
                        .filter(value -> isUsual(value) || differing.contains(value)),
                value -> value.rank().compareTo(Rank.MAIN) <= 0 || differing.contains(value));
    }

    /** The set-up of the variant that the answer is about, with its name if there are others. */
    public static SetUpLine of(Report report) {
        SetUpLine line = of(report.main(), report.variants());
        return report.variants().size() > 1 ? line.named(report.main().variant().name()) : line;
    }

    /** What two variants share. */
    public static SetUpLine common(Judged a, Judged b) {
        return worded(
                a.variant().values().stream()
                        .filter(value -> b.variant().values().stream()
                                .anyMatch(other -> isSame(value, other)
                                        && (isUsual(value) || isUsual(other)))),
                value -> value.rank().compareTo(Rank.MAIN) <= 0);
    }

    /** What one variant has in place of the other's values; its name if only faults, script or the like differ. */
    public static SetUpLine difference(Judged one, Judged other) {
        List<SetupValue> own = differing(one.variant(), other.variant()).toList();
        Stream<SetupValue> unset = differing(other.variant(), one.variant())
                .map(value -> new SetupValue(Rank.STATED, value.client(), value.key(), "not set"));
        SetUpLine line = worded(own.isEmpty() ? unset : own.stream(), value -> true);
        boolean spared = one.variant().setup().faults().isEmpty()
                && !other.variant().setup().faults().isEmpty();
        String otherwise = spared ? "no faults" : "variant ‘" + one.variant().name() + "’";
        return line.pieces.isEmpty() ? new SetUpLine(List.of(new Piece(otherwise, true))) : line;
    }

    /** This line after the name of its variant, for a place that shows others, too. */
    public SetUpLine named(String variant) {
        List<Piece> all = new ArrayList<>(pieces);
        if (!all.isEmpty()) {
            all.set(0, new Piece("Variant ‘" + variant + "’: " + all.get(0).text, true));
        }
        return new SetUpLine(all);
    }

    /** The whole line. */
    public String text() {
        return text(whole -> true);
    }

    /** The line without as many of its last pieces as must go for it to fit. Those that are kept stay even then. */
    public String text(Predicate<String> fits) {
        List<Piece> left = new ArrayList<>(pieces);
        for (int i = left.size() - 1; i >= 0 && !fits.test(joined(left)); i--) {
            if (!left.get(i).kept) {
                left.remove(i);
            }
        }
        return joined(left);
    }

    private String joined(List<Piece> left) {
        int cut = pieces.size() - left.size();
        return left.stream().map(Piece::text).collect(Collectors.joining(" · "))
                + (cut == 0 ? "" : " · and " + cut + " more");
    }

    private static boolean isUsual(SetupValue value) {
        return value.rank().compareTo(Rank.STATED) <= 0;
    }

    private static boolean isSame(SetupValue one, SetupValue other) {
        return one.isLike(other) && one.value().equals(other.value());
    }

    private static Stream<SetupValue> differing(Variant one, Variant other) {
        return one.values().stream()
                .filter(value -> other.values().stream()
                        .filter(value::isLike)
                        .findFirst()
                        .map(its -> !isSame(value, its)
                                && (value.rank() != Rank.DEFAULT || its.rank() != Rank.DEFAULT))
                        // The load of a client that only one variant has would bury the rest.
                        .orElseGet(() -> isUsual(value)
                                || (value.rank() == Rank.BACKGROUND
                                        && other.values().stream()
                                                .anyMatch(its ->
                                                        its.client().equals(value.client())))));
    }

    /** N, R and W share a piece, as do the values of a client, and clients with the same values. */
    private static SetUpLine worded(Stream<SetupValue> values, Predicate<SetupValue> kept) {
        record Group(Rank rank, String client, String key, boolean kept) {}
        Map<Group, String> groups = new LinkedHashMap<>();
        values.forEach(value -> groups.merge(
                value.client().isEmpty()
                        ? new Group(
                                value.rank(),
                                "",
                                value.rank() == Rank.QUORUM ? "" : value.key(),
                                kept.test(value))
                        : new Group(Rank.STATED, value.client(), "", kept.test(value)),
                words(value),
                (before, next) -> before + ", " + next));
        Map<Piece, String> clients = new LinkedHashMap<>();
        groups.forEach((group, text) -> clients.merge(
                new Piece(text, group.kept), group.client, (before, next) -> before + ", " + next));
        List<Piece> pieces = new ArrayList<>();
        clients.forEach((piece, names) -> pieces.add(
                names.isEmpty() ? piece : new Piece(names + ": " + piece.text, piece.kept)));
        return new SetUpLine(pieces);
    }

    private static String words(SetupValue value) {
        return switch (value.rank()) {
            case NAME -> value.value();
            case QUORUM -> value.key() + "=" + value.value();
            default ->
                value.value().equals("true")
                        ? value.key()
                        : value.key() + (value.client().isEmpty() ? ": " : " ") + value.value();
        };
    }
}
