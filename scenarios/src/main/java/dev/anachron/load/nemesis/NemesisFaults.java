package dev.anachron.load.nemesis;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.load.section.Limit;
import dev.anachron.load.section.Parties;
import dev.anachron.load.yaml.Span;
import dev.anachron.load.yaml.Tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Draws the faults of a {@link Nemesis}, called strikes, from the seed. Every strike, and every
 * kind within it, has a random stream of its own. For each strike, all enabled kinds draw a number,
 * and the greatest one wins. So enabling another kind replaces some strikes, and the times, targets
 * and durations of all others stay as they were. A strike that would exceed a limit (too many at
 * once, too few survivors) is omitted, not postponed.
 */
public final class NemesisFaults {
    static final int STRIKES_AT_MOST = Limit.STRIKES.most();

    private final Nemesis nemesis;
    private final List<RandomFaultKind> kinds;
    private final Shards shards;
    private final List<String> nodes;
    private final RandomStream random;
    private final List<DrawnFault> strikes = new ArrayList<>();

    private NemesisFaults(
            Nemesis nemesis, List<RandomFaultKind> kinds, Shards shards, RandomStream random) {
        this.nemesis = nemesis;
        this.kinds = kinds;
        this.shards = shards;
        this.nodes = Parties.names(
                shards.all().stream().flatMap(shard -> shard.nodes().stream()).toList());
        this.random = random;
    }

    /**
     * A fault of a nemesis.
     *
     * @param untilNanos the end; {@code SimTime.NEVER} for none
     * @param victims the targets
     * @param argument the value of the kind's key in YAML
     */
    public record DrawnFault(
            long atNanos,
            long untilNanos,
            RandomFaultKind kind,
            List<String> victims,
            Tree argument) {
        /** The fault as an item of {@code faults}. */
        public Tree tree() {
            long forNanos = untilNanos == SimTime.NEVER ? SimTime.NEVER : untilNanos - atNanos;
            return new RandomFault(kind, atNanos, forNanos, argument).tree(SimTime::span);
        }

        public boolean lastsAt(long nanos) {
            return atNanos <= nanos && nanos <= untilNanos;
        }
    }

    /**
     * The strikes in order.
     *
     * @param kinds the enabled kinds
     * @param core the nodes that are healed, if the others stay broken
     * @param random the nemesis' own stream
     * @throws IllegalArgumentException if there are too many strikes, with a message for the
     *     scenario's author
     */
    public static List<DrawnFault> draw(
            Nemesis nemesis,
            List<RandomFaultKind> kinds,
            Shards shards,
            List<String> core,
            RandomStream random) {
        NemesisFaults havoc = new NemesisFaults(nemesis, kinds, shards, random);
        havoc.drawStrikes();
        if (nemesis.core()) {
            havoc.leaveBroken(core);
        }
        return havoc.strikes;
    }

    /**
     * The nodes that are healed if the others stay broken: a majority of each shard, and the
     * routers.
     */
    public static List<String> core(Shards shards, RandomStream random) {
        RandomStream stream = random.child("core");
        Stream<String> majorities = shards.all().stream()
                .flatMap(shard ->
                        core(shard, shards.divided() ? stream.child(shard.name()) : stream));
        return Stream.concat(majorities, Parties.names(shards.routers()).stream())
                .toList();
    }

    private static Stream<String> core(Shard shard, RandomStream random) {
        List<String> nodes = Parties.names(shard.nodes());
        random.shuffled(nodes); // discarded; stored runs depend on the second draw
        return random.shuffled(nodes).subList(0, nodes.size() / 2 + 1).stream();
    }

    private void drawStrikes() {
        RandomStream when = random.child("when");
        long at = nemesis.fromNanos();
        for (int i = 1; i <= STRIKES_AT_MOST; i++) {
            at = SimTime.plus(at, Math.max(SimTime.MILLI, nemesis.every().sampleNanos(when)));
            if (at >= nemesis.endNanos()) {
                return;
            }
            strike(wholeMillis(at), random.child("strike").child(Integer.toString(i)));
        }
        throw new IllegalArgumentException("this nemesis strikes more than " + STRIKES_AT_MOST
                + " times; expected a shorter havoc or a longer time between strikes");
    }

