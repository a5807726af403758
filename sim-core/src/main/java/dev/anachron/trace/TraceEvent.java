package dev.anachron.trace;

import dev.anachron.base.BriefText;
import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.base.StoredText;
import dev.anachron.base.Value;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One event of a run's trace, such as a message sent, a timer fired or a crash. The set of kinds is
 * closed, so that readers know all of them.
 */
public sealed interface TraceEvent {
    /**
     * In place of the number of an input, for the start of a process and for events outside of
     * handlers.
     */
    int NO_INPUT = 0;

    /** In place of the number of a fault. */
    int NO_FAULT = -1;

    /** True time. */
    long atNanos();

    /**
     * The number of the {@link Input} whose handler made this event, or set this timer. The cause
     * of a delivery or a loss is the {@link Sent} with the same id. Causes are part of neither
     * texts nor hashes.
     */
    default int cause() {
        return NO_INPUT;
    }

    /** An event with which a handler begins. */
    sealed interface Input extends TraceEvent {
        /**
         * Counts the inputs of a run. It wraps around in a very long run, so it only tells recent
         * ones apart.
         */
        int number();

        /** The node or client that handles it. */
        NodeId process();
    }

    /** The place of the event: for a message the sender, for a fault its kind. */
    String place();

    /** The event in words, without time and place. */
    default String text() {
        return text(Described::text);
    }

    /** As {@link #text()}, with this spelling of what the event carries. */
    String text(Function<Described, String> spelling);

    /** As {@link #text()}, but as stored files have it: brief, except for operations. */
    default String storedText() {
        return text(BriefText::stored);
    }

    /** As {@link #text()}, but naming clients instead of their connections. */
    default String shownText() {
        return text(BriefText::shown);
    }

    /** As {@link #place()}, but naming the client instead of its connection. */
    default String shownPlace() {
        return new NodeId(place()).owner().name();
    }

    /** The name of the kind, as {@code trace.jsonl} writes it. */
    String kind();

    /** One transcript line: {@code 0.204310s n1 sends RequestVote … to n2}. */
    default String line() {
        return SimTime.text(atNanos()) + " " + place() + " " + text();
    }

    /**
     * An event inside a node, or a change of a process, a clock or a fault; not a message or an
     * operation.
     */
    sealed interface Insight extends TraceEvent {
        /** Whether all events of this kind are insights. */
        static boolean includes(Class<? extends TraceEvent> kind) {
            return kind == Insight.class
                    || kind == Noted.class
                    || kind == ProcessChanged.class
                    || kind == ClockChanged.class
                    || kind == FaultChanged.class;
        }

        /** The shard that it concerns; null if it concerns all, as faults and clients do. */
        @Nullable
        Shard home(Shards shards);
    }

    /** A message left its sender. */
    record Sent(long atNanos, long id, NodeId from, NodeId to, Message message, int cause)
            implements TraceEvent {
        public Sent(long atNanos, long id, NodeId from, NodeId to, Message message) {
            this(atNanos, id, from, to, message, NO_INPUT);
        }

        @Override
        public String place() {
            return from.name();
        }

        @Override
        public String kind() {
            return "sent";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return text(to, spelling.apply(message));
        }

        @Override
        public String shownText() {
            return text(to.owner(), BriefText.shown(message));
        }

        private static String text(NodeId receiver, String content) {
            return "→" + receiver + " " + content;
        }
    }

