package dev.anachron.teach.takeover;

import static dev.anachron.teach.takeover.Offers.TREES;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.course.ActionKind;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.variant.SetOption;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds out which choices of settings in a "Break it" exercise can be broken, so that the page
 * accepts only the others. It tries {@link SplitAttacks}, the author's attack, variations of it,
 * and random ones. An attack is a list of scenario lines. Except for a split, it counts only if
 * some other choice withstands it, as for readers.
 */
public final class AttackSearch {
    private static final int RANDOM_ATTACKS = 120;
    private static final int PAIRS_OF_CLIENTS = 4;
    private static final int ACTIONS_AT_MOST = 8;
    private static final List<Long> PAUSES_MILLIS = List.of(5L, 15L, 100L, 100L, 1100L);
    private static final long AFTERWARDS_NANOS = SimTime.seconds(3);

    private final Challenge challenge;
    private final String start;
    private final Setup setup;
    private final RandomStream random = RandomStream.root(1);
    private final List<List<String>> unbeaten;
    private final List<Counterattack> found = new ArrayList<>();

    private AttackSearch(Challenge challenge, String start) throws InvalidScenarioException {
        this.challenge = challenge;
        this.start = start;
        this.setup = TakenOver.of(start, List.of()).setup();
        this.unbeaten = new ArrayList<>(challenge.combinations());
    }

    /** Finds at most one attack for each choice, and the same attacks each time. */
    public static List<Counterattack> of(Challenge challenge, String start)
            throws InvalidScenarioException {
        AttackSearch search = new AttackSearch(challenge, start);
        search.trySplits();
        search.tryVariations(challenge.solution().stream()
                .map(change -> Tree.mappingOf(
                        Objects.requireNonNull(SetOption.parse(change, new Problems()))
                                .value(),
                        TREES.place()))
                .toList());
        for (int i = 0; i < RANDOM_ATTACKS && search.unbeaten.size() > 1; i++) {
            List<String> settings = search.unbeaten.get(i % search.unbeaten.size());
            List<Tree.Mapping> lines = search.randomAttack(settings);
            if (search.tryAttack(lines, settings)) {
                search.tryVariations(lines);
            }
        }
        return List.copyOf(search.found);
    }

    /**
     * Attacks a store without a leader by partitions, even if the exercise offers none: quorums
     * that need not overlap are no solution.
     */
    private void trySplits() {
        if (!setup.cluster().service(setup.cluster().shards().all().getFirst()).leaderless()) {
            return;
        }
        SplitAttacks splits = new SplitAttacks(setup.cluster().nodes(), challenge.fromNanos());
        for (List<Tree.Mapping> pair : writesAndReads()) {
            for (List<Tree.Mapping> lines : splits.with(pair.get(0), pair.get(1))) {
                for (List<String> settings : List.copyOf(unbeaten)) {
                    if (judge(lines).reachesByStaleRead(settings, endNanos(lines))) {
                        recordWin(lines, settings);
                    }
                }
            }
        }
    }

    /**
     * Pairs a write with a read at another node, once for each two clients. A client's {@code sees}
     * limits its nodes.
     */
    private List<List<Tree.Mapping>> writesAndReads() {
        Map<List<String>, List<Tree.Mapping>> byClients = new LinkedHashMap<>();
        List<Tree.Mapping> reads = firstSteps(ActionKind.READ);
        for (Tree.Mapping write : firstSteps(ActionKind.WRITE)) {
            for (Tree.Mapping read : reads) {
                if (!SplitAttacks.asked(write).equals(SplitAttacks.asked(read))) {
                    List<String> clients = List.of(
                            Tree.textOf(write.value("client")), Tree.textOf(read.value("client")));
                    byClients.putIfAbsent(clients, List.of(write, read));
                }
            }
        }
        return byClients.values().stream().limit(PAIRS_OF_CLIENTS).toList();
    }

