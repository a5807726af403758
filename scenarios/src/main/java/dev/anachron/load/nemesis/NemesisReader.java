package dev.anachron.load.nemesis;

import dev.anachron.base.Latency;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.load.nemesis.DrawnSetting.Unit;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.LatencyReader;
import dev.anachron.load.section.Limit;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads a scenario's {@code nemesis:}, the source of random faults, and checks that it
 * fits the run's duration and the cluster's size.
 */
public final class NemesisReader {
    public static final List<String> KINDS =
            RandomFaultKind.OF_NEMESIS.stream().map(RandomFaultKind::text).toList();

    private static final List<String> HEALED = List.of("all", "core");

    private static final List<Key> SWARM = List.of(
            new Key("kinds", Syntax.flag(), "Whether each kind is switched on or off at random."),
            new Key("nodes", Syntax.words(), "Numbers of nodes to choose from; not with shards."),
            new Key(
                    "latency",
                    Syntax.oneOrMore(Defined.LATENCY),
                    "Latencies of the network to choose from."),
            new Key("reads", "A range for the share of reads, for example 10%..90%."));

    public static final List<Key> DECLARED = List.of(
            new Key("from", "The moment at which faults begin. Required."),
            new Key("havoc", "For how long faults are drawn. Then they are healed. Required."),
            new Key(
                    "kinds",
                    kindsSyntax(),
                    "The kinds of faults: a list, or a map with their ranges. Required."),
            new Key(
                    "every",
                    Defined.LATENCY,
                    "The time from one fault to the next, at least 1ms. Default: exponential,"
                            + " 500ms on average."),
            new Key(
                    "lasts",
                    "How long a fault lasts, unless its kind has a range; never beyond 'havoc'."
                            + " Default: 100ms..2s."),
            new Key(
                    "at-once",
                    "The greatest number of faults at the same time; further ones are left out."
                            + " Default: 2."),
            new Key(
                    "survivors",
                    Syntax.suggesting(List.of(Nemesis.MAJORITY, Nemesis.ONE)),
                    "How many nodes of each shard are always up and connected: majority, one or a"
                            + " number. Default: majority."),
            new Key(
                    "heal",
                    Syntax.oneOf(HEALED),
                    "Whether all nodes are healed at the end, or only a random majority of each"
                            + " shard, while the others stay crashed, paused or cut off. Default: all."),
            new Key(
                    "converge-within",
                    "Expects requests to succeed and replicas to agree this soon after the last"
                            + " fault: a bound for converged-after and diverged-for."),
            new Key("swarm", Syntax.keys(SWARM), "Draws parts of the set-up, too."));

    public static final List<String> KEYS = Key.names(DECLARED);

    private static final Latency DEFAULT_EVERY = Latency.exponential(500 * SimTime.MILLI, 0);
    private static final Span LASTS = new Span(100 * SimTime.MILLI, 2 * SimTime.SECOND);
    private static final int DEFAULT_AT_ONCE = 2;

    private final Fields fields;
    private final Problems problems;

    private NemesisReader(Fields fields) {
        this.fields = fields;
        this.problems = fields.problems();
    }

    /**
     * The nemesis; null if there is a problem.
     *
     * @param durationNanos the duration of the run
     * @param shards the cluster's shards, if the swarm does not choose the number of nodes
     */
    public static @Nullable Nemesis read(
            Tree tree, long durationNanos, Shards shards, Problems problems) {
        int before = problems.count();
        Fields fields = Fields.of(tree, "'nemesis'", KEYS, problems);
        if (fields == null) {
            return null;
        }
        Nemesis nemesis = new NemesisReader(fields).read(durationNanos, shards);
        return problems.count() == before ? nemesis : null;
    }

