package dev.anachron.store;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Events of all kinds with whatever content; some say again what was said before. */
final class RandomEvents {
    private static final long[] NUMBERS = {
        0, 1, -1, 63, 64, -64, -65, 127, 128, 16_383, 16_384, Long.MAX_VALUE, Long.MIN_VALUE
    };
    private static final String LONG_WORD = "ab€".repeat(Words.LENGTH_AT_MOST);

    private static final List<Change> CHANGES = List.of(Change.values());

    private final Random random;
    private final List<TraceEvent.Sent> sent = new ArrayList<>();
    private final List<Described> contents = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private long nowNanos;
    private long id;

    RandomEvents(long seed) {
        random = new Random(seed);
    }

    /** Something that says anything. */
    private record Saying(String type, List<Saying> parts, int token, long number, String word)
            implements Message, Timer, Durable {
        @Override
        public List<String> liveSessions() {
            return token == 2 ? List.of(word, type) : List.of();
        }

        @Override
        public void describe(Description to) {
            Version version = new Version(number, ~number);
            switch (token) {
                case 0 -> to.word(word);
                case 1 -> to.value(number);
                case 2 -> to.value(word);
                case 3 -> to.put(word, number);
                case 4 -> to.put(word, word);
                case 5 -> to.put(word, version);
                case 6 -> to.value(version);
                case 7 -> to.operation(new NodeId(word), number);
                case 8 -> to.serial(number);
                case 9 -> to.assign(word, number);
                case 10 -> to.assign(word, number, ~number);
                case 11 -> to.instant(number & Long.MAX_VALUE);
                case 12 -> to.span(number & Long.MAX_VALUE);
                case 13 -> to.list(parts);
                case 14 -> parts.forEach(to::value);
                default -> parts.forEach(part -> part.describe(to));
            }
        }
    }

