package dev.anachron.engine;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.Digest;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.Fnv;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.fault.Fault;
import dev.anachron.history.Operation;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.Events;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.LeaderEvents;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceSink;
import dev.anachron.trace.WaitingRequests;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records all events. It adds each one to the run's hash, which costs little, and passes it to the
 * trace, if there is one. The hash covers the time of an event, its kind, its parties and its
 * content. A message's content is covered when it is sent, and its number afterwards.
 */
final class Recorder {
    // The kinds of events in the hash
    private static final int SENT = 1;
    private static final int DELIVERED = 2;
    private static final int DROPPED = 3;
    private static final int TIMER = 4;
    private static final int SAVED = 5;
    private static final int NOTED = 6;
    private static final int INVOKED = 7;
    private static final int COMPLETED = 8;
    private static final int PROCESS = 9;
    private static final int FAULT = 10;
    private static final int ALTERED = 11;
    private static final int CLOCK = 12;

    private static final int PARTY_BITS = 28;

    private final boolean digesting;
    /** The sink for insights, and the one for all events. */
    private final @Nullable TraceSink insights;

    private final @Nullable TraceSink sink;
    /** Counts the requests of clients if the trace will not show them. */
    private final @Nullable WaitingRequests requests;

    /** Null unless only insights are kept, and the run may be measured. */
    private final @Nullable LeaderEvents leaders;

    /** Null unless {@link TraceSink#wantsCauses} is true. */
    final @Nullable CauseRecorder causes;

    /** The number of the latest input, and of the one whose handler makes the present events. */
    private int inputs;

    private int cause;

    private Observer[] observers = {};

    private final Digest digest = new Digest();
    private final Fingerprint fingerprint = new Fingerprint();
    /**
     * The message sent last, and its fingerprint. A broadcast sends the same message several times.
     */
    private @Nullable Message message;

    private long messageFingerprint;

    /** The last reason for the loss of a message; the next loss usually has the same one. */
    private String lastWhy = "";

    private long lastWhyHash = Fnv.hash("");

    private long sent;
    private final @Nullable TraceSink calls;
    private long delivered;
    private long dropped;
    private long lastNanos;
    private long lastFaultNanos = Long.MIN_VALUE;

    Recorder(boolean digesting, @Nullable TraceSink sink) {
        this.digesting = digesting;
        this.insights = sink;
        this.calls = sink != null && sink.wantsCalls() ? sink : null;
        boolean insightsOnly = sink != null && sink.wantsInsightsOnly();
        this.sink = insightsOnly ? null : sink;
        this.requests = insightsOnly ? new WaitingRequests() : null;
        this.leaders = insightsOnly && digesting ? new LeaderEvents() : null;
        this.causes = sink != null && sink.wantsCauses() ? new CauseRecorder() : null;
    }

    void add(Observer observer) {
        observers = Arrays.copyOf(observers, observers.length + 1);
        observers[observers.length - 1] = observer;
    }

    /** The input whose handler makes the present events. */
    int cause() {
        return cause;
    }

    /** The next events are effects of this input. */
    void causedBy(int input) {
        cause = input;
    }

    /** Introduces a node or client. From now on the hash uses its index instead of its name. */
    void introduce(SimProcess party) {
        digest.mix(party.index);
        digest.mix(party.id);
    }

    /**
     * The hash of the run. It ends with the name of every random stream and its number of draws.
     */
    String hash(RandomStream random) {
        random.digestInto(digest);
        return digest.hex();
    }

    /** The time of the last event; 0 if there was none. */
    long lastNanos() {
        return lastNanos;
    }

    /** The most requests that a node had not taken up yet; for a trace of insights only. */
    int longestQueue() {
        return requests == null ? 0 : requests.longest();
    }

    /** The events for {@link Events#aboutLeaders}; null if they were not picked. */
    @Nullable
    Events aboutLeaders() {
        return leaders == null ? null : leaders.events();
    }

    Run.Messages messages() {
        return new Run.Messages(sent, delivered, dropped);
    }

    private void digest(long atNanos, int kind, int party, int other) {
        digest.mix(atNanos, kindAndParties(kind, party, other));
    }

    /**
     * Adds an event whose content is already in the fingerprint. Each caller has its own call of
     * {@code describe}, because Java inlines only calls with few receiving classes.
     */
    private void digestDescribed(long atNanos, int kind, int party, int other) {
        digest.mix(atNanos, kindAndParties(kind, party, other), fingerprint.hash());
    }

    private static long kindAndParties(int kind, int party, int other) {
        return ((long) kind << (2 * PARTY_BITS)) | ((long) party << PARTY_BITS) | other;
    }

