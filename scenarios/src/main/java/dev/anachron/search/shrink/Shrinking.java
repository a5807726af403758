package dev.anachron.search.shrink;

import static dev.anachron.base.SimTime.MILLI;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.SingleClients;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Searches for the smallest scenario with the same kind of violation and the same seed. It first
 * removes whole parts, then single ones (Zeller and Hildebrandt, "Simplifying and isolating
 * failure-inducing input", 2002; Misherghi and Su, "HDD: hierarchical delta debugging", 2006).
 *
 * <p>Workloads give many opportunities for the violation, so nodes, clients and faults are removed
 * first. Then a script replaces the workloads, and single steps are removed, and single statements
 * of transactions.
 */
record Shrinking(Trying trying) {

    /** Durations that are easy to read. */
    private static final List<Long> ROUND_MILLIS = List.of(
            1L, 2L, 5L, 10L, 20L, 50L, 100L, 150L, 200L, 250L, 300L, 350L, 400L, 500L, 700L, 1_000L,
            1_500L, 2_000L, 3_000L, 5_000L, 10_000L);

    /** Up to this number of nodes, every subset is tried. */
    private static final int FEW_NODES = 6;
    /** The number of other seeds that are tried after the removal of a step. */
    private static final int SEEDS = 12;

    /**
     * The number of seeds that are tried after the removal of all but the last steps, which gains
     * more.
     */
    private static final int SEEDS_FOR_TAILS = 60;

    /** Up to this number, steps are only removed one by one, which keeps the seed more often. */
    private static final int FEW_STEPS = 10;

    private static final List<String> LATENCIES = List.of("1ms", "2ms", "5ms", "10ms");
    private static final List<String> LEVELS = List.of("eventual", "strong", "one", "all");

    /**
     * Far-off values for flags, counts, durations and shares. Each setting accepts only those of
     * its kind.
     */
    private static final List<String> EXTREMES =
            List.of("true", "false", "1", "2", "3", "1ms", "60s", "50%");

    void run() {
        trying.detour(this::toScript);
        String before;
        do {
            before = smallest().yaml();
            singlePauses();
            writeScript();
            removeSteps();
            new Statements(trying).leaveOut();
            splitGroups();
            mergeClients();
            removeParts();
            fixLatency();
            removeSettings();
            removeAsks();
            moveEventsCloser();
            renumberValues();
            new Schedule(trying).fix();
        } while (!smallest().yaml().equals(before) && !trying.over());
    }

    private void toScript() {
        String current = smallest().frame().text("duration");
        closeClients();
        shorten();
        removeParts();
        singlePauses();
        MessageFaultSearch troubles = new MessageFaultSearch(trying);
        troubles.ofOneKind(current);
        shorten();
        troubles.sooner();
        removeParts();
        writeScript();
        removeSteps();
    }

    // Whole parts

    /**
     * Makes as many clients as possible wait for each answer, since such a client needs no copies
     * of itself in a script.
     */
    private void closeClients() {
        if (!hasOpenClient()) {
            return;
        }
        Candidate current = smallest();
        List<String> paced = IntStream.rangeClosed(1, current.frame().size("clients"))
                .mapToObj(number -> "clients." + number)
                .filter(client -> current.frame().at(client + ".rate") != null)
                .toList();
        trying.removeUnneeded(paced, kept -> current.with(frame -> closed(frame, paced, kept)));
    }

    private static EditableScenario closed(
            EditableScenario frame, List<String> all, List<String> kept) {
        EditableScenario rest = frame;
        for (String client : all) {
            rest = kept.contains(client) ? rest : rest.with(client + ".arrivals", "closed");
        }
        return rest;
    }

    private boolean hasOpenClient() {
        return trying.setup().clients().stream()
                .anyMatch(client -> client.settings().insistence().open());
    }

    private void singlePauses() {
        Optional<Candidate> single = SinglePauses.of(smallest());
        if (single.isPresent() && trying.adoptIfFailing(single.get())) {
            trying.removeUnneededFaults();
        }
    }

    /** Shortens the run. If the promise breaks often, it breaks early, too. */
    private void shorten() {
        long current = Candidate.endNanos(trying.setup());
        List<Candidate> shorter = LongStream.of(16, 8, 4, 3, 2)
                .map(part -> Math.max(MILLI, current / part / MILLI * MILLI))
                .mapToObj(nanos ->
                        smallest().with(frame -> Candidate.ending(frame, trying.setup(), nanos)))
                .toList();
        if (trying.adoptFirstFailing(shorter) && !smallest().equals(shorter.getFirst())) {
            shorten();
        }
    }

    private void removeParts() {
        trying.removeUnneededFaults();
        new TriggeredFaults(trying).reduce();
        removeClients();
        removeNodes();
    }

    private void removeClients() {
        Candidate current = smallest();
        List<String> clients = clientNames();
        trying.removeUnneeded(
                clients,
                kept -> current.with(frame -> keeping(frame, clients, kept))
                        .with(current.steps().stream()
                                .filter(step -> kept.contains(step.client().name()))
                                .toList()));
    }

    /**
     * Removes nodes. A smaller cluster may need smaller quorums, so each subset is also tried with
     * majorities.
     */
    private void removeNodes() {
        List<String> nodes =
                trying.setup().cluster().nodes().stream().map(NodeId::name).toList();
        Candidate current = smallest().with("cluster.nodes", nodes.toString());
        if (nodes.size() > FEW_NODES) {
            trying.removeUnneeded(
                    nodes, kept -> current.with(frame -> keeping(frame, nodes, kept)));
            return;
        }
        List<Candidate> fewer = new ArrayList<>();
        for (List<String> kept : smallSets(nodes)) {
            fewer.addAll(current.with(frame -> keeping(frame, nodes, kept))
                    .alsoWithMajorities(kept.size()));
        }
        trying.adoptFirstFailing(fewer);
    }

    /** All proper subsets, the smallest first. */
    private static List<List<String>> smallSets(List<String> all) {
        return IntStream.range(1, (1 << all.size()) - 1)
                .boxed()
                .sorted(Comparator.comparingInt(Integer::bitCount))
                .map(set -> IntStream.range(0, all.size())
                        .filter(i -> (set >> i & 1) == 1)
                        .mapToObj(all::get)
                        .toList())
                .toList();
    }

    private static EditableScenario keeping(
            EditableScenario frame, List<String> all, List<String> kept) {
        EditableScenario rest = frame;
        for (String name : all) {
            rest = kept.contains(name) ? rest : rest.withoutParty(name);
        }
        return rest;
    }

    // Operations

    private void writeScript() {
        if (!Candidate.hasWorkloads(trying.setup())) {
            return;
        }
        if (hasOpenClient()) {
            // Separate clients draw other latencies than the connections of one client.
            fixLatency();
        }
        new Scripting(trying).write();
    }

    /** Leaves the choice of the node to the client wherever that does not matter. */
    private void removeAsks() {
        Candidate current = smallest();
        List<ScriptStep> steps = current.steps();
        trying.removeUnneeded(
                steps.stream().filter(step -> step.asks() != null).toList(),
                kept -> current.with(steps.stream()
                        .map(step -> kept.contains(step) ? step : step.asking(null))
                        .toList()));
    }

    private void removeSteps() {
        Candidate current = smallest();
        trying.removeUnneeded(current.steps(), current::with);
        removeIdleClients();
        while (trying.adoptFirstFailing(endsWithOtherSeeds())
                || trying.adoptFirstFailing(spreadWithoutOneStep())
                || (smallest().steps().size() > 2 && trying.adoptFirstFailing(withOtherSeeds()))) {
            Candidate fewer = smallest();
            trying.removeUnneeded(fewer.steps(), fewer::with);
        }
    }

    /** An open client may have left dozens of clients, which one try removes. */
    private void removeIdleClients() {
        Candidate current = smallest();
        List<String> all = clientNames();
        List<String> busy =
                current.steps().stream().map(step -> step.client().name()).toList();
        if (!Candidate.hasWorkloads(trying.setup()) && !busy.containsAll(all)) {
            trying.adoptIfFailing(current.with(frame -> keeping(frame, all, busy)));
        }
    }

    /**
     * The ends of a long script, with other seeds, since all earlier steps may only have changed
     * random choices.
     */
    private List<Candidate> endsWithOtherSeeds() {
        Candidate current = smallest();
        int size = current.steps().size();
        List<Candidate> ends = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS_FOR_TAILS && size > FEW_STEPS; seed++) {
            Candidate seeded = current.withSeed(seed);
            IntStream.of(3, FEW_STEPS / 2, size / 2)
                    .distinct()
                    .forEach(kept ->
                            ends.add(seeded.with(current.steps().subList(size - kept, size))));
        }
        return ends;
    }

    /**
     * Scripts without one step, whose other steps are further apart, since the step may only have
     * taken time.
     */
    private List<Candidate> spreadWithoutOneStep() {
        Candidate current = smallest();
        List<Candidate> others = new ArrayList<>();
        for (long gap : List.of(10 * MILLI, 100 * MILLI, 500 * MILLI)) {
            for (int i = 0; i < current.steps().size() && current.steps().size() > 1; i++) {
                List<ScriptStep> fewer = new ArrayList<>(current.steps());
                fewer.remove(i);
                long end = Candidate.endNanos(trying.setup()) + gap * fewer.size();
                others.add(current.with(frame -> Candidate.ending(frame, trying.setup(), end))
                        .with(evenlySpaced(fewer, gap)));
            }
        }
        return others;
    }

    private static List<ScriptStep> evenlySpaced(List<ScriptStep> steps, long gap) {
        List<ScriptStep> apart = new ArrayList<>();
        long at = steps.getFirst().atNanos();
        for (ScriptStep step : steps) {
            apart.add(step.at(at));
            at += gap;
        }
        return apart;
    }

    /**
     * Scripts without one step, with other seeds, since the step may only have changed random
     * choices.
     */
    private List<Candidate> withOtherSeeds() {
        Candidate current = smallest();
        List<Candidate> others = new ArrayList<>();
        for (int seed = 1; seed <= SEEDS; seed++) {

            for (int i = 0; i < current.steps().size(); i++) {
                List<ScriptStep> fewer = new ArrayList<>(current.steps());
                fewer.remove(i);
                others.add(current.withSeed(seed).with(fewer));
            }
        }
        return others;
    }

    /**
     * Splits groups into single clients, since only a client with an entry of its own can be
     * removed.
     */
    private void splitGroups() {
        if (!smallest().steps().isEmpty()
                && hasGroups()
                && trying.adoptIfFailing(smallest()
                        .with(frame -> SingleClients.ofAllGroups(frame, trying.setup())))) {
            removeClients();
        }
    }

    private boolean hasGroups() {
        return smallest().frame().size("clients") < trying.setup().clients().size();
    }

    /** Gives the operations of two clients to one. */
    private void mergeClients() {
        if (hasGroups()) {
            return;
        }
        List<NodeId> clients = trying.setup().clients().stream()
                .map(client -> client.settings().id())
                .toList();
        Candidate current = smallest();
        List<Candidate> merged = new ArrayList<>();
        for (NodeId from : clients) {
            for (NodeId to : clients) {
                if (!from.equals(to) && !current.steps().isEmpty()) {
                    merged.add(current.with(frame -> frame.withoutParty(from.name()))
                            .with(current.steps().stream()
                                    .map(step -> step.client().equals(from) ? step.by(to) : step)
                                    .toList()));
                }
            }
        }
        if (trying.adoptFirstFailing(merged) && trying.setup().clients().size() < clients.size()) {
            mergeClients();
        }
    }

    /** Replaces values by 1, 2, 3, and so on. */
    private void renumberValues() {
        SortedMap<Long, Long> numbers = new TreeMap<>();
        for (ScriptStep step : smallest().steps()) {
            if (step.command() instanceof Command.Write write
                    && write.value() instanceof Value.Int value) {
                numbers.putIfAbsent(value.number(), numbers.size() + 1L);
            }
        }
        List<ScriptStep> renamed = smallest().steps().stream()
                .map(step -> step.command() instanceof Command.Write write
                                && write.value() instanceof Value.Int value
                        ? Candidate.withCommand(
                                step,
                                new Command.Write(
                                        write.key(), numbers.getOrDefault(value.number(), 1L)))
                        : step)
                .toList();
        if (!renamed.equals(smallest().steps())) {
            trying.adoptIfFailing(smallest().with(renamed));
        }
    }

    // Simplifications

    /**
     * Gives every message the same latency, so that the order of events no longer depends on random
     * choices.
     */
    private void fixLatency() {
        Candidate current = smallest();
        if (!current.frame().text("network.latency").matches("\\d+ms|")) {
            trying.adoptFirstFailing(LATENCIES.stream()
                    .map(latency -> current.with("network.latency", latency))
                    .toList());
        }
    }

    /** Removes settings that the violation does not need. */
    private void removeSettings() {
        EditableScenario frame = smallest().frame();
        removeUnlessNeeded("network", List.of());
        for (String section : List.of("network", "cluster")) {
            frame.keys(section).stream()
                    .filter(key -> !key.matches("protocol|system|nodes|settings"))
                    .forEach(key -> removeUnlessNeeded(section + "." + key, List.of()));
        }
        for (int i = 1; i <= frame.size("clients"); i++) {
            for (String key : frame.without("clients." + i + ".name").keys("clients." + i)) {
                removeUnlessNeeded(
                        "clients." + i + "." + key, key.equals("consistency") ? LEVELS : List.of());
            }
        }
        for (int i = 1; i <= frame.size("faults"); i++) {
            removeUnlessNeeded("faults." + i + ".for", List.of());
        }
        if (trying.setup().cluster().protocol().name().equals(ProgramProtocol.NAME)) {
            return; // with other settings or names of nodes, a program might break in another way
        }
        for (Setting setting : trying.setup().cluster().protocol().settings()) {
            removeUnlessNeeded(
                    "cluster.settings." + setting.name(),
                    setting.choices().isEmpty() ? EXTREMES : setting.choices());
        }
        if (smallest().frame().keys("cluster.settings").isEmpty()) {
            removeUnlessNeeded("cluster.settings", List.of());
        }
        trying.adoptIfFailing(smallest().renumbered(trying.setup().cluster().nodes()));
        String count = Integer.toString(trying.setup().cluster().nodes().size());
        if (!smallest().frame().text("cluster.nodes").equals(count)) {
            trying.adoptIfFailing(smallest().with("cluster.nodes", count));
        }
    }

    /**
     * Removes a key, unless the violation needs it. It also stays if one of these values avoids the
     * violation, since its default may be the cause.
     */
    private void removeUnlessNeeded(String path, List<String> values) {
        Candidate current = smallest();
        Stream<Candidate> others = values.stream()
                .map(value -> current.with(path, value))
                .filter(other -> other.setup().isPresent());
        if (current.frame().at(path) != null && !trying.anyPasses(others.toList())) {
            trying.adoptIfFailing(current.without(path));
        }
    }

    /** Moves each event as close as possible to the one before it, and to a round time. */
    private void moveEventsCloser() {
        Setup setup = trying.setup();
        List<Long> moments = smallest().moments(setup);
        for (int i = 0; i < moments.size() && !trying.over(); i++) {
            Candidate current = smallest();
            Setup now = trying.setup();
            List<Long> all = current.moments(now);
            if (i >= all.size()) {
                return;
            }
            long at = all.get(i);
            long before = i == 0 ? 0 : all.get(i - 1);
            trying.adoptFirstFailing(gaps(at - before).stream()
                    .map(gap -> current.moved(
                            now, moment -> moment < at ? moment : moment - at + before + gap))
                    .toList());
        }
    }

    /** Shorter round durations; for a duration that is not round, also the next longer one. */
    private static List<Long> gaps(long gapNanos) {
        List<Long> plain = ROUND_MILLIS.stream().map(millis -> millis * MILLI).toList();
        List<Long> gaps = new ArrayList<>();
        plain.stream().filter(gap -> gap < gapNanos).forEach(gaps::add);
        if (!plain.contains(gapNanos)) {
            plain.stream().filter(gap -> gap > gapNanos).findFirst().ifPresent(gaps::add);
            if (gapNanos % MILLI != 0) {
                gaps.add((gapNanos / MILLI + 1) * MILLI);
            }
        }
        return gaps;
    }

    private List<String> clientNames() {
        return trying.setup().clients().stream()
                .map(client -> client.settings().id().name())
                .toList();
    }

    private Candidate smallest() {
        return trying.smallest();
    }
}