    private Nemesis read(long durationNanos, Shards shards) {
        long from = fields.require("from", "1s", Quantities::moment, 0L);
        long havoc = fields.require("havoc", "10s", Quantities::positiveDuration, 1L);
        Nemesis.Swarm swarm = swarm();
        Nemesis nemesis = new Nemesis(
                from,
                havoc,
                kinds(fields.read("lasts", Unit.DURATION::read, LASTS)),
                LatencyReader.read(fields.find("every"), DEFAULT_EVERY, problems),
                fields.read(
                        "at-once", text -> between(text, 1, Limit.AT_ONCE.most()), DEFAULT_AT_ONCE),
                fields.read("survivors", NemesisReader::survivors, Nemesis.MAJORITY),
                fields.read("heal", Format.oneOf(HEALED), "all").equals("core"),
                fields.has("converge-within")
                        ? fields.read("converge-within", Quantities::positiveDuration, 1L)
                        : null,
                swarm);
        checkTimes(nemesis, durationNanos);
        checkSurvivors(nemesis, shards);
        checkCore(nemesis);
        return nemesis;
    }

    private SortedMap<String, SortedMap<String, Span>> kinds(Span lasts) {
        SortedMap<String, SortedMap<String, Span>> kinds = new TreeMap<>();
        Tree tree = fields.need("kinds", "[partition, crash]");
        List<Tree.Entry> entries =
                tree instanceof Tree.Mapping mapping ? mapping.entries() : withoutRanges(tree);
        for (Tree.Entry entry : entries) {
            if (problems.checkName(entry.place(), "kind for a nemesis", entry.key(), KINDS)) {
                RandomFaultKind kind = RandomFaultKind.OF_NEMESIS.get(KINDS.indexOf(entry.key()));
                if (kinds.put(kind.text(), ranges(kind, entry.value(), lasts)) != null) {
                    problems.add(entry.place(), "the kind " + kind.text() + " is named twice");
                }
            }
        }
        if (tree != null && entries.isEmpty()) {
            problems.add(
                    tree.place(), "this nemesis does nothing; expected at least one of its kinds");
        }
        return kinds;
    }

    /** The kinds in a list of names, as if they were the keys of a map. */
    private List<Tree.Entry> withoutRanges(@Nullable Tree names) {
        return Fields.words(names, problems).stream()
                .map(word -> new Tree.Entry(
                        word.place(), word.text(), new Tree.Scalar(word.place(), null)))
                .toList();
    }

    private SortedMap<String, Span> ranges(RandomFaultKind kind, Tree tree, Span lasts) {
        SortedMap<String, Span> ranges = new TreeMap<>();
        List<String> keys = Key.names(keys(kind));
        String what = "'" + kind.text() + "'";
        Fields kindFields = tree.isNothing()
                ? Fields.none(problems)
                : Fields.ofMap(tree, what, keys, example(kind, lasts), problems);
        if (kindFields != null) {
            ranges.put(Nemesis.LASTS, kindFields.read(Nemesis.LASTS, Unit.DURATION::read, lasts));
            for (DrawnSetting setting : kind.settings()) {
                String name = setting.name();
                ranges.put(name, kindFields.read(name, setting.unit()::read, setting.usual()));
            }
        }
        return ranges;
    }

    private static Syntax kindsSyntax() {
        List<Key> kinds = RandomFaultKind.OF_NEMESIS.stream()
                .map(kind ->
                        new Key(kind.text(), Syntax.keys(keys(kind)), "The ranges of this fault."))
                .toList();
        return Syntax.either(Syntax.oneOrMore(Syntax.oneOf(KINDS)), Syntax.keys(kinds));
    }

    private static List<Key> keys(RandomFaultKind kind) {
        List<Key> keys = new ArrayList<>();
        keys.add(new Key(Nemesis.LASTS, "How long this fault lasts: a range."));
        for (DrawnSetting setting : kind.settings()) {
            keys.add(new Key(setting.name(), "The range from which it is drawn."));
        }
        return keys;
    }

