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
 * Attacks each choice of settings of an exercise: with {@link SplitAttacks}, with the author's actions, with variations of them, and with random ones.
 * Any other attack than a split counts by the rule for readers: some other choice must withstand it.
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
    private final List<List<String>> standing;
    private final List<Counterattack> found = new ArrayList<>();

    private AttackSearch(Challenge challenge, String start) throws InvalidScenarioException {
        this.challenge = challenge;
        this.start = start;
        this.setup = TakenOver.of(start, List.of()).setup();
        this.standing = new ArrayList<>(challenge.combinations());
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
        for (int i = 0; i < RANDOM_ATTACKS && search.standing.size() > 1; i++) {
            List<String> settings = search.standing.get(i % search.standing.size());
            List<Tree.Mapping> lines = search.randomAttack(settings);
            if (search.wins(lines, settings)) {
                search.tryVariations(lines);
            }
        }
        return List.copyOf(search.found);
    }

    /** Quorums that need not overlap are no remedy, even if the exercise offers no better quorums or no partitions. */
    private void trySplits() {
        if (!setup.cluster().service(setup.cluster().shards().all().getFirst()).leaderless()) {
            return;
        }
        SplitAttacks splits = new SplitAttacks(setup.cluster().nodes(), challenge.fromNanos());
        for (List<Tree.Mapping> pair : writesAndReads()) {
            for (List<Tree.Mapping> lines : splits.with(pair.get(0), pair.get(1))) {
                for (List<String> settings : List.copyOf(standing)) {
                    if (judge(lines).reachesByStaleRead(settings, end(lines))) {
                        keep(lines, settings);
                    }
                }
            }
        }
    }

    /** Pairs a write with a read at another node, once for each two clients. A client's {@code sees} limits its nodes. */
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
        return possible(List.of(kind), List.of(), List.of(), challenge.fromNanos()).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** With other settings another node may lead, and everything may take longer. */
    private void tryVariations(List<Tree.Mapping> lines) {
        for (int slower : List.of(1, 3)) {
            for (int turn = 0; turn < setup.cluster().nodes().size(); turn++) {
                List<Tree.Mapping> varied = new ArrayList<>();
                for (Tree.Mapping line : lines) {
                    Tree.Mapping later = stretched((Tree.Mapping) turned(line, turn), "at", slower);
                    varied.add(stretched(later, "for", slower));
                }
                List.copyOf(standing).forEach(settings -> wins(varied, settings));
            }
        }
    }

    private static Tree.Mapping stretched(Tree.Mapping line, String key, int factor) {
        long nanos = Counterattack.nanos(line, key);
        return nanos == 0
                ? line
                : line.with(TREES.entry(key, Quantities.durationText(factor * nanos)));
    }

    /** Each node is replaced by a later one. */
    private Tree turned(Tree tree, int turn) {
        if (tree instanceof Tree.Items list) {
            return TREES.of(
                    list.items().stream().map(item -> turned(item, turn)).toList());
        } else if (tree instanceof Tree.Mapping map) {
            return new Tree.Mapping(
                    map.place(),
                    map.entries().stream()
                            .map(entry -> TREES.entry(entry.key(), turned(entry.value(), turn)))
                            .toList());
        }
        List<String> nodes = setup.cluster().nodes().stream().map(NodeId::name).toList();
        int index = nodes.indexOf(Tree.textOf(tree));
        return index < 0 ? tree : TREES.of(nodes.get((index + turn) % nodes.size()));
    }

    private long end(List<Tree.Mapping> lines) {
        long lastNanos = lines.stream()
                .mapToLong(
                        line -> Counterattack.nanos(line, "at") + Counterattack.nanos(line, "for"))
                .max()
                .orElse(0);
        return Math.min(setup.durationNanos(), lastNanos + AFTERWARDS_NANOS);
    }

    private boolean wins(List<Tree.Mapping> lines, List<String> settings) {
        try {
            if (judge(lines).attack(settings, end(lines)) != ChallengeJudge.Result.REACHED) {
                return false;
            }
        } catch (InvalidScenarioException e) {
            return false; // some values exclude each other, and a variation may outlast the run
        }
        keep(lines, settings);
        return true;
    }

    private void keep(List<Tree.Mapping> lines, List<String> settings) {
        standing.remove(settings);
        found.add(new Counterattack(settings, lines, end(lines)));
    }

    /** A choice that is beaten may withstand an attack by luck, which does not make that attack fair. */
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
        for (int left = Math.min(challenge.atMost(), ACTIONS_AT_MOST); left > 0; left--) {
            atNanos += SimTime.millis(random.pick(PAUSES_MILLIS));
            List<List<Tree.Mapping>> kinds =
                    possible(challenge.actions(), lines, settings, atNanos);
            if (kinds.isEmpty()) {
                break;
            }
            Tree.Mapping line = random.pick(random.pick(kinds));
            if (left > 1
                    && Set.of(ActionKind.CUT, ActionKind.CRASH, ActionKind.PAUSE, ActionKind.HOLD)
                            .contains(ActionKind.of(line))
                    && random.nextLong(2) == 0) {
                line = line.with(TREES.entry("for", Quantities.durationText(AFTERWARDS_NANOS)));
                left--;
            }
            lines.add(line);
        }
        return lines;
    }

    /** Lists the actions that a reader could begin at this moment, by kind. */
    private List<List<Tree.Mapping>> possible(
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
