package dev.anachron.load.measured;

import dev.anachron.base.SimTime;
import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Items;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;
import dev.anachron.load.yaml.Trees;
import dev.anachron.load.yaml.YamlText;
import dev.anachron.text.SavedText;
import dev.anachron.text.SourcePosition;
import dev.anachron.text.UnreadableFileException;

import java.util.List;
import java.util.Locale;

/**
 * Replaces the file name in {@code empirical: disk.csv} by the durations in that file; round trips
 * are halved. So all later steps, and the scenario beside a result, have plain lists. Each value
 * keeps its place in the CSV file for messages.
 */
public final class MeasuredFiles {
    public static final String KEY = "empirical";
    /** Enough for any distribution. The resolved scenario must stay readable. */
    public static final int VALUES_AT_MOST = 10_000;

    private static final int LINES_AT_MOST = 2_000_000;
    private static final int LARGEST_BYTES = 100_000_000;
    private static final int LONGEST_LINE = 10_000;

    private static final String SUFFIX = ".csv";

    private static final String ROUND_TRIPS = "round-trips";

    /** The keys below which a duration is the one-way latency of a message. */
    private static final List<String> MESSAGE_SECTIONS = List.of("network", "delay");

    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");

    public static final List<Key> DECLARED = List.of(
            new Key("file", "The file, in the folder of the scenario or below. Required."),
            new Key("unit", Syntax.oneOf(UNITS), "The unit of its plain numbers."),
            new Key(
                    "column",
                    "The heading of the column with the durations, or its number from 1."),
            new Key(
                    ROUND_TRIPS,
                    Syntax.flag(),
                    "Whether it holds round trips, such as pings, which are halved. Required for messages."));

    private final YamlText source;
    private final Problems problems;

    public MeasuredFiles(YamlText source, Problems problems) {
        this.source = source;
        this.problems = problems;
    }

    public Mapping inline(Mapping mapping) {
        return inline(mapping, false);
    }

    private Mapping inline(Mapping mapping, boolean forMessages) {
        return mapping.withEach(entry -> inline(entry, forMessages));
    }

    private Entry inline(Entry entry, boolean belowMessages) {
        List<String> path = Changes.split(entry.key());
        boolean forMessages = belowMessages || path.stream().anyMatch(MESSAGE_SECTIONS::contains);
        Tree value = entry.value();
        Tree options =
                isName(Tree.textOf(value)) ? new Trees(value.place()).map("file", value) : value;
        return entry.withValue(
                path.getLast().equals(KEY) && options instanceof Mapping keys
                        ? values(keys, forMessages)
                        : inline(value, forMessages));
    }

    private Tree inline(Tree tree, boolean forMessages) {
        return switch (tree) {
            case Mapping mapping -> inline(mapping, forMessages);
            case Items list -> list.withEach(item -> inline(item, forMessages));
            case Scalar _ -> tree;
        };
    }

    public static boolean isName(String text) {
        return text.toLowerCase(Locale.ROOT).endsWith(SUFFIX);
    }

    private Tree values(Mapping options, boolean forMessages) {
        Fields fields = Fields.checked(options, Key.names(DECLARED), problems);
        if (!(fields.need("file", "rtt.csv") instanceof Scalar name)) {
            return options;
        }
        Tree values =
                values(name, fields.read("unit", Format.oneOf(UNITS), ""), fields.text("column"));
        if (forMessages && values instanceof Items && !fields.has(ROUND_TRIPS)) {
            problems.add(
                    options.place(),
                    "a message travels one way, and this file may hold round trips; expected a map with 'file', and with"
                            + " 'round-trips: true' for times such as pings, which are then halved, or else 'round-trips: false'");
        }
        return fields.flag(ROUND_TRIPS, false) && values instanceof Items trips
                ? trips.withEach(this::halved)
                : values;
    }

    private Tree halved(Tree roundTrip) {
        Long nanos = Fields.scalar(roundTrip, Quantities::positiveDuration, problems);
        return nanos == null
                ? roundTrip
                : new Scalar(
                        roundTrip.place(),
                        Quantities.durationText(Math.max(SimTime.MICRO, nanos / 2)));
    }

    private Tree values(Scalar name, String unit, String column) {
        try {
            String path = source.pathBeside(String.valueOf(name.text()), "a CSV file");
            return read(name, path, unit, column);
        } catch (UnreadableFileException e) {
            problems.add(
                    name.place(),
                    e.getMessage() + (source.file() ? "" : "; expected a list of durations"));
            return name;
        }
    }

    /**
     * The values of a file. The method is public so that the engine for browsers can leave it out.
     */
    public Tree read(Scalar name, String path, String unit, String column)
            throws UnreadableFileException {
        MeasuredColumn.Choice choice = new MeasuredColumn.Choice(unit, column);
        LargeFile.Version version = LargeFile.Version.of(path, choice);
        LargeFile known = LargeFile.known(version);
        if (known != null) {
            return known.values(name.place(), problems);
        }
        String text = SavedText.read(path, "a CSV file", LARGEST_BYTES);
        if (!fits(path, text)) {
            return name;
        }
        Problems found = new Problems();
        List<Tree> values = new MeasuredColumn(path, text, choice, found).values();
        LargeFile large =
                values.size() > VALUES_AT_MOST ? LargeFile.of(version, values, found) : null;
        if (large != null) {
            return large.values(name.place(), problems);
        }
        problems.addAll(found);
        if (values.isEmpty() && found.isEmpty()) {
            problems.add(name.place(), path + " has no values; expected one duration per line");
        }
        return values.isEmpty() ? name : new Items(name.place(), values);
    }

    private boolean fits(String path, String text) {
        int line = 1;
        int column = 0;
        for (int i = 0; i < text.length(); i++) {
            if (line > LINES_AT_MOST) {
                problems.add(
                        new SourcePosition(path, line, 1),
                        "the file has too many lines; expected at most " + LINES_AT_MOST);
                return false;
            }
            line += text.charAt(i) == '\n' ? 1 : 0;
            column = text.charAt(i) == '\n' ? 0 : column + 1;
            if (column > LONGEST_LINE) {
                problems.add(
                        new SourcePosition(path, line, column),
                        "the line is too long; expected at most " + LONGEST_LINE + " characters");
                return false;
            }
        }
        return true;
    }
}