    /** An example for the settings of a kind, with its default range. */
    private static String example(RandomFaultKind kind, Span lasts) {
        DrawnSetting first = kind.settings().isEmpty()
                ? new DrawnSetting(Nemesis.LASTS, Unit.DURATION, lasts)
                : kind.settings().getFirst();
        Unit unit = first.unit();
        Span usual = first.usual();
        return "such as { " + first.name() + ": " + unit.text(usual.low()) + ".."
                + unit.text(usual.high()) + " }";
    }

    private void refuseEmptyList(@Nullable Tree choices, String what) {
        if (choices instanceof Tree.Items items && items.items().isEmpty()) {
            problems.add(
                    choices.place(),
                    "there is no " + what + " to choose from here; expected at least one");
        }
    }

    static int between(String text, long low, long high) throws Malformed {
        String complaint = " is outside its bounds; expected " + low + " to " + high;
        return (int) Quantities.whole(text, low, high, () -> Text.quoted(text) + complaint);
    }

    private static String survivors(String text) throws Malformed {
        return text.matches("-?\\d.*")
                ? Integer.toString(between(text, 1, ClusterReader.NODES_AT_MOST))
                : Format.oneOf(List.of(Nemesis.MAJORITY, Nemesis.ONE)).read(text);
    }

    private void checkTimes(Nemesis nemesis, long durationNanos) {
        String run = SimTime.span(durationNanos);
        long end = SimTime.plus(nemesis.fromNanos(), nemesis.havocNanos());
        if (end >= durationNanos) {
            fields.refuse(
                    "havoc",
                    "havoc ends at " + SimTime.span(end)
                            + "; expected an end before that of the run, which is at " + run);
        } else if (nemesis.convergeNanos() != null
                && SimTime.plus(end, nemesis.convergeNanos()) > durationNanos) {
            fields.refuse(
                    "converge-within",
                    "havoc ends at " + SimTime.span(end) + ", and "
                            + SimTime.span(nemesis.convergeNanos())
                            + " later the run, which ends at " + run
                            + ", is over; expected a longer run or a shorter time");
        }
    }

    private void checkSurvivors(Nemesis nemesis, Shards shards) {
        int smallest = shards.all().stream()
                .mapToInt(shard -> shard.nodes().size())
                .min()
                .orElse(0);
        int least = nemesis.swarm().nodes().stream().min(Integer::compare).orElse(smallest);
        if (least > 0 && nemesis.survivorsOf(least) > least) {
            fields.refuse(
                    "survivors",
                    nemesis.survivors() + " nodes cannot survive in a "
                            + (shards.divided() ? "shard" : "cluster") + " of " + least
                            + "; expected at most " + least);
        }
    }

    private void checkCore(Nemesis nemesis) {
        List<String> permanentKinds = RandomFaultKind.OF_NEMESIS.stream()
                .filter(RandomFaultKind::forGood)
                .map(RandomFaultKind::text)
                .toList();
        if (nemesis.core()
                && permanentKinds.stream()
                        .noneMatch(kindName -> nemesis.kinds().containsKey(kindName))) {
            fields.refuse(
                    "heal",
                    "who is not in the core stays broken, and none of these kinds breaks a node for"
                            + " good; expected one of " + String.join(", ", permanentKinds)
                            + " among them");
        }
    }

    private Nemesis.Swarm swarm() {
        Fields swarm = fields.section("swarm", Key.names(SWARM));
        List<Integer> nodes =
                swarm.list("nodes", text -> between(text, 1, ClusterReader.NODES_AT_MOST));
        refuseEmptyList(swarm.find("nodes"), "size");
        refuseEmptyList(swarm.find("latency"), "latency");
        return new Nemesis.Swarm(
                swarm.flag("kinds", false),
                List.copyOf(nodes),
                Tree.itemsOf(swarm.find("latency")),
                swarm.optional("reads", Unit::anyShare));
    }
}