    /** Records that a message was sent; returns its number. */
    long sent(long atNanos, SimProcess from, SimProcess to, Message message) {
        lastNanos = atNanos;
        long id = sent++;
        if (digesting) {
            if (this.message != message) {
                this.message = message;
                message.describe(fingerprint.begin());
                messageFingerprint = fingerprint.hash();
            }
            long parties = kindAndParties(SENT, from.index, to.index);
            digest.mix(atNanos, parties, messageFingerprint);
        }
        if (sink != null) {
            sink.take(new TraceEvent.Sent(atNanos, id, from.id, to.id, message, cause));
        } else if (requests != null && message instanceof Request) {
            requests.sent(atNanos, id, to.id);
        }
        if (leaders != null) {
            leaders.sent(atNanos, id, from.id, to.id, message);
        }
        if (from.steps != null) {
            from.steps.sent(to.id);
        }
        for (Observer observer : observers) {
            observer.sent(atNanos, from.id, message);
        }
        return id;
    }

    void delayed(long arrivalNanos) {
        for (Observer observer : observers) {
            observer.delayed(arrivalNanos);
        }
    }

    void delivered(
            long atNanos, long arrivedNanos, long id, NodeId from, SimProcess to, Message message) {
        lastNanos = atNanos;
        delivered++;
        cause = ++inputs;
        if (digesting) {
            boolean late = arrivedNanos != atNanos;
            digest.mix(atNanos, id, kindAndParties(DELIVERED, to.index, late ? 1 : 0));
            if (late) {
                digest.mix(arrivedNanos);
            }
        }
        if (sink != null) {
            sink.take(new TraceEvent.Delivered(
                    atNanos, arrivedNanos, id, from, to.id, message, cause, ended(id)));
        } else if (requests != null && message instanceof Request) {
            requests.left(atNanos, id);
        }
        if (leaders != null) {
            leaders.delivered(atNanos, id, from, to.id, message);
        }
        if (to.steps != null) {
            to.steps.received(from, message, id);
        }
        for (Observer observer : observers) {
            if (arrivedNanos < atNanos) {
                observer.dequeued(atNanos, arrivedNanos);
            }
            observer.received(atNanos, to.id, message);
        }
    }

    void dropped(
            long atNanos,
            long id,
            NodeId from,
            NodeId to,
            Message message,
            String why,
            Effect effect,
            int fault) {
        lastNanos = atNanos;
        dropped++;
        if (digesting) {
            if (!why.equals(lastWhy)) {
                lastWhy = why;
                lastWhyHash = Fnv.hash(why);
            }
            digest(atNanos, DROPPED, 0, 0);
            digest.mix(id);
            digest.mix(lastWhyHash);
        }
        if (sink != null) {
            ended(id);
            sink.take(new TraceEvent.Dropped(
                    atNanos, id, from, to, message, why, new Disturbance(effect, fault)));
        } else if (requests != null && message instanceof Request) {
            requests.left(atNanos, id);
        }
    }

    private @Nullable Disturbance ended(long id) {
        return causes == null ? null : causes.ended(id);
    }

    /** Records that a fault replaced a message. The trace shows the new one at its delivery. */
    void altered(long atNanos, long id, Message into) {
        if (digesting) {
            into.describe(fingerprint.begin());
            digestDescribed(atNanos, ALTERED, 0, 0);
            digest.mix(id);
        }
    }

    void timerFired(long atNanos, long dueNanos, SimProcess process, Timers.Entry entry) {
        Timer timer = entry.timer;
        cause = ++inputs;
        lastNanos = atNanos;
        if (digesting) {
            timer.describe(fingerprint.begin());
            digestDescribed(atNanos, TIMER, process.index, dueNanos == atNanos ? 0 : 1);
            if (dueNanos != atNanos) {
                digest.mix(dueNanos);
            }
        }
        if (sink != null) {
            sink.take(new TraceEvent.TimerFired(
                    atNanos, dueNanos, process.id, timer, cause, entry.cause));
        }
    }

    /** Neither the trace nor the hash has the setting of a timer. */
    void timerSet(SimProcess process, Timer timer, long delayNanos) {
        for (Observer observer : observers) {
            observer.timerSet(process.id, timer, delayNanos);
        }
    }

    void saved(long atNanos, SimProcess process, Durable durable) {
        lastNanos = atNanos;
        if (digesting) {
            durable.describe(fingerprint.begin());
            digestDescribed(atNanos, SAVED, process.index, 0);
        }
        if (sink != null) {
            sink.take(new TraceEvent.Saved(
                    atNanos, process.id, durable, cause, process.flushedNanos()));
        }
    }

    void noted(long atNanos, SimProcess process, Fact fact) {
        lastNanos = atNanos;
        if (digesting) {
            describe(fact, fingerprint.begin());
            digestDescribed(atNanos, NOTED, process.index, 0);
        }
        if (insights != null) {
            TraceEvent.Noted noted = new TraceEvent.Noted(atNanos, process.id, fact, cause);
            insights.take(noted);
            if (leaders != null) {
                leaders.noted(noted);
            }
        }
        if (process.steps != null) {
            process.steps.noted(new TraceEvent.Noted(atNanos, process.id, fact, cause));
        }
        for (Observer observer : observers) {
            observer.noted(atNanos, process.id, fact);
        }
    }

