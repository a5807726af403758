package dev.anachron.store;

import static dev.anachron.store.Layout.*;
import static dev.anachron.store.Layout.COMMIT_OFFSETS;
import static dev.anachron.store.Layout.GENERATE;
import static dev.anachron.store.Layout.LIST_OFFSETS;
import static dev.anachron.store.Layout.POLL;
import static dev.anachron.store.Layout.SEND;

import dev.anachron.base.Action;
import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.store.Layout.Recent;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceSink;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the events of a trace as bytes, in the format of {@link Layout}; {@link Decoder} reads
 * them. Times and ids are written as differences to the previous ones, and a recent message or
 * command only as a flag. The meaning of the flags depends on the kind of event.
 */
final class Encoder implements TraceSink {
    final Bytes out;
    final Tokens tokens;
    final Recent recent = new Recent();
    private long nowNanos;
    private long lastSent;
    private int lastInput;
    private @Nullable Message lastMessage;
    private final FactEncoder facts;

    Encoder(Bytes out) {
        this.out = out;
        this.tokens = new Tokens(out, this);
        this.facts = new FactEncoder(this);
    }

    @Override
    public void take(TraceEvent event) {
        switch (event) {
            case TraceEvent.Noted noted -> {
                facts.write(noted);
                cause(noted);
                if (OmittedFacts.position(noted.fact()) > 0) {
                    out.signed(noted.omitted());
                }
            }
            case Sent sent -> sent(sent);
            case TraceEvent.Delivered delivered -> delivered(delivered);
            case TraceEvent.TimerFired fired -> {
                boolean late = fired.dueNanos() != fired.atNanos();
                head(TIMER, late ? LATE : 0, event);
                if (late) {
                    out.signed(fired.atNanos() - fired.dueNanos());
                }
                party(fired.node());
                tokens.record(fired.timer());
                input(fired.number());
                cause(fired);
            }
            case TraceEvent.Saved saved -> {
                head(SAVED, 0, event);
                party(saved.node());
                tokens.record(saved.durable());
                cause(saved);
                out.signed(saved.flushNanos());
            }
            case TraceEvent.Invoked invoked -> {
                head(INVOKED, 0, event);
                out.signed(invoked.operation());
                party(invoked.client());
                command(invoked.command(), recent.asked, invoked.operation());
                cause(invoked);
            }
            case TraceEvent.Completed completed -> completed(completed);
            case TraceEvent.Dropped dropped -> dropped(dropped);
            case TraceEvent.ProcessChanged changed -> processChanged(changed);
            case TraceEvent.ClockChanged clock -> clockChanged(clock);
            case TraceEvent.FaultChanged fault -> faultChanged(fault);
        }
    }

    private void dropped(TraceEvent.Dropped dropped) {
        boolean known = remembers(dropped.id(), dropped.from(), dropped.to(), dropped.message());
        head(DROPPED, known ? KNOWN : 0, dropped);
        message(known, dropped.id(), dropped.from(), dropped.to(), dropped.message());
        out.text(dropped.why());
        disturbance(dropped.disturbance());
    }

    private void processChanged(TraceEvent.ProcessChanged changed) {
        List<Fact.Stored> found = changed.found();
        head(PROCESS, found == null ? 0 : KNOWN, changed);
        party(changed.node());
        out.text(changed.change().name());
        if (found != null) {
            many(found, facts::stored);
        }
        out.signed(changed.fault());
    }

    private void clockChanged(TraceEvent.ClockChanged clock) {
        head(PROCESS, TRUE, clock);
        party(clock.node());
        clockLine(clock.monotonic());
        clockLine(clock.wall());
        out.signed(clock.uncertaintyNanos());
    }

    private void faultChanged(TraceEvent.FaultChanged fault) {
        head(FAULT, fault.began() ? TRUE : 0, fault);
        out.signed(fault.fault());
        out.text(fault.what());
        out.text(fault.description().type().name());
        out.text(fault.description().sentence());
        out.signed(fault.description().lies() ? 1 : 0);
        many(fault.description().parties(), this::party);
        out.text(fault.description().label());
    }