    /**
     * A receiver began to handle a message.
     *
     * @param arrivedNanos when it arrived; earlier than {@code atNanos} if the receiver was paused
     *     or busy
     * @param disturbance null if it travelled as its link lets it
     */
    record Delivered(
            long atNanos,
            long arrivedNanos,
            long id,
            NodeId from,
            NodeId to,
            Message message,
            int number,
            @Nullable Disturbance disturbance)
            implements Input {
        public Delivered(
                long atNanos, long arrivedNanos, long id, NodeId from, NodeId to, Message message) {
            this(atNanos, arrivedNanos, id, from, to, message, NO_INPUT, null);
        }

        @Override
        public NodeId process() {
            return to;
        }

        @Override
        public String place() {
            return to.name();
        }

        @Override
        public String kind() {
            return "delivered";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return text(from, spelling.apply(message));
        }

        @Override
        public String shownText() {
            return text(from.owner(), BriefText.shown(message));
        }

        private String text(NodeId sender, String content) {
            long waited = atNanos - arrivedNanos;
            String late = waited == 0 ? "" : " (waited " + SimTime.span(waited) + ")";
            return "←" + sender + " " + content + late;
        }
    }

    /**
     * A message was lost.
     *
     * @param why the disturbance in words, for transcripts
     */
    record Dropped(
            long atNanos,
            long id,
            NodeId from,
            NodeId to,
            Message message,
            String why,
            Disturbance disturbance)
            implements TraceEvent {

        @Override
        public String place() {
            return from.name();
        }

        @Override
        public String kind() {
            return "dropped";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return text(to, spelling.apply(message));
        }

        @Override
        public String shownText() {
            return text(to.owner(), BriefText.shown(message));
        }

        private String text(NodeId receiver, String content) {
            return "✗" + receiver + " " + content + " (" + why + ")";
        }
    }

    /**
     * A timer fired.
     *
     * @param dueNanos when it should have fired
     */
    record TimerFired(long atNanos, long dueNanos, NodeId node, Timer timer, int number, int cause)
            implements Input {
        @Override
        public NodeId process() {
            return node;
        }

        @Override
        public String place() {
            return node.name();
        }

        @Override
        public String kind() {
            return "timer";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            long late = atNanos - dueNanos;
            return "timer " + spelling.apply(timer)
                    + (late == 0 ? "" : " (late by " + SimTime.span(late) + ")");
        }
    }

    /**
     * Data reached the disk.
     *
     * @param flushNanos how long the node has waited for that; not included in texts and hashes
     */
    record Saved(long atNanos, NodeId node, Durable durable, int cause, long flushNanos)
            implements TraceEvent {
        @Override
        public String place() {
            return node.name();
        }

        @Override
        public String kind() {
            return "saved";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return "saved " + spelling.apply(durable);
        }
    }

    /**
     * A node recorded a fact about itself.
     *
     * @param omitted for an {@link Fact.Apply} or a {@link Fact.Chosen}: how many facts of that
     *     kind the trace leaves out before it. They are for the preceding positions, and equal to
     *     the node's last ones there; see {@link OmittedFacts}
     */
    record Noted(long atNanos, NodeId node, Fact fact, int cause, int omitted) implements Insight {
        /** Follows the number of omitted facts in the text. */
        public static final String AS_BEFORE = " more, as before)";

        public Noted(long atNanos, NodeId node, Fact fact, int cause) {
            this(atNanos, node, fact, cause, 0);
        }

        public Noted(long atNanos, NodeId node, Fact fact) {
            this(atNanos, node, fact, NO_INPUT);
        }

        @Override
        public @Nullable Shard home(Shards shards) {
            return shards.home(node);
        }

        @Override
        public String place() {
            return node.name();
        }

        @Override
        public String kind() {
            return "noted";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return "· " + spelling.apply(fact)
                    + (omitted == 0 ? "" : " (after " + omitted + AS_BEFORE);
        }
    }

    /** A client began an operation. */
    record Invoked(long atNanos, int operation, NodeId client, Command command, int cause)
            implements TraceEvent {

        @Override
        public String place() {
            return client.name();
        }

        @Override
        public String kind() {
            return "invoked";
        }

        @Override
        public String storedText() {
            return text(StoredText::of);
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return "invokes " + spelling.apply(command);
        }
    }

