package dev.anachron.engine.process;

import dev.anachron.base.NodeId;
import dev.anachron.engine.recording.FaultCounters;
import dev.anachron.engine.recording.Party;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.scenario.Setup.Work;
import dev.anachron.spi.Message;
import dev.anachron.trace.Disturbance.Effect;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The process of one node or client. It takes one input at a time through a {@link #step}: run the
 * handler, save, send. Since it sends only after it has saved, no message says anything that a
 * crash could undo. Only a node with a {@link BackgroundFlush} makes exceptions. (A power cut
 * undoes more if the disk flushes only now and then: see {@link ProcessDisk}.)
 */
public final class SimProcess {
    public final NodeId id;
    public final Party party;
    public final SimClock clock;
    public final Timers timers;
    public final Processor processor;
    public final ProcessDisk disk;
    public final LifeCycle life;
    public final Handlers handlers;
    final Inbox inbox;
    final boolean isConnection;

    /** The further connections of an open client, which pause with it and share its clock. */
    final List<SimProcess> connections = new ArrayList<>();

    /**
     * The effects of handlers that wait for the processor or the disk. The group is open while more
     * handlers may join its flush.
     */
    final CommitGroup pending = new CommitGroup();

    /** There is no background flush if the processor waits for each flush. */
    @Nullable
    BackgroundFlush background;

    /** What to do right before each of these messages is handled. */
    private final List<Watch> watches = new ArrayList<>(0);

    private record Watch(Message message, Runnable action) {}

    private final ProcessContext context;
    private final Recorder recorder;

    SimProcess(
            NodeId id,
            NodeId owner,
            SimClock clock,
            Work work,
            ProcessContext context,
            Deque<Effects> unused) {
        this.id = id;
        this.isConnection = !id.equals(owner);
        this.context = context;
        this.recorder = context.recorder();
        this.party = recorder.introduce(id);
        this.clock = clock;
        this.inbox = new Inbox(work.queue());
        this.timers = new Timers(party, clock, context, this::accept);
        this.disk = new ProcessDisk(owner, work, context);
        this.life = new LifeCycle(this, context);
        this.processor = new Processor(this, work, context);
        this.handlers = new Handlers(this, work.exceptionsCrash(), context, unused);
    }

    /** A message arrives. It is lost if the process is down, or if it is one request too many. */
    void arrive(Delivery delivery) {
        delivery.arrivedNanos = context.loop().nowNanos();
        delivery.oldestNanos = delivery.arrivedNanos;
        if (!life.isUp()) {
            context.sender().refuse(this, delivery.from, delivery.message);
            drop(delivery, " is down", Effect.RECEIVER_DOWN, life.downBy.last());
        } else if (!inbox.hasRoomFor(delivery)) {
            drop(delivery, " has a full queue", Effect.QUEUE_FULL, FaultCounters.NOBODY);
        } else {
            recorder.load.arrived(party, delivery.message, background == null);
            accept(delivery);
        }
    }

    /** Handles a message or a due timer now, or lets it wait. */
    private void accept(Input input) {
        if (life.isPaused() && input instanceof Delivery) {
            inbox.add(input);
            recorder.faults.count(life.pausedBy.last(), "messagesWaited");
        } else if (life.isPaused()) {
            inbox.addOverdue(input);
            recorder.faults.count(life.pausedBy.last(), "timersLate");
        } else if (disk.needsFlush() && input.isUrgent()) {
            handlers.runUrgent(input);
        } else if (processor.isBusy() || disk.needsFlush()) {
            inbox.add(input);
            if (input instanceof Delivery) {
                recorder.load.queued(party.index(), inbox.size());
            }
            takeWaiting();
        } else {
            step(input);
        }
    }

    /**
     * The handler runs at once, but only collects its effects. They wait until the time for work
     * and flush has passed.
     */
    void step(Input input) {
        if (!watches.isEmpty() && input instanceof Delivery delivery) {
            runWatch(delivery.message);
        }
        if (background != null && background.overtakes(input)) {
            background.serve(input);
            return;
        }
        Effects effects = handlers.run(input);
        if (effects == null || !disk.write(effects)) {
            return; // the timer was cancelled, or the node has crashed
        }
        pending.add(effects, disk.needsFlush() && (life.commitsInGroups() || background != null));
        processor.work(input, effects, disk.needsFlush() && !pending.isOpen());
    }

    /**
     * Runs an action when it is the turn of this very message, which may have to wait behind
     * others.
     */
    public void beforeHandling(Message message, Runnable action) {
        watches.add(new Watch(message, action));
    }

    @SuppressWarnings("ReferenceEquality") // an equal message may have been lost in a crash
    private void runWatch(Message message) {
        for (int i = 0; i < watches.size(); i++) {
            if (watches.get(i).message == message) {
                watches.remove(i).action.run();
                return;
            }
        }
    }

    /** The processor is done. The step ends, unless further handlers may share its flush. */
    void workDone() {
        if (background != null && background.answer()) {
            return;
        }
        if (pending.isOpen()) {
            pending.hold(timers, life.commitsInGroups() ? inbox.size() : 0);
        } else {
            endStep();
        }
    }

    /** Saves, and then sends. */
    void endStep() {
        if (disk.records.isWriting()) {
            disk.completeWrites();
            recorder.load.flushed(party.index());
        }
        handlers.apply(pending);
        life.stepEnded();
    }

    /**
     * Takes waiting inputs until the process is busy or has none. A paused process gets here only
     * when it wakes.
     */
    void takeWaiting() {
        boolean more = true;
        while (more && !processor.isBusy()) {
            if (background != null && background.isUnderWay()) {
                more = background.advance();
            } else if (pending.isOpen() ? pending.admit() : inbox.size() > 0) {
                step(inbox.take());
            } else if (pending.isOpen()) {
                flushGroup();
            } else {
                more = false;
            }
        }
    }

    private void flushGroup() {
        pending.close();
        if (background == null) {
            processor.awaitFlush();
        } else {
            background.begin();
        }
    }

    private void drop(Delivery lost, String why, Effect effect, int fault) {
        recorder.dropped(lost.id, lost.from, id, lost.message, id + why, effect, fault);
        recorder.faults.count(fault, "messagesDropped");
        context.sender().lost(lost.from, id, lost.message);
    }

    /**
     * Whether the process is paused, or a message that arrived by this moment still waits in its
     * inbox.
     */
    public boolean hasYetToRead(long arrivedNanos) {
        if (inbox.oldestArrivalNanos() <= arrivedNanos) {
            return true;
        }
        // Only the pause keeps the client from asking again, although no message has met it.
        life.pausedBy.forEach(pause -> recorder.faults.count(pause, "retriesPostponed"));
        return life.isPaused();
    }

    /** Timers that are set go by the monotonic clock, so they move with it. */
    public void clockChanged() {
        recorder.clockChanged(
                party, clock.monotonic(), clock.wall(), clock.own().uncertaintyNanos());
        connections.forEach(SimProcess::clockChanged);
        timers.clockChanged();
    }
}