    /** Append, commit and apply are the most frequent facts; with a call for each class, Java can inline them. */
    private static void describe(Fact fact, Description to) {
        if (fact instanceof Fact.Append append) {
            append.describe(to);
        } else if (fact instanceof Fact.Commit commit) {
            commit.describe(to);
        } else if (fact instanceof Fact.Apply apply) {
            apply.describe(to);
        } else {
            fact.describe(to);
        }
    }

    void invoked(long atNanos, int operation, NodeId client, Command command) {
        lastNanos = atNanos;
        if (digesting) {
            command.describe(fingerprint.begin());
            digestDescribed(atNanos, INVOKED, 0, 0);
            digest.mix(operation);
            digest.mix(client);
        }
        if (calls != null) {
            calls.take(new TraceEvent.Invoked(atNanos, operation, client, command, cause));
        }
        for (Observer observer : observers) {
            observer.invoked(atNanos, client, command);
        }
    }

    void completed(Operation ended) {
        long atNanos = ended.returnedNanos();
        String outcome = ended.outcome().text();
        lastNanos = atNanos;
        if (digesting) {
            ended.value().describe(fingerprint.begin());
            digestDescribed(atNanos, COMPLETED, 0, 0);
            digest.mix(ended.id());
            digest.mix(outcome);
        }
        if (calls != null) {
            calls.take(new TraceEvent.Completed(
                    atNanos,
                    ended.id(),
                    ended.client(),
                    ended.command(),
                    outcome,
                    ended.value(),
                    cause));
        }
        for (Observer observer : observers) {
            observer.completed(ended);
        }
    }

    void processChanged(
            long atNanos, SimProcess process, TraceEvent.ProcessChanged.Change change, int fault) {
        processChanged(atNanos, process, change, null, fault);
    }

    /** Records a change of a process, and what it found on its disk; see {@link Node#found}. */
    void processChanged(
            long atNanos,
            SimProcess process,
            TraceEvent.ProcessChanged.Change change,
            @Nullable List<Fact.Stored> found,
            int fault) {
        lastNanos = atNanos;
        if (digesting) {
            digest(atNanos, PROCESS, process.index, 0);
            digest.mix(change.name());
        }
        if (insights != null) {
            TraceEvent.ProcessChanged changed =
                    new TraceEvent.ProcessChanged(atNanos, process.id, change, found, fault);
            insights.take(changed);
            if (leaders != null && change == TraceEvent.ProcessChanged.Change.CRASHED) {
                leaders.crashed(changed);
            }
        }
        if (requests != null && change == TraceEvent.ProcessChanged.Change.CRASHED) {
            requests.crashed(atNanos, process.id);
        }
        if (process.steps != null && change == TraceEvent.ProcessChanged.Change.CRASHED) {
            process.steps.crashed(atNanos);
        }
        for (Observer observer : observers) {
            observer.processChanged(atNanos, process.id, change);
        }
    }

    void clockChanged(long atNanos, SimProcess process) {
        lastNanos = atNanos;
        ClockLine monotonic = process.clock.monotonic();
        ClockLine wall = process.clock.wall();
        long uncertaintyNanos = process.clock.own().uncertaintyNanos();
        if (digesting) {
            digest(atNanos, CLOCK, process.index, 0);
            digest.mix(monotonic.at(atNanos), monotonic.driftPpb());
            digest.mix(wall.at(atNanos), wall.driftPpb(), uncertaintyNanos);
        }
        if (insights != null) {
            insights.take(new TraceEvent.ClockChanged(
                    atNanos, process.id, monotonic, wall, uncertaintyNanos));
        }
    }

    /**
     * The time at which the last fault began or ended; {@link Long#MIN_VALUE} if there was none.
     */
    long lastFaultNanos() {
        return lastFaultNanos;
    }

    void faultChanged(long atNanos, int fault, boolean began, FaultType type, Fault.Strike strike) {
        String what = strike.what();
        lastFaultNanos = atNanos;
        lastNanos = atNanos;
        if (digesting) {
            digest(atNanos, FAULT, fault, began ? 1 : 0);
            digest.mix(what);
        }
        if (insights != null) {
            Fault.Telling telling = strike.telling();
            FaultDescription description = new FaultDescription(
                    type,
                    strike.parties(),
                    began ? telling.began() : telling.ended(),
                    telling.lies(),
                    telling.label());
            insights.take(new TraceEvent.FaultChanged(atNanos, fault, began, what, description));
        }
        for (Observer observer : observers) {
            observer.faultChanged(atNanos, fault, type, began && strike.heal() != null);
        }
    }
}
