package dev.anachron.engine;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Betrayal;
import dev.anachron.fault.ClockHand;
import dev.anachron.fault.DiskHand;
import dev.anachron.fault.Fault;
import dev.anachron.fault.Fault.Strike;
import dev.anachron.fault.World;
import dev.anachron.network.Envelope;
import dev.anachron.network.Fate;
import dev.anachron.network.Flight;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.Administer;
import dev.anachron.trace.FaultType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The world as one planned fault sees it, with the number of the fault's effects. */
final class FaultWorld implements World {
    private final Kernel kernel;
    private final int index;
    /** The first strike of the same planned fault. */
    private final FaultWorld first;

    private final RandomStream random;
    private final TargetWords targets;
    private final List<Held> held = new ArrayList<>();
    private final Tally effects = new Tally();
    /** Target words that matched no node when the fault struck. */
    private final Set<String> nobody = new LinkedHashSet<>();

    private @Nullable Strike struck;
    /** The number of its actions that are still planned. */
    private int ahead;

    private FaultType type = FaultType.OTHER;
    private long struckAtNanos;
    private long endedAtNanos = SimTime.NEVER;

    /** The links to which its rules have applied. */
    private final SortedSet<Run.Gripped> grips = new TreeSet<>();

    private record Held(LinkRule rule, Flight flight) {}

    FaultWorld(Kernel kernel, int index, RandomStream random) {
        this(kernel, index, null, random);
    }

    private FaultWorld(Kernel kernel, int index, @Nullable FaultWorld first, RandomStream random) {
        this.kernel = kernel;
        this.first = first == null ? this : first;
        this.index = index;
        this.random = random;
        this.targets = new TargetWords(kernel, random);
    }

    /** The next strike of this fault, with a number of its own. */
    FaultWorld again(int number, int strikes) {
        return new FaultWorld(kernel, number, first, first.random.child("strike " + strikes));
    }

    int index() {
        return index;
    }

    FaultType type() {
        return type;
    }

    /** From now on the target {@code it} means this node. */
    void triggeredBy(NodeId node) {
        targets.triggeredBy(node);
    }

    /** Whether one of these targets means the party at this moment. */
    boolean means(List<String> words, NodeId party) {
        for (String word : words) {
            if (targets.resolve(word).contains(party)) {
                return true;
            }
        }
        return false;
    }

    void strike(Fault fault) {
        boolean healed = kernel.nowNanos() >= kernel.setup().finalReads().healNanos();
        if (healed && !(fault instanceof UncaughtException)) {
            return;
        }
        struckAtNanos = kernel.loop().nowNanos();
        type = fault.type();
        Strike fresh = fault.inject(this);
        struck = fresh;
        if (fresh.heal() == null) {
            endedAtNanos = struckAtNanos;
        }
        kernel.recorder().faultChanged(struckAtNanos, index, true, type, fresh);
    }

    void heal() {
        Strike past = struck;
        if (past != null && past.heal() != null && !isOver()) {
            over(past);
            past.heal().run();
        }
    }

    /** All processes that this fault had stopped are up again, and it has nothing else to do. */
    void undone() {
        Strike past = struck;
        if (past != null && !isOver() && ahead == 0) {
            over(past);
        }
    }

    private void over(Strike past) {
        endedAtNanos = kernel.loop().nowNanos();
        kernel.recorder().faultChanged(endedAtNanos, index, false, type, past);
    }

    boolean isOver() {
        return endedAtNanos != SimTime.NEVER;
    }

    /** The number of the planned fault that this is a strike of. */
    int planned() {
        return first.index;
    }

    boolean struck() {
        return struck != null;
    }

    void count(String effect) {
        effects.add(effect, 1);
    }

    /** Records a measured effect; the greatest value is kept. */
    void countAtLeast(String effect, long value) {
        effects.atLeast(effect, value);
    }

    /** Runs an action after this time, even if the fault has ended by then. */
    void later(long nanos, Runnable action) {
        EventLoop loop = kernel.loop();
        loop.at(
                SimTime.plus(loop.nowNanos(), nanos),
                "what fault " + index + " does later",
                action);
    }

    void hold(LinkRule rule, Flight flight) {
        held.add(new Held(rule, flight));
    }

    Run.FaultReport report(long endNanos) {
        Strike past = struck;
        if (past == null) {
            throw new IllegalStateException("this fault has not struck");
        }
        return new Run.FaultReport(
                struckAtNanos,
                Math.min(endedAtNanos, endNanos),
                past.what(),
                past.parties(),
                List.copyOf(nobody),
                effects.byKind(),
                List.copyOf(grips),
                index,
                first.index,
                type,
                past.telling().label());
    }

    // World

    @Override
    public List<NodeId> resolve(String target) {
        List<NodeId> meant = targets.resolve(target);
        if (meant.isEmpty() && struck == null) {
            nobody.add(target);
        }
        return meant;
    }

    @Override
    public String beside(NodeId node, String role) {
        return targets.beside(node, role);
    }

    @Override
    public List<NodeId> nodes() {
        return kernel.setup().cluster().nodes();
    }

    @Override
    public List<NodeId> parties() {
        return kernel.parties();
    }

    @Override
    public RandomStream random() {
        return random;
    }