    void head(int kind, int flags, TraceEvent event) {
        long passedNanos = event.atNanos() - nowNanos;
        if (passedNanos == 0) {
            out.oneByte(kind | flags | SAME_INSTANT);
        } else {
            nowNanos = event.atNanos();
            out.signed(kind | flags, passedNanos);
        }
    }

    private void input(int number) {
        out.signed(number - lastInput);
        lastInput = number;
    }

    private void cause(TraceEvent event) {
        out.signed(lastInput - event.cause());
    }

    private void disturbance(Disturbance disturbance) {
        out.text(disturbance.effect().name());
        out.signed(disturbance.fault());
    }

    private void clockLine(ClockLine line) {
        out.signed(line.sinceNanos());
        out.signed(line.shownNanos());
        out.signed(line.driftPpb());
    }

    /** Writes the number of items, and then each of them. */
    <T> void many(Collection<T> items, Consumer<T> writeItem) {
        out.signed(items.size());
        items.forEach(writeItem);
    }

    void party(NodeId party) {
        out.text(party.name());
    }

    void version(Version version) {
        out.signed(version.epoch());
        out.signed(version.position());
    }

    // Messages

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private void sent(Sent sent) {
        boolean again = sent.message() == lastMessage; // the very object, as in a broadcast
        head(SENT, again ? KNOWN : 0, sent);
        out.signed(sent.id() - lastSent);
        lastSent = sent.id();
        party(sent.from());
        party(sent.to());
        if (!again) {
            content(sent.message());
            lastMessage = sent.message();
        }
        cause(sent);
        recent.sent[Recent.slot(sent.id())] = sent;
    }

    private void content(Message message) {
        if (ClientMessages.isOne(message)) {
            out.oneByte(Layout.OF_CLIENT);
            ClientMessages.write(message, this);
            return;
        }
        out.text(Layout.OF_NODE, message.type());
        tokens.record(message);
    }

