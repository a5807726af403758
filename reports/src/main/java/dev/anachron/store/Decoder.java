package dev.anachron.store;

import static dev.anachron.store.Layout.*;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Progress.Stage;
import dev.anachron.spi.Message;
import dev.anachron.spi.RoleKind;
import dev.anachron.store.Layout.Recent;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the events of a stored trace, in the format of {@link Layout}; it mirrors {@link Encoder}.
 * Each event begins with a head byte of kind and flags, whose meaning depends on the kind. Times
 * and ids are differences to the previous ones, so events must be read in order.
 */
final class Decoder {
    final Cursor in;
    private final CommandDecoder commands;
    final Recent recent = new Recent();
    private final @Nullable Version[] versions = new Version[WINDOW];
    private long nowNanos;
    private long lastSent;
    private int lastInput;
    private @Nullable Message lastMessage;

    Decoder(Cursor in) {
        this.in = in;
        this.commands = new CommandDecoder(in);
    }

    TraceEvent next() {
        int head = in.oneByte();
        if ((head & SAME_INSTANT) == 0) {
            nowNanos += in.signed();
        }
        int kind = head & KIND;
        if (kind >= ROLE) {
            NodeId node = in.party();
            Fact fact = fact(kind, head);
            return new Noted(
                    nowNanos,
                    node,
                    fact,
                    cause(),
                    OmittedFacts.position(fact) > 0 ? (int) in.signed() : 0);
        }
        return switch (kind) {
            case SENT -> sent(head);
            case DELIVERED -> delivered(head);
            case DROPPED -> dropped(head);
            case TIMER -> {
                long late = (head & LATE) == 0 ? 0 : in.signed();
                yield new TraceEvent.TimerFired(
                        nowNanos, nowNanos - late, in.party(), in.recorded(""), input(), cause());
            }
            case SAVED ->
                new TraceEvent.Saved(nowNanos, in.party(), in.recorded(""), cause(), in.signed());
            case INVOKED -> invoked();
            case COMPLETED -> completed();
            case PROCESS ->
                (head & TRUE) != 0
                        ? new TraceEvent.ClockChanged(
                                nowNanos, in.party(), clockLine(), clockLine(), in.signed())
                        : new TraceEvent.ProcessChanged(
                                nowNanos,
                                in.party(),
                                Change.valueOf(in.text()),
                                (head & KNOWN) == 0 ? null : in.many(() -> stored(entry())),
                                (int) in.signed());
            default ->
                new TraceEvent.FaultChanged(
                        nowNanos, (int) in.signed(), (head & TRUE) != 0, in.text(), description());
        };
    }

    private FaultDescription description() {
        FaultType type = FaultType.valueOf(in.text());
        String sentence = in.text();
        boolean lies = in.signed() != 0;
        return new FaultDescription(type, in.many(in::party), sentence, lies, in.text());
    }

    private int input() {
        lastInput += (int) in.signed();
        return lastInput;
    }

    private int cause() {
        return lastInput - (int) in.signed();
    }

    private Disturbance disturbance() {
        return new Disturbance(Disturbance.Effect.valueOf(in.text()), (int) in.signed());
    }

    private ClockLine clockLine() {
        return new ClockLine(in.signed(), in.signed(), in.signed());
    }

    // Messages

    private Sent sent(int head) {
        lastSent += in.signed();
        NodeId from = in.party();
        NodeId to = in.party();
        Message message = (head & KNOWN) == 0 ? content() : Objects.requireNonNull(lastMessage);
        lastMessage = message;
        Sent sent = new Sent(nowNanos, lastSent, from, to, message, cause());
        recent.sent[Recent.slot(lastSent)] = sent;
        return sent;
    }

    private Message content() {
        return in.oneByte() == Layout.OF_CLIENT
                ? ClientMessages.read(this)
                : in.recorded(in.text());
    }

    private Sent arriving(int head) {
        long id = lastSent - in.signed();
        return (head & KNOWN) == 0
                ? new Sent(nowNanos, id, in.party(), in.party(), content())
                : Objects.requireNonNull(recent.sent[Recent.slot(id)]);
    }

    private TraceEvent delivered(int head) {
        Sent sent = arriving(head);
        long waitedNanos = (head & LATE) == 0 ? 0 : in.signed();
        return new TraceEvent.Delivered(
                nowNanos,
                nowNanos - waitedNanos,
                sent.id(),
                sent.from(),
                sent.to(),
                sent.message(),
                input(),
                (head & TRUE) == 0 ? null : disturbance());
    }

    private TraceEvent dropped(int head) {
        Sent sent = arriving(head);
        return new TraceEvent.Dropped(
                nowNanos,
                sent.id(),
                sent.from(),
                sent.to(),
                sent.message(),
                in.text(),
                disturbance());
    }

    // Operations

    private TraceEvent invoked() {
        int operation = (int) in.signed();
        NodeId client = in.party();
        Command command = known(recent.asked, operation);
        return new TraceEvent.Invoked(nowNanos, operation, client, command, cause());
    }

    private TraceEvent completed() {
        int operation = (int) in.signed();
        NodeId client = in.party();
        Command command = known(recent.asked, operation);
        String outcome = in.text();
        return new TraceEvent.Completed(
                nowNanos, operation, client, command, outcome, value(), cause());
    }