    List<TraceEvent> many(int count) {
        List<TraceEvent> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nowNanos += random.nextInt(3) == 0 ? random.nextInt(1 << 30) : 0;
            events.add(event(random.nextInt(23)));
        }
        return events;
    }

    private TraceEvent event(int kind) {
        return switch (kind) {
            case 0 -> sent();
            case 1, 2 -> arrived(kind == 1);
            case 3 ->
                new TraceEvent.TimerFired(
                        nowNanos,
                        nowNanos - late(),
                        party(),
                        saying(3),
                        random.nextInt(),
                        random.nextInt());
            case 4 ->
                new TraceEvent.Saved(
                        nowNanos, party(), saying(3), random.nextInt(), random.nextInt());
            case 5 ->
                new TraceEvent.Invoked(nowNanos, operation(), party(), command(), random.nextInt());
            case 6 ->
                new TraceEvent.Completed(
                        nowNanos,
                        operation(),
                        party(),
                        command(),
                        word(),
                        value(),
                        random.nextInt());
            case 7 ->
                random.nextBoolean()
                        ? new TraceEvent.ClockChanged(nowNanos, party(), clock(), clock(), late())
                        : new TraceEvent.ProcessChanged(
                                nowNanos,
                                party(),
                                CHANGES.get(random.nextInt(CHANGES.size())),
                                random.nextBoolean() ? null : List.of(stored(), stored()),
                                operation());
            case 8 ->
                new TraceEvent.FaultChanged(
                        nowNanos,
                        operation(),
                        random.nextBoolean(),
                        word(),
                        new FaultDescription(
                                List.of(FaultType.values())
                                        .get(random.nextInt(FaultType.values().length)),
                                List.of(party(), party()),
                                word(),
                                random.nextBoolean(),
                                word()));
            default -> new TraceEvent.Noted(nowNanos, party(), fact(kind), random.nextInt());
        };
    }

    private Fact.Stored stored() {
        Version version = new Version(number(), random.nextInt(3 * Layout.WINDOW));
        return new Fact.Stored(
                version, List.of(Fact.Stored.Holding.values()).get(random.nextInt(5)));
    }

    private ClockLine clock() {
        return new ClockLine(nowNanos, random.nextLong(), random.nextInt());
    }

    private TraceEvent.Sent sent() {
        id += random.nextInt(20) == 0 ? random.nextInt(2 * Layout.WINDOW) : 1;
        Message message = sent.isEmpty() || random.nextInt(4) > 0
                ? saying(3)
                : sent.get(sent.size() - 1).message();
        TraceEvent.Sent one =
                new TraceEvent.Sent(nowNanos, id, party(), party(), message, random.nextInt());
        sent.add(one);
        return one;
    }

    private TraceEvent arrived(boolean delivered) {
        TraceEvent.Sent one = known(sent, this::sent);
        Message message = random.nextInt(8) == 0 ? saying(2) : one.message();
        return delivered
                ? new TraceEvent.Delivered(
                        nowNanos,
                        nowNanos - late(),
                        one.id(),
                        one.from(),
                        one.to(),
                        message,
                        random.nextInt(),
                        random.nextBoolean() ? null : disturbance())
                : new TraceEvent.Dropped(
                        nowNanos, one.id(), one.from(), one.to(), message, word(), disturbance());
    }

    private Disturbance disturbance() {
        List<Disturbance.Effect> effects = List.of(Disturbance.Effect.values());
        return new Disturbance(effects.get(random.nextInt(effects.size())), operation());
    }

    private Fact fact(int kind) {
        Version entry = new Version(number(), random.nextInt(3 * Layout.WINDOW));
        Described content = known(contents, () -> saying(3));
        return switch (kind) {
            case 9 ->
                switch (random.nextInt(3)) {
                    case 0 ->
                        new Fact.Role(
                                word(),
                                word(),
                                number(),
                                random.nextBoolean(),
                                List.of(RoleKind.values())
                                        .get(random.nextInt(RoleKind.values().length)));
                    case 1 -> new Fact.Voted(party(), word(), number());
                    default ->
                        new Fact.Ring(List.of(Fact.Ring.Step.values()).get(random.nextInt(3)));
                };
            case 10 -> new Fact.Append(entry, content);
            case 11 -> new Fact.Truncate(number());
            case 12 -> new Fact.Commit(number());
            case 13 ->
                new Fact.Apply(
                        entry,
                        content,
                        random.nextBoolean() ? command() : null,
                        random.nextBoolean());
            case 14 ->
                switch (random.nextInt(4)) {
                    case 0 -> new Fact.Snapshot(entry, random.nextBoolean());
                    case 1 -> new Fact.SessionEnds(word(), number(), number());
                    case 2 ->
                        new Fact.Informed(
                                word(),
                                random.nextBoolean(),
                                random.nextBoolean() ? value() : null,
                                entry);
                    default -> new Fact.Recover(number());
                };
            case 15 ->
                new Fact.Served(
                        party(),
                        number(),
                        random.nextBoolean() ? saying(3) : new Fact.Served.UnderLease(saying(3)),
                        random.nextBoolean()
                                ? List.of()
                                : List.of(
                                        new Fact.Served.Heard(party(), entry),
                                        new Fact.Served.Heard(party(), Version.NONE)));
            case 16 ->
                random.nextBoolean()
                        ? new Fact.Written(entry, party(), command(), value())
                        : new Fact.Written(
                                entry,
                                party(),
                                command(),
                                value(),
                                random.nextBoolean() ? List.of() : List.of(entry),
                                random.nextBoolean() ? null : VersionVector.NONE.with(entry));
            case 17 -> new Fact.Acknowledged(entry);
            case 18 ->
                new Fact.Stored(
                        entry, List.of(Fact.Stored.Holding.values()).get(random.nextInt(5)));
            case 19 ->
                new Fact.Event(
                        List.of(Fact.Event.Kind.values()).get(random.nextInt(3)),
                        new LogicalTime(
                                random.nextBoolean()
                                        ? List.of(number())
                                        : List.of(number(), number(), number())));
            case 20 -> new Fact.Accepted(entry, content);
            case 21 -> new Fact.Chosen(entry, content, random.nextBoolean() ? command() : null);
            default ->
                new Fact.Lease(
                        word(),
                        party(),
                        number(),
                        List.of(Fact.Lease.Change.values()).get(random.nextInt(4)));
        };
    }

    private <T> T known(List<T> all, Supplier<T> fresh) {
        if (all.isEmpty() || random.nextInt(3) == 0) {
            T one = fresh.get();
            all.add(one);
            return one;
        }
        return all.get(random.nextInt(all.size()));
    }

    private Saying saying(int depth) {
        List<Saying> parts = new ArrayList<>();
        int few = random.nextInt(200) == 0 ? 400 : 3;
        for (int i = depth == 0 ? few : random.nextInt(few); i < few; i++) {
            parts.add(saying(depth - 1));
        }
        return new Saying(word(), parts, random.nextInt(16), number(), word());
    }

    private Command command() {
        return known(commands, () -> switch (random.nextInt(17)) {
            case 0 -> new Command.Read(word());
            case 1 -> new Command.Write(word(), number());
            case 2 -> new Command.Add(word(), number(), random.nextBoolean());
            case 3 -> new Command.CompareAndSet(word(), Value.of(number()), Value.of(number()));
            case 4 -> new Command.Write(word(), number(), number());
            case 5 -> new Command.Acquire(word());
            case 6 -> new Command.Delete(word());
            case 7 -> new Command.Insert(word(), Value.of(number()));
            case 9 -> new Command.PutIfAbsent(word(), number());
            case 8 -> new Command.Remove(word(), Value.of(number()));
            case 10 -> new Command.Append(word(), value());
            case 11 -> new Command.Enqueue(word(), value());
            case 12 -> new Command.Dequeue(word());
            case 13 -> new Command.Write(word(), value());
            case 14 -> new Command.Write(word(), value(), 1 + random.nextInt(9));
            case 15 ->
                new ZnodeRequest(
                        List.of(ZnodeRequest.Verb.values()).get(random.nextInt(8)),
                        word(),
                        word(),
                        random.nextBoolean());
            default -> new Command.Release(word(), number());
        });
    }

    private Value value() {
        return switch (random.nextInt(9)) {
            case 0 -> Value.NIL;
            case 1 -> Value.of(number());
            case 2 -> new Value.Grant(number(), number());
            case 3 -> new Value.Items(List.of()).with(number()).with(number());
            case 4 -> new Value.Siblings(List.of(value(), value()));
            case 5 -> new Value.Text(word());
            case 6 -> new Value.Listing(List.of(value(), value()));
            case 7 -> new Value.Word(word());
            default -> Value.of(random.nextBoolean());
        };
    }

    private NodeId party() {
        return new NodeId(word());
    }

    private int operation() {
        return random.nextInt(random.nextBoolean() ? 10 : Integer.MAX_VALUE);
    }

    private long late() {
        return random.nextBoolean() ? 0 : random.nextInt();
    }

    private long number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    /** More words than there are numbers for, and some that are too long or empty. */
    private String word() {
        return switch (random.nextInt(20)) {
            case 0 -> LONG_WORD + random.nextInt(3);
            case 1 -> "";
            case 2 -> "w" + random.nextInt(3 * Words.AT_MOST);
            default -> "n" + random.nextInt(9);
        };
    }
}