    private List<Tree.Mapping> firstSteps(ActionKind kind) {
        return possibleActions(List.of(kind), List.of(), List.of(), challenge.fromNanos()).stream()
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Retries an attack at other nodes and more slowly, since with other settings another node may
     * lead, and everything may take longer.
     */
    private void tryVariations(List<Tree.Mapping> lines) {
        for (int slowdown : List.of(1, 3)) {
            for (int shift = 0; shift < setup.cluster().nodes().size(); shift++) {
                List<Tree.Mapping> varied = new ArrayList<>();
                for (Tree.Mapping line : lines) {
                    Tree.Mapping later =
                            stretched((Tree.Mapping) rotated(line, shift), "at", slowdown);
                    varied.add(stretched(later, "for", slowdown));
                }
                List.copyOf(unbeaten).forEach(settings -> tryAttack(varied, settings));
            }
        }
    }

    private static Tree.Mapping stretched(Tree.Mapping line, String key, int factor) {
        long nanos = Counterattack.nanos(line, key);
        return nanos == 0
                ? line
                : line.with(TREES.entry(key, Quantities.durationText(factor * nanos)));
    }

    /**
     * Replaces each node's name by the one that comes {@code shift} places later in the cluster.
     */
    private Tree rotated(Tree tree, int shift) {
        if (tree instanceof Tree.Items list) {
            return TREES.of(
                    list.items().stream().map(item -> rotated(item, shift)).toList());
        } else if (tree instanceof Tree.Mapping map) {
            return new Tree.Mapping(
                    map.place(),
                    map.entries().stream()
                            .map(entry -> TREES.entry(entry.key(), rotated(entry.value(), shift)))
                            .toList());
        }
        List<String> nodes = setup.cluster().nodes().stream().map(NodeId::name).toList();
        int index = nodes.indexOf(Tree.textOf(tree));
        return index < 0 ? tree : TREES.of(nodes.get((index + shift) % nodes.size()));
    }

    private long endNanos(List<Tree.Mapping> lines) {
        long lastNanos = lines.stream()
                .mapToLong(
                        line -> Counterattack.nanos(line, "at") + Counterattack.nanos(line, "for"))
                .max()
                .orElse(0);
        return Math.min(setup.durationNanos(), lastNanos + AFTERWARDS_NANOS);
    }

    private boolean tryAttack(List<Tree.Mapping> lines, List<String> settings) {
        try {
            if (judge(lines).attack(settings, endNanos(lines)) != ChallengeJudge.Result.REACHED) {
                return false;
            }
        } catch (InvalidScenarioException e) {
            return false; // some values exclude each other, and a variation may outlast the run
        }
        recordWin(lines, settings);
        return true;
    }

    private void recordWin(List<Tree.Mapping> lines, List<String> settings) {
        unbeaten.remove(settings);
        found.add(new Counterattack(settings, lines, endNanos(lines)));
    }

    /**
     * A judge that ignores the choices beaten so far: they may withstand an attack by luck, which
     * does not make it fair.
     */
    private ChallengeJudge judge(List<Tree.Mapping> lines) {
        return new ChallengeJudge(
                beaten(challenge, found), start, Counterattack.changes(lines), events -> {});
    }

    public static Challenge beaten(Challenge challenge, List<Counterattack> attacks) {
        return challenge.withBeaten(attacks.stream()
                .map(Counterattack::settings)
                .map(challenge.combinations()::indexOf)
                .toList());
    }

    private List<Tree.Mapping> randomAttack(List<String> settings) {
        List<Tree.Mapping> lines = new ArrayList<>();
        long atNanos = challenge.fromNanos();
        for (int actionsLeft = Math.min(challenge.atMost(), ACTIONS_AT_MOST);
                actionsLeft > 0;
                actionsLeft--) {
            atNanos += SimTime.millis(random.pick(PAUSES_MILLIS));
            List<List<Tree.Mapping>> kinds =
                    possibleActions(challenge.actions(), lines, settings, atNanos);
            if (kinds.isEmpty()) {
                break;
            }
            Tree.Mapping line = random.pick(random.pick(kinds));
            if (actionsLeft > 1
                    && Set.of(ActionKind.CUT, ActionKind.CRASH, ActionKind.PAUSE, ActionKind.HOLD)
                            .contains(ActionKind.of(line))
                    && random.nextLong(2) == 0) {
                line = line.with(TREES.entry("for", Quantities.durationText(AFTERWARDS_NANOS)));
                actionsLeft--;
            }
            lines.add(line);
        }
        return lines;
    }

    /** Lists the actions that a reader could begin at this moment, by kind. */
    private List<List<Tree.Mapping>> possibleActions(
            List<ActionKind> kinds, List<Tree.Mapping> lines, List<String> settings, long atNanos) {
        Offers offers;
        try {
            TakenOver scenario = judge(lines).with(settings);
            offers = new Offers(scenario, scenario.until(atNanos, events -> {}), events -> {});
        } catch (InvalidScenarioException e) {
            return List.of();
        }
        List<Tree.Mapping> all = new ArrayList<>();
        offers.all().stream()
                .filter(offer -> !offer.endsFault())
                .forEach(offer -> all.add((Tree.Mapping) offer.line()));
        offers.links().forEach((party, reached) -> {
            List<NodeId> nodes =
                    reached.stream().filter(setup.cluster().nodes()::contains).toList();
            if (!nodes.isEmpty()) {
                all.add(TREES.map("at", offers.at(), "partition", List.of(List.of(party), nodes)));
            }
        });
        return kinds.stream()
                .map(kind ->
                        all.stream().filter(line -> ActionKind.of(line) == kind).toList())
                .filter(some -> !some.isEmpty())
                .toList();
    }
}