    Value value() {
        return commands.value();
    }

    Command known(@Nullable Command[] known, long number) {
        return Objects.requireNonNull(command(known, number));
    }

    private @Nullable Command command(@Nullable Command[] known, long number) {
        int code = in.oneByte();
        if (code == NO_COMMAND) {
            return null;
        }
        int slot = Recent.slot(number);
        if (code != KNOWN_COMMAND) {
            known[slot] = commands.command(code);
        }
        return known[slot];
    }

    // Facts

    private Fact fact(int kind, int head) {
        return switch (kind) {
            case ROLE -> role(head);
            case APPEND -> {
                Version entry = entry();
                Described content = content(entry, head);
                if ((head & TRUE) != 0) {
                    yield new Fact.Accepted(entry, content);
                }
                yield (head & LATE) != 0
                        ? new Fact.Chosen(
                                entry, content, command(recent.commands, entry.position()))
                        : new Fact.Append(entry, content);
            }
            case TRUNCATE ->
                (head & KNOWN) != 0
                        ? new Fact.Progress(
                                in.party(),
                                in.signed(),
                                in.described(),
                                stage(head),
                                value(),
                                in.natural())
                        : new Fact.Truncate(in.signed());
            case COMMIT -> committed(head);
            case APPLY -> {
                Version entry = entry();
                Described content = content(entry, head);
                Command command = command(recent.commands, entry.position());
                yield new Fact.Apply(entry, content, command, (head & TRUE) != 0);
            }
            case RECOVER -> {
                if ((head & KNOWN) != 0) {
                    yield new Fact.Snapshot(in.version(), (head & TRUE) != 0);
                }
                if ((head & LATE) != 0) {
                    yield new Fact.SessionEnds(in.text(), in.signed(), in.signed());
                }
                yield (head & TRUE) != 0 ? informed() : new Fact.Recover(in.signed());
            }
            default -> served(head);
        };
    }

    private Fact informed() {
        String path = in.text();
        // Bit 0: about children. Bit 1: a value follows.
        int presence = in.oneByte();
        Value seen = (presence & 2) == 0 ? null : value();
        return new Fact.Informed(path, (presence & 1) != 0, seen, in.version());
    }

    private static Stage stage(int head) {
        if ((head & TRUE) != 0) {
            return Stage.ABORTED;
        }
        return (head & LATE) != 0 ? Stage.COMMITTED : Stage.RUNS;
    }

    private Fact role(int head) {
        if ((head & KNOWN) != 0) {
            return new Fact.Ring(Fact.Ring.Step.valueOf(in.text()));
        }
        return (head & TRUE) != 0
                ? new Fact.Voted(in.party(), in.text(), in.signed())
                : new Fact.Role(
                        in.text(),
                        in.text(),
                        in.signed(),
                        (head & LATE) != 0,
                        RoleKind.valueOf(in.text()));
    }

    private List<Fact.Served.Heard> heard() {
        return in.many(() -> new Fact.Served.Heard(in.party(), in.version()));
    }

    private Fact served(int head) {
        if ((head & KNOWN) != 0) {
            return event();
        }
        return (head & TRUE) != 0
                ? new Fact.Lease(
                        in.text(), in.party(), in.signed(), Fact.Lease.Change.valueOf(in.text()))
                : new Fact.Served(in.party(), in.signed(), in.described(), heard());
    }

    private Fact event() {
        Fact.Event.Kind kind = Fact.Event.Kind.valueOf(in.text());
        return new Fact.Event(kind, new LogicalTime(in.many(in::signed)));
    }

    private Fact committed(int head) {
        boolean known = (head & KNOWN) != 0;
        if ((head & TRUE) != 0) {
            Version version = entry();
            return known ? written(version) : stored(version);
        }
        return known ? new Fact.Acknowledged(entry()) : new Fact.Commit(in.signed());
    }

    private Fact.Stored stored(Version version) {
        return new Fact.Stored(
                version,
                Fact.Stored.Holding.valueOf(in.text()),
                in.natural() == 0 ? null : new Fact.Stored.Content(in.text(), value()));
    }

    private Fact written(Version version) {
        NodeId client = in.party();
        Command command = command(recent.commands, version.position());
        Value value = value();
        // 0 means null; otherwise the number of versions + 1.
        long madeOfCode = in.natural();
        List<Version> madeOf = new ArrayList<>();
        while (madeOf.size() < madeOfCode - 1) {
            madeOf.add(in.version());
        }
        return new Fact.Written(
                version,
                client,
                Objects.requireNonNull(command),
                value,
                madeOfCode == 0 ? null : madeOf,
                in.natural() == 0 ? null : ClientMessages.context(this));
    }

    /**
     * Returns the same object for an entry as long as it is remembered, since checkers keep many.
     */
    private Version entry() {
        Version entry = in.version();
        int slot = Recent.slot(entry.position());
        Version known = versions[slot];
        if (entry.equals(known)) {
            return known;
        }
        versions[slot] = entry;
        return entry;
    }

    private Described content(Version entry, int head) {
        int slot = Recent.slot(entry.position());
        if ((head & KNOWN) == 0) {
            recent.contents[slot] = in.described();
        }
        return Objects.requireNonNull(recent.contents[slot]);
    }
}