    private void delivered(TraceEvent.Delivered delivered) {
        Message message = delivered.message();
        boolean known = remembers(delivered.id(), delivered.from(), delivered.to(), message);
        boolean late = delivered.arrivedNanos() != delivered.atNanos();
        Disturbance disturbance = delivered.disturbance();
        head(
                DELIVERED,
                (known ? KNOWN : 0) | (late ? LATE : 0) | (disturbance == null ? 0 : TRUE),
                delivered);
        message(known, delivered.id(), delivered.from(), delivered.to(), message);
        if (late) {
            out.signed(delivered.atNanos() - delivered.arrivedNanos());
        }
        input(delivered.number());
        if (disturbance != null) {
            disturbance(disturbance);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private boolean remembers(long id, NodeId from, NodeId to, Message message) {
        Sent sent = recent.sent[Recent.slot(id)];
        return sent != null
                && sent.id() == id
                && sent.message() == message // the very object
                && sent.from().equals(from)
                && sent.to().equals(to);
    }

    private void message(boolean known, long id, NodeId from, NodeId to, Message message) {
        out.signed(lastSent - id);
        if (!known) {
            party(from);
            party(to);
            content(message);
        }
    }

    // Operations

    private void completed(TraceEvent.Completed completed) {
        head(COMPLETED, 0, completed);
        out.signed(completed.operation());
        party(completed.client());
        command(completed.command(), recent.asked, completed.operation());
        out.text(completed.outcome());
        value(completed.value());
        cause(completed);
    }

    void value(Value value) {
        switch (value) {
            case Value.Int number -> out.signed(INT, number.number());
            case Value.Flag flag -> out.oneByte(flag.truth() ? YES : NO);
            case Value.Grant grant -> {
                out.signed(GRANT, grant.token());
                out.signed(grant.leaseNanos());
            }
            case Value.Items items -> {
                out.oneByte(ITEMS);
                many(items.items(), this::value);
            }
            case Value.Siblings siblings -> {
                out.oneByte(SIBLINGS);
                many(siblings.values(), this::value);
            }
            case Value.Text text -> out.text(TEXT, text.content());
            case Value.Word word -> out.text(WORD, word.word());
            case Value.Listing listing -> {
                out.oneByte(LISTING);
                many(listing.values(), this::value);
            }
            case Value.Actions actions -> {
                out.oneByte(ACTIONS);
                many(actions.actions(), this::action);
            }
            case Value.Nil nothing -> out.text(NIL, nothing.said());
        }
    }

    private void action(Action action) {
        out.text(action.kind().name());
        out.text(action.key());
        value(action.value());
        out.signed(action.version());
        out.text(action.writer());
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    void command(@Nullable Command command, @Nullable Command[] known, long number) {
        int slot = Recent.slot(number);
        if (command == null) {
            out.oneByte(NO_COMMAND);
            return;
        }
        if (known[slot] == command) { // the very object
            out.oneByte(KNOWN_COMMAND);
            return;
        }
        known[slot] = command;
        command(command);
    }

    void command(Command command) {
        switch (command) {
            case Command.Read _ -> out.text(READ, command.key());
            case Command.Write write -> write(write);
            case Command.Add add -> {
                out.text(add.answers() ? ADD : SILENT_ADD, command.key());
                out.signed(add.delta());
            }
            case Command.CompareAndSet cas -> {
                out.text(CAS, command.key());
                value(cas.expected());
                value(cas.value());
            }
            case Command.Acquire _ -> out.text(ACQUIRE, command.key());
            case Command.Release release -> {
                out.text(RELEASE, command.key());
                out.signed(release.token());
            }
            case Command.Delete _ -> out.text(DELETE, command.key());
            case Command.Dequeue _ -> out.text(DEQUEUE, command.key());
            case Command.Transaction transaction -> {
                out.text(TRANSACTION, "");
                many(transaction.statements(), this::statement);
            }
            case Command.Generate _ -> out.text(GENERATE, command.key());
            case LogRequest request -> logRequest(request);
            case ZnodeRequest znode -> {
                out.text(ZNODE, command.key());
                out.text(znode.verb().name());
                out.text(znode.session());
                out.oneByte(znode.watch() ? 1 : 0);
            }
            case Command.PutIfAbsent put -> keyAndValue(PUT_IF_ABSENT, command, put.value());
            case Command.Insert insert -> keyAndValue(INSERT, command, insert.item());
            case Command.Remove remove -> keyAndValue(REMOVE, command, remove.item());
            case Command.Append append -> keyAndValue(APPEND_ITEM, command, append.item());
            case Command.Enqueue enqueue -> keyAndValue(ENQUEUE, command, enqueue.item());
        }
    }

    private void logRequest(LogRequest request) {
        switch (request) {
            case LogRequest.Send send -> keyAndValue(SEND, send, send.message());
            case LogRequest.AtOffsets at -> {
                out.text(at instanceof LogRequest.Poll ? POLL : COMMIT_OFFSETS, "");
                out.signed(at.offsets().size());
                at.offsets().forEach((key, offset) -> {
                    out.text(key);
                    out.signed(offset);
                });
            }
            case LogRequest.ListOffsets list -> {
                out.text(LIST_OFFSETS, "");
                many(list.keys(), out::text);
            }
        }
    }

    private void keyAndValue(int code, Command command, Value value) {
        out.text(code, command.key());
        value(value);
    }

    private void statement(Statement statement) {
        switch (statement) {
            case Statement.Read read -> statement(READ_LINE, read.key(), 0);
            case Statement.ReadAll all -> statement(READ_ALL, all.beginning(), 0);
            case Statement.Write write -> statement(WRITE_LINE, write.key(), write.value());
            case Statement.Change change -> statement(CHANGE, change.key(), change.by());
            case Statement.Add add -> statement(ADD_LINE, add.key(), add.by());
            case Statement.Append append -> statement(APPEND_LINE, append.key(), append.item());
            case Statement.OnlyIf only ->
                statement(only.least() ? AT_LEAST : AT_MOST, "", only.bound());
            case Statement.Wait wait -> statement(WAIT, "", wait.nanos());
        }
    }

    private void statement(int code, String key, long number) {
        out.text(code, key);
        out.signed(number);
    }

    private void write(Command.Write write) {
        if (write.value() instanceof Value.Int number && !write.fenced()) {
            out.text(WRITE, write.key());
            out.signed(number.number());
        } else {
            keyAndValue(ANY_WRITE, write, write.value());
            out.signed(write.token());
        }
    }
}
