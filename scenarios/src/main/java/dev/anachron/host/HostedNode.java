package dev.anachron.host;

import dev.anachron.base.NodeId;
import dev.anachron.rewrite.Environment;
import dev.anachron.spi.Administer;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs a library. It gives the library what a machine would: an executor, a clock,
 * random numbers, a network and a disk. Each task of the executor is an event of its own, so that a
 * fault can strike between any two.
 */
public abstract class HostedNode implements Node {
    private final NodeContext context;
    private final OrderedOutbox out = new OrderedOutbox();
    private final Scheduler scheduler;
    private final FieldText text;
    private final NodeMachine machine;
    private final Environment environment;
    private final Journal journal;

    @SuppressWarnings("this-escape") // the watcher asks only after the start
    private final LogWatcher log = new LogWatcher(out, this::status);

    private final Registers registers;

    /** Uses the simple names of the library's classes, and all their fields. */
    protected HostedNode(NodeContext context) {
        this(context, FieldText.PLAIN);
    }

    protected HostedNode(NodeContext context, FieldText text) {
        this.context = context;
        this.text = text;
        this.registers = new Registers(context.self(), out, log);
        this.machine = new NodeMachine(context);
        this.environment = new Environment(context.self().name(), machine);
        this.scheduler = new Scheduler(out, context.clock());
        this.journal = new Journal(out, text, context.saved(), getClass().getClassLoader());
        environment.enter(); // for the fields of the subclass
    }

    /** Builds and starts the library's node, after a restart from {@link Journal#recovered}. */
    protected abstract void boot();

    /** Hands the library an object that another node gave to {@link #send}. */
    protected abstract void receive(NodeId from, Object message);

    /**
     * Hands the library a client's request. The answer goes to {@link #out}, at once or in a later
     * task.
     */
    protected abstract void serve(Request request);

    /**
     * Changes the members or the leader. Override {@link #heeds} too, so that faults and hunts send
     * such instructions.
     */
    protected void administer(Administer instruction) {}

    /**
     * The state of a library that keeps a replicated log; null if it keeps none, or has not
     * started.
     */
    protected LogWatcher.@Nullable Status status() {
        return null;
    }

    protected final NodeContext context() {
        return context;
    }

    /** The outbox, which may be kept. Its effects happen in the order of the calls. */
    protected final Outbox out() {
        return out;
    }

    /**
     * One thread, in virtual time. Waiting for an unfinished task throws, since nothing else would
     * run meanwhile.
     */
    protected final ScheduledExecutorService executor() {
        return scheduler;
    }

    /** The node's wall clock, with its faults. */
    protected final Clock clock() {
        return machine.clock(ZoneOffset.UTC);
    }

    /** Numbers from the run's seed. */
    protected final Random random() {
        return machine.random();
    }

    protected final Journal journal() {
        return journal;
    }

    protected final LogWatcher log() {
        return log;
    }

    protected final Registers registers() {
        return registers;
    }

    /**
     * Sends an object of the library. It is not copied, so neither side may change it afterwards.
     */
    protected final void send(NodeId to, Object message) {
        out.send(to, new Foreign(text, message, getClass().getClassLoader()));
    }

    /**
     * Writes into the trace and the page, for a library with a logging interface of its own.
     *
     * @param level such as {@code info}, {@code warn} or {@code error}
     */
    protected final void logLine(String level, String line) {
        machine.log(level, line);
    }

    @Override
    public final void start(Outbox outbox) {
        handle(outbox, this::boot);
    }

    @Override
    public final void onMessage(NodeId from, Message message, Outbox outbox) {
        handle(outbox, () -> {
            switch (message) {
                case Foreign foreign ->
                    receive(from, foreign.objectFor(getClass().getClassLoader()));
                case Request request -> serve(request);
                case Administer instruction -> administer(instruction);
                default -> {}
            }
        });
    }

    @Override
    public final void onTimer(Timer timer, Outbox outbox) {
        handle(outbox, () -> scheduler.onTimer(timer));
    }

    private void handle(Outbox outbox, Runnable handler) {
        machine.logTo(outbox);
        environment.handle(() -> {
            handler.run();
            scheduler.runNext();
            log.observe();
            registers.catchUp();
        });
        out.passTo(outbox);
    }

    @Override
    public NodeState state() {
        NodeState state = log.state();
        return state == null ? Node.super.state() : state;
    }
}