    /** Rounds times so that they are readable. */
    private static long wholeMillis(long nanos) {
        return nanos - nanos % SimTime.MILLI;
    }

    private void strike(long at, RandomStream chance) {
        RandomFaultKind kind = winner(kinds, chance);
        RandomStream stream = chance.child(kind.text());
        Span lasts = Objects.requireNonNull(ranges(kind).get(Nemesis.LASTS));
        long length = Math.max(
                SimTime.MILLI,
                wholeMillis(stream.child(Nemesis.LASTS).between(lasts.low(), lasts.high())));
        List<DrawnFault> lasting =
                strikes.stream().filter(strike -> strike.lastsAt(at)).toList();
        List<String> victims = victims(kind, lasting, stream);
        if (lasting.size() < nemesis.atOnce() && !victims.isEmpty()) {
            long until = Math.min(SimTime.plus(at, length), nemesis.endNanos());
            strikes.add(drawFault(kind, at, until, victims, stream));
        }
    }

    /** The kind that draws the greatest number. Every kind draws exactly once. */
    private static RandomFaultKind winner(List<RandomFaultKind> kinds, RandomStream chance) {
        RandomFaultKind winner = kinds.getFirst();
        double largest = -1;
        for (RandomFaultKind kind : kinds) {
            double number = chance.child(kind.text()).child("wins").nextDouble();
            if (number > largest) {
                winner = kind;
                largest = number;
            }
        }
        return winner;
    }

    /**
     * Draws the nodes that a strike hits: a random number of them, as far as enough survivors
     * remain.
     */
    private List<String> victims(
            RandomFaultKind kind, List<DrawnFault> lasting, RandomStream stream) {
        int room = shards.all().stream().mapToInt(this::room).sum();
        int most = kind.takesOut() ? room : nodes.size();
        int wanted = 1 + stream.child("how-many").nextInt(Math.max(1, most));
        List<String> order = stream.child("victims").shuffled(nodes);
        SortedSet<String> down = new TreeSet<>();
        SortedSet<String> struck = new TreeSet<>();
        for (DrawnFault strike : lasting) {
            down.addAll(strike.kind().takesOut() ? strike.victims() : List.of());
            struck.addAll(strike.kind().equals(kind) ? strike.victims() : List.of());
        }
        List<String> victims = new ArrayList<>();
        for (String node : order) {
            boolean fits = !kind.takesOut() || down.contains(node) || hasRoom(node, down);
            if (victims.size() < wanted && !struck.contains(node) && fits) {
                victims.add(node);
                down.add(node);
            }
        }
        return victims.stream().sorted(Comparator.comparingInt(nodes::indexOf)).toList();
    }

    /** The number of nodes of a shard that may be out at the same time. */
    private int room(Shard shard) {
        return shard.nodes().size() - nemesis.survivorsOf(shard.nodes().size());
    }

    /** Whether the shard of a node can lose it while these are out. */
    private boolean hasRoom(String node, Set<String> down) {
        Shard shard = shards.of(new NodeId(node));
        long gone = Parties.names(shard.nodes()).stream().filter(down::contains).count();
        return gone < room(shard);
    }

    /** Breaks each node outside the core permanently, in one of the permitted ways. */
    private void leaveBroken(List<String> core) {
        List<RandomFaultKind> permanentKinds =
                kinds.stream().filter(RandomFaultKind::forGood).toList();
        for (String node : nodes) {
            if (!core.contains(node)) {
                RandomStream chance = random.child("broken").child(node);
                RandomFaultKind kindForNode = winner(permanentKinds, chance);
                RandomStream stream = chance.child(kindForNode.text());
                strikes.add(drawFault(
                        kindForNode, nemesis.endNanos(), SimTime.NEVER, List.of(node), stream));
            }
        }
    }

    private DrawnFault drawFault(
            RandomFaultKind kind, long at, long until, List<String> victims, RandomStream stream) {
        List<String> others =
                nodes.stream().filter(node -> !victims.contains(node)).toList();
        StrikeArgument argument =
                new StrikeArgument(victims, others, until == SimTime.NEVER, ranges(kind), stream);
        return new DrawnFault(at, until, kind, victims, argument.of(kind));
    }

    private SortedMap<String, Span> ranges(RandomFaultKind kind) {
        return Objects.requireNonNull(nemesis.kinds().get(kind.text()));
    }
}