    @Override
    public void install(LinkRule rule) {
        if (!kernel.isSearched()) {
            note(rule);
        }
        kernel.network().install(rule, index);
    }

    private void note(LinkRule rule) {
        List<NodeId> nodes = nodes();
        for (NodeId party : parties()) {
            for (NodeId node : nodes) {
                note(rule, node, party);
                note(rule, party, node);
            }
        }
    }

    private void note(LinkRule rule, NodeId from, NodeId to) {
        LinkRule.Grip grip = rule.grip(from, to);
        if (grip != LinkRule.Grip.NOTHING && !from.equals(to)) {
            grips.add(new Run.Gripped(from, to, grip == LinkRule.Grip.CUT));
        }
    }

    @Override
    public void remove(LinkRule rule) {
        List<Held> freed = held.stream().filter(h -> h.rule() == rule).toList();
        held.removeIf(h -> h.rule() == rule);
        for (Held one : freed) {
            NodeId sender = one.flight().envelope().from();
            kernel.process(sender).release(one.flight(), rule);
        }
        kernel.network().remove(rule);
    }

    @Override
    public List<Envelope> inFlight() {
        return Objects.requireNonNull(kernel.inFlight).all();
    }

    @Override
    public void intercept(Envelope message, Fate fate) {
        Objects.requireNonNull(kernel.inFlight).intercept(message, fate, index);
    }

    @Override
    public void release() {
        Objects.requireNonNull(kernel.inFlight).release(index);
    }

    @Override
    public void crash(NodeId node) {
        SimProcess process = kernel.process(node);
        if (process.isUp()) {
            process.closeConnections();
        }
        if (stop(process)) {
            countLost(process.disk.crash());
        }
    }

    @Override
    public void powerCut(NodeId node) {
        SimProcess process = kernel.process(node);
        stop(process); // if only the process had died, the page cache is lost now
        countLost(process.disk.powerCut(kernel.loop().nowNanos()));
    }

    /** Stops a process; returns whether it was up. */
    private boolean stop(SimProcess process) {
        boolean up = process.isUp();
        if (up) {
            count("crashes");
            List<ActiveFaults> pauses = List.of(process.frozenBy, process.freezesWithin);
            process.crash(index);
            if (type
                    == FaultType
                            .RESTART) { // after other crashes, this would change hashes of stored
                // runs
                pauses.forEach(kernel::endPauses);
            }
        }
        process.downBy = process.downBy.with(index);
        return up;
    }

    private void countLost(int facts) {
        if (facts > 0) {
            effects.add("unsyncedLost", facts);
        }
    }

    @Override
    public DiskHand disk(NodeId node) {
        return new FaultyDisk(this, index, kernel.process(node), kernel.loop().nowNanos());
    }

    @Override
    public void restart(NodeId node) {
        SimProcess process = kernel.process(node);
        if (!process.isUp()) {
            kernel.restart(process, index);
            if (process.isUp()) {
                count("restarts");
            }
        }
    }

    @Override
    public void endCrash(NodeId node) {
        SimProcess process = kernel.process(node);
        boolean last =
                process.downBy.contains(index) && process.downBy.without(index).isEmpty();
        if (last) {
            restart(node);
        } else {
            process.downBy = process.downBy.without(index);
        }
    }

    @Override
    public void install(NodeId node, String version) {
        kernel.install(node, version);
    }

    @Override
    public void pause(NodeId node) {
        SimProcess process = kernel.process(node);
        if (process.isUp()) {
            process.pause(index);
        }
    }

    @Override
    public void pauseWithinHandler(NodeId node) {
        SimProcess process = kernel.process(node);
        if (process.isUp()) {
            process.pauseWithinHandler(index);
        }
    }

    @Override
    public void slow(NodeId node, double times) {
        kernel.process(node).workTime.slow(index, times);
    }

    @Override
    public void slowNoMore(NodeId node) {
        kernel.process(node).workTime.slowNoMore(index);
    }

    @Override
    public void betray(NodeId node, Betrayal betrayal) {
        kernel.lies(node);
        kernel.process(node).sender.betray(index, betrayal);
    }

    @Override
    public void betrayNoMore(NodeId node) {
        kernel.process(node).sender.betrayNoMore(index);
    }

    @Override
    public void timeout(NodeId party, String timer) {
        if (kernel.process(party).schedule.timeout(timer)) {
            count("timersFired");
        }
    }

    @Override
    public void resume(NodeId node) {
        kernel.process(node).resume(index);
    }

    @Override
    public ClockHand clock(NodeId node) {
        return new FaultyClock(this, kernel.process(node), kernel.loop());
    }

    @Override
    public void after(long nanos, Runnable action) {
        ahead++;
        later(nanos, () -> {
            ahead--;
            if (!isOver()) {
                action.run();
            }
        });
    }

    @Override
    public void administer(Administer instruction) {
        if (kernel.setup().cluster().shards().routers().contains(instruction.node())) {
            return; // a router can neither lead nor be a member
        }
        for (NodeId leader : resolve(beside(instruction.node(), "leader"))) {
            SimProcess process = kernel.process(leader);
            if (process.heeds(instruction)) {
                count("instructionsGiven");
            }
            process.receiveLocally(instruction);
        }
    }
}