    /** A client's operation ended. Outcomes have Jepsen's names. */
    record Completed(
            long atNanos,
            int operation,
            NodeId client,
            Command command,
            String outcome,
            Value value,
            int cause)
            implements TraceEvent {

        @Override
        public String place() {
            return client.name();
        }

        @Override
        public String kind() {
            return "completed";
        }

        @Override
        public String storedText() {
            return text(StoredText::of);
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return outcome + " " + spelling.apply(command)
                    + (outcome.equals("ok") ? " → " + spelling.apply(value) : "");
        }
    }

    /**
     * A process crashed, restarted, paused, resumed or could not start.
     *
     * @param found the versions of objects that a restarted node has on its disk; null if it notes
     *     them itself, and for other changes; not included in texts and hashes
     * @param fault the number of the strike that did it
     */
    record ProcessChanged(
            long atNanos,
            NodeId node,
            Change change,
            @Nullable List<Fact.Stored> found,
            int fault) implements Insight {
        public ProcessChanged(
                long atNanos, NodeId node, Change change, @Nullable List<Fact.Stored> found) {
            this(atNanos, node, change, found, NO_FAULT);
        }

        public ProcessChanged(long atNanos, NodeId node, Change change) {
            this(atNanos, node, change, null);
        }

        /** The versions that it found, as if it had noted them; empty if they are not known. */
        public List<Noted> notes() {
            return found == null
                    ? List.of()
                    : found.stream()
                            .map(stored -> new Noted(atNanos, node, stored))
                            .toList();
        }

        @Override
        public @Nullable Shard home(Shards shards) {
            return shards.home(node);
        }

        /** The change of a process. */
        public enum Change {
            CRASHED,
            RESTARTED,
            PAUSED,
            RESUMED,
            /** The process could not start, since its disk has unreadable data. */
            REFUSED
        }

        @Override
        public String place() {
            return node.name();
        }

        @Override
        public String kind() {
            return "process";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return switch (change) {
                case CRASHED -> "crashed";
                case RESTARTED -> "restarted";
                case PAUSED -> "paused";
                case RESUMED -> "resumed";
                case REFUSED -> "refuses to start: its disk has unreadable records";
            };
        }
    }

    /**
     * A node's clocks became wrong or right, or were wrong from the start. Clocks that are always
     * right have no such event.
     *
     * @param monotonic the reading of the clock for timers, until the next change
     * @param wall the reading of the wall clock until then
     * @param uncertaintyNanos the greatest error that the wall clock claims
     */
    record ClockChanged(
            long atNanos, NodeId node, ClockLine monotonic, ClockLine wall, long uncertaintyNanos)
            implements Insight {
        @Override
        public @Nullable Shard home(Shards shards) {
            return shards.home(node);
        }

        @Override
        public String place() {
            return node.name();
        }

        @Override
        public String kind() {
            return "clock";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            String claim = uncertaintyNanos == 0
                    ? ""
                    : " (claims to be at most " + SimTime.span(uncertaintyNanos) + " off)";
            String monotonicText = monotonic.text(atNanos);
            String wallText = wall.text(atNanos);
            return monotonicText.equals(wallText)
                    ? "clocks: " + monotonicText + claim
                    : "wall clock: " + wallText + claim + "; monotonic clock: " + monotonicText;
        }
    }

    /**
     * A fault struck or healed.
     *
     * @param fault its index in the scenario; a greater number for a later strike of a recurring
     *     fault
     * @param what the fault with its resolved targets
     * @param description the event for stories; not included in texts and hashes
     */
    record FaultChanged(
            long atNanos, int fault, boolean began, String what, FaultDescription description)
            implements Insight {
        @Override
        public @Nullable Shard home(Shards shards) {
            return null;
        }

        @Override
        public String place() {
            return "fault";
        }

        @Override
        public String kind() {
            return began ? "fault-began" : "fault-ended";
        }

        @Override
        public String text(Function<Described, String> spelling) {
            return (began ? "begins: " : "ends: ") + what;
        }
    }
}
