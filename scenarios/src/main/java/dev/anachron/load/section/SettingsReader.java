package dev.anachron.load.section;

import dev.anachron.base.Latency;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the settings of a protocol, a workload or a fault, and adds defaults. */
public final class SettingsReader {
    private static final long NUMBER_AT_MOST = 1_000_000;

    private final List<Setting> settings;
    private final int nodes;
    private final boolean ofShards;

    /**
     * Prepares the reader.
     *
     * @param nodes the number of nodes; the greatest permitted one if it is not known
     */
    SettingsReader(List<Setting> settings, int nodes) {
        this(settings, nodes, false);
    }

    private SettingsReader(List<Setting> settings, int nodes, boolean ofShards) {
        this.settings = settings;
        this.nodes = nodes;
        this.ofShards = ofShards;
    }

    /** A reader for settings that apply to each shard separately. */
    static SettingsReader ofShards(List<Setting> settings, Parties parties) {
        int nodes = parties.certain() ? parties.smallestShard() : parties.nodesAtMost();
        return new SettingsReader(settings, nodes, parties.shards().divided());
    }

    List<String> names() {
        return settings.stream().map(Setting::name).toList();
    }

    /** The settings as keys of the schema. */
    public static List<Key> keys(List<Setting> settings) {
        return settings.stream().map(SettingsReader::key).toList();
    }

    private static Key key(Setting setting) {
        String usual = setting.fallback();
        return new Key(
                setting.name(),
                syntax(setting),
                setting.meaning() + (usual.isEmpty() ? "" : " Default: " + usual + "."),
                usual.contains(",") ? "[" + usual + "]" : usual);
    }

    private static Syntax syntax(Setting setting) {
        return switch (setting.kind()) {
            case CHOICE -> Syntax.oneOf(setting.choices());
            case NAMES -> Syntax.oneOrMore(Syntax.oneOf(setting.choices()));
            case FLAG -> Syntax.flag();
            case LATENCY -> Defined.LATENCY;
            case DURATIONS -> Syntax.words();
            default -> Syntax.single();
        };
    }

    Settings read(Fields fields) {
        Map<String, Object> values = new TreeMap<>();
        for (Setting setting : settings) {
            Object value = value(fields, setting);
            if (value != null) {
                values.put(setting.name(), value);
            }
        }
        return Settings.of(values);
    }

    private @Nullable Object value(Fields fields, Setting setting) {
        Object fallback = fallback(setting);
        Tree tree = fields.find(setting.name());
        if (tree == null) {
            return fallback;
        }
        Problems problems = fields.problems();
        if (setting.kind() == Setting.Kind.SHARE) {
            Quantities.noticeBareOne(tree.place(), Tree.textOf(tree), problems);
        }
        Object value = switch (setting.kind()) {
            case NAMES -> names(tree, setting, problems);
            case DURATIONS ->
                Fields.scalars(tree, Quantities::duration, problems).stream()
                        .distinct()
                        .toList();
            case LATENCY ->
                LatencyReader.read(
                        tree,
                        fallback instanceof Latency usual ? usual : Latency.constant(1),
                        problems);
            default -> Fields.scalar(tree, text -> parse(text, setting, fallback), problems);
        };
        return value == null ? fallback : value;
    }

    private static List<String> names(Tree tree, Setting setting, Problems problems) {
        return Fields.words(tree, problems).stream()
                .filter(word ->
                        problems.checkName(word.place(), "value", word.text(), setting.choices()))
                .map(Fields.Word::text)
                .distinct()
                .toList();
    }

    private @Nullable Object fallback(Setting setting) {
        if (setting.kind() == Setting.Kind.NAMES) {
            return setting.fallback().isEmpty()
                    ? List.of()
                    : List.of(setting.fallback().split(" *, *"));
        }
        if (setting.fallback().isEmpty()) {
            return null;
        }
        try {
            if (setting.kind() == Setting.Kind.DURATIONS) {
                List<Long> usual = new ArrayList<>();
                for (String text : setting.fallback().split(" *, *")) {
                    usual.add(Quantities.duration(text));
                }
                return usual;
            }
            if (setting.kind() == Setting.Kind.NODES || setting.kind() == Setting.Kind.PEERS) {
                return Math.min(Quantities.whole(setting.fallback()), most(setting));
            }
            return parseByKind(setting.fallback(), setting);
        } catch (Malformed e) {
            throw new IllegalStateException("default of '" + setting.name() + "': " + e.text(), e);
        }
    }

    /**
     * Reads a value, which may be 0 or negative only if the default is, since no timer fires every
     * 0 ms, and no probability is negative.
     */
    private Object parse(String text, Setting setting, @Nullable Object fallback) throws Malformed {
        if (setting.kind() == Setting.Kind.SHARE
                && fallback instanceof Double share
                && share >= 0) {
            return Quantities.probability(text);
        }
        Object value = parseByKind(text, setting);
        if (fallback == null || setting.kind() == Setting.Kind.SIGNED_DURATION) {
            return value;
        }
        long least = least(value);
        if (least < 0 || (least == 0 && least(fallback) != 0)) {
            throw new Malformed(text, "is too small; expected more than zero");
        }
        return value;
    }

    private static long least(Object value) {
        if (value instanceof Settings.Range range) {
            return range.lowNanos();
        }
        return value instanceof Long number ? number : 1;
    }

    private Object parseByKind(String text, Setting setting) throws Malformed {
        return switch (setting.kind()) {
            case DURATION -> Quantities.duration(text);
            case SIGNED_DURATION -> Quantities.signedDuration(text);
            case SIZE -> Quantities.size(text);
            case BANDWIDTH -> Quantities.bandwidth(text);
            case LATENCY -> Latency.constant(Quantities.duration(text));
            case DURATION_RANGE -> Quantities.range(text);
            case CHOICE -> Format.oneOf(setting.choices()).read(text);
            case FLAG -> Format.flag(text);
            case NUMBER -> atMost(text, NUMBER_AT_MOST, "");
            case NODES ->
                atMost(
                        text,
                        most(setting),
                        ", which is how many nodes "
                                + (ofShards ? "the smallest shard has" : "there are"));
            case PEERS ->
                atMost(
                        text,
                        most(setting),
                        ", which is all nodes " + (ofShards ? "of the smallest shard " : "")
                                + "but one");
            case DECIMAL -> Quantities.plain(text);
            case SHARE -> Quantities.share(text);
            case WORD -> text.strip();
            case NAMES, DURATIONS -> throw new IllegalStateException("these are a list");
        };
    }

    /** The greatest number of nodes, or of peers, that a setting may have in this cluster. */
    private long most(Setting setting) {
        return setting.kind() == Setting.Kind.PEERS ? nodes - 1 : nodes;
    }

    private static long atMost(String text, long most, String why) throws Malformed {
        String complaint = " is too large; expected at most " + most + why;
        return Quantities.whole(text, Long.MIN_VALUE, most, () -> Text.quoted(text) + complaint);
    }
}
