package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.observation.SimulationException;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.step.NodeSteps;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the code of a node, which may throw anything, and applies what it asks for. */
public final class Handlers {
    private final SimProcess process;
    private final boolean exceptionsCrash;
    private final ProcessContext context;
    private final EventLoop loop;
    private final Recorder recorder;
    private final Deque<Effects> spareEffects;
    private final ProcessOutbox outbox;

    Handlers(
            SimProcess process,
            boolean exceptionsCrash,
            ProcessContext context,
            Deque<Effects> spareEffects) {
        this.process = process;
        this.exceptionsCrash = exceptionsCrash;
        this.context = context;
        this.loop = context.loop();
        this.recorder = context.recorder();
        this.spareEffects = spareEffects;
        this.outbox = new ProcessOutbox(process.id, context, recorder.causes, recorder.faults);
    }

    /**
     * Returns the effects of the input's handler; null if it has crashed the node, or is a timer
     * that was reset while it waited.
     */
    @Nullable
    Effects run(Input input) {
        if (input instanceof Timers.Timeout due && !due.armed) {
            return null;
        }
        input.begin(process, recorder, loop.nowNanos());
        Effects effects = spareEffects.isEmpty() ? new Effects() : spareEffects.pop();
        effects.cause = recorder.cause();
        outbox.effects = effects;
        try {
            input.handle(process.life.node(), outbox);
            effects.hop = recorder.allowances.current(); // a call has begun a new path
            return effects;
        } catch (RuntimeException e) {
            crashOrThrow(input.doing(), e, failed(input.doing(), e));
        } catch (AssertionError | StackOverflowError e) {
            crashOrThrow(input.doing(), e, e);
        } finally {
            outbox.effects = null;
        }
        return null;
    }

    /**
     * Runs an input that overtakes a flush. It takes no time, saves nothing and ends no step, since
     * the node is still in the middle of one.
     */
    void runUrgent(Input input) {
        Effects effects = runWithoutSaves(input);
        if (effects != null) {
            apply(effects);
            context.supervisor().changed(process);
        }
    }

    @Nullable
    Effects runWithoutSaves(Input input) {
        Effects effects = run(input);
        if (effects != null && effects.saveCount > 0) {
            throw new SimulationException(
                    loop.nowNanos(),
                    process.id + " saves while " + input.doing()
                            + ", which does not wait for the disk");
        }
        return effects;
    }

    /**
     * Sends the messages that need not wait for the flush, as far as each receiver's order allows.
     */
    void sendEarly(CommitGroup group, ParallelFlush node) {
        group.combineMessages(process.life.node());
        Set<NodeId> waiting = new LinkedHashSet<>();
        context.sender()
                .inOneBatch(() -> group.handlers.forEach(held -> {
                    recorder.causedBy(held.cause, held.hop);
                    for (int i = 0; i < held.messageCount; i++) {
                        NodeId to = held.receivers[i];
                        Message message = held.messages[i];
                        if (Effects.REMOVED.equals(message) || waiting.contains(to)) {
                            continue;
                        }
                        if (ask("during a flush", () -> node.sendsEarly(message))) {
                            held.messages[i] = Effects.REMOVED;
                            context.sender().send(process, to, message);
                        } else {
                            waiting.add(to);
                        }
                    }
                }));
    }

    void apply(CommitGroup group) {
        if (group.handlers.size() == 1) {
            apply(group.handlers.getFirst());
        } else {
            group.combineMessages(process.life.node());
            context.sender().inOneBatch(() -> group.handlers.forEach(this::apply));
        }
        group.clear();
    }

    /** Records the saves and facts, sets the timers and sends the messages. */
    void apply(Effects done) {
        recorder.causedBy(done.cause, done.hop);
        for (int i = 0; i < done.saveCount; i++) {
            recorder.saved(process.party, done.saves[i], process.disk.flushedNanos());
        }
        for (int i = 0; i < done.steps.size() && recorder.causes != null; i++) {
            Effects.Step step = done.steps.get(i);
            recorder.causes.step(
                    loop.nowNanos(), process.id, done.cause, step.attempt(), step.step());
        }
        for (int i = 0; i < done.factCount; i++) {
            done.facts[i] = withLead(done.facts[i]);
        }
        if (done.factCount > 0) {
            recorder.noted(process.party, done.facts, done.factCount);
        }
        if (recorder.load.seeksLeader() && process.party.isNode() && state().leads()) {
            recorder.load.leads(process.id);
        }
        for (int i = 0; i < done.timerCount; i++) {
            process.timers.setOrCancel(done.timers[i], done.delaysNanos[i]);
        }
        for (int i = 0; i < done.messageCount; i++) {
            Message message = done.messages[i];
            if (!Effects.REMOVED.equals(message)) {
                context.sender().send(process, done.receivers[i], message);
            }
        }
        done.clear();
        spareEffects.push(done);
    }

    /**
     * A role also leads if the node's state says so, since a protocol may report that in
     * {@code state()} alone.
     */
    private Fact withLead(Fact fact) {
        if (!(fact instanceof Fact.Role role) || role.leads()) {
            return fact;
        }
        NodeState state = state();
        boolean leads =
                state.leads() && state.role().equals(role.role()) && state.epoch() == role.epoch();
        return leads
                ? new Fact.Role(role.role(), role.era(), role.epoch(), true, role.kind())
                : fact;
    }

    void stepEnded() {
        NodeSteps steps = process.party.steps();
        try {
            if (process.background != null) {
                process.background.node.flushed();
            }
            if (steps != null) {
                steps.ended(loop.nowNanos());
            }
        } catch (RuntimeException e) {
            throw failed("reporting its state", e);
        }
    }

    /** The facts that a node notes when it starts. Nothing else that it does takes effect. */
    public List<Fact> factsAtStart(Node node) {
        ProcessOutbox unrecorded = new ProcessOutbox(process.id, context, null, null);
        Effects effects = new Effects();
        unrecorded.effects = effects;
        node.start(unrecorded);
        return Arrays.asList(effects.facts).subList(0, effects.factCount);
    }

    public NodeState state() {
        NodeState state = ask("reporting its state", process.life.node()::state);
        if (state == null) {
            throw new SimulationException(
                    loop.nowNanos(), process.id + " reports no state: its state() is null");
        }
        return state;
    }

    /** Calls a node outside its handlers. An exception ends the simulation. */
    public <T> T ask(String doing, Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            throw failed(doing, e);
        }
    }

    /** The node has thrown: it crashes if the set-up says so; otherwise the simulation ends. */
    public <T extends Throwable> void crashOrThrow(String doing, Throwable thrown, T failure)
            throws T {
        if (!exceptionsCrash) {
            throw failure;
        }
        context.supervisor().threw(process.id, doing, thrown);
    }

    private SimulationException failed(String doing, RuntimeException e) {
        return new SimulationException(
                loop.nowNanos(),
                process.id + " failed " + doing + ": " + SimulationException.reason(e),
                e);
    }
}
