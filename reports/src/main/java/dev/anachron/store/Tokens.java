package dev.anachron.store;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;

import java.util.List;

/**
 * Writes how a message, timer or value describes itself as bytes of a stored trace: a code (token)
 * and the arguments for each call of {@link Description}. {@link Recorded} replays these calls. A
 * nested description is preceded by its length.
 */
final class Tokens implements Description {
    static final int WORD = 0;
    static final int NUMBER = 1;
    static final int TEXT = 2;
    static final int PUT_NUMBER = 3;
    static final int PUT_TEXT = 4;
    static final int PUT_VERSION = 5;
    static final int VERSION = 6;
    static final int OPERATION = 7;
    static final int SERIAL = 8;
    static final int ASSIGN = 9;
    static final int ASSIGN_TWO = 10;
    static final int INSTANT = 11;
    static final int SPAN = 12;
    static final int DESCRIBED = 13;
    static final int LIST = 14;
    static final int KEY = 15;
    static final int PARTY = 16;
    static final int ASSIGN_VALUE = 17;
    static final int ENTRY = 18;
    static final int VALUES = 19;

    // Kinds of objects
    static final int A_VALUE = 0;
    static final int A_COMMAND = 1;
    static final int OWN_COPY = 2;
    static final int RECORDED = 3;
    static final int UNDER_LEASE = 4;

    // Flags for the parts that follow a description
    static final int HASH = 1;
    static final int TEXTS = 2;
    static final int SESSIONS = 4;
    static final int ORDER = 8;
    static final int MEMBERS = 16;
    static final int LABEL = 32;
    // Flags for what a description does not say
    static final int ACKNOWLEDGES = 64;
    static final int URGENT = 128;

    /** The parts that all objects of a class have. */
    private static final ClassValue<Integer> PARTS = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            boolean input =
                    Message.class.isAssignableFrom(type) || Timer.class.isAssignableFrom(type);
            return (input ? 0 : HASH)
                    | (overrides(type, "text") || overrides(type, "prose") ? TEXTS : 0)
                    | (Message.class.isAssignableFrom(type) ? LABEL : 0)
                    | (OralMessage.class.isAssignableFrom(type) ? ORDER : 0)
                    | (MemberList.class.isAssignableFrom(type) ? MEMBERS : 0);
        }
    };

    private final Bytes out;
    private final Encoder encoder;

    Tokens(Bytes out, Encoder encoder) {
        this.out = out;
        this.encoder = encoder;
    }

    private static boolean overrides(Class<?> type, String method) {
        try {
            return type.getMethod(method).getDeclaringClass() != Described.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Writes any object. Values and commands keep their classes. */
    void write(Described described) {
        switch (described) {
            case Value value -> {
                out.oneByte(A_VALUE);
                encoder.value(value);
            }
            case Command command -> {
                out.oneByte(A_COMMAND);
                encoder.command(command);
            }
            case Described _ when Fact.Served.OWN_COPY.equals(described) -> out.oneByte(OWN_COPY);
            case Fact.Served.UnderLease leased -> {
                out.oneByte(UNDER_LEASE);
                write(leased.how());
            }
            default -> {
                out.oneByte(RECORDED);
                record(described);
            }
        }
    }

    /** Writes an object that comes back as a {@link Recorded}. */
    void record(Described described) {
        List<String> sessions =
                described instanceof Message message ? message.liveSessions() : List.of();
        // A file's insights are written a second time, from their copies.
        int has = described instanceof Recorded copy ? copy.has : PARTS.get(described.getClass());
        if (described instanceof Message message) {
            has |= (sessions.isEmpty() ? 0 : SESSIONS)
                    | (message.isAcknowledgement() ? ACKNOWLEDGES : 0)
                    | (message.isUrgent() ? URGENT : 0);
        } else if (described instanceof Timer timer && timer.isPunctual()) {
            has |= URGENT;
        }
        out.oneByte(has);
        description(described);
        if ((has & LABEL) != 0) {
            description(((Message) described)::label);
            out.text(((Message) described).gist());
        }
        if ((has & HASH) != 0) {
            out.signed(
                    described instanceof Recorded copy
                            ? copy.originalHash
                            : described.hashCode()
                                    ^ described.getClass().getName().hashCode());
        }
        if ((has & TEXTS) != 0) {
            out.text(described.text());
            out.text(described.prose());
        }
        if ((has & SESSIONS) != 0) {
            encoder.many(sessions, out::text);
        }
        if ((has & ORDER) != 0) {
            OralMessage order = (OralMessage) described;
            out.signed(order.instance());
            encoder.many(order.path(), encoder::party);
            write(order.plan());
        } else if ((has & MEMBERS) != 0) {
            encoder.many(((MemberList) described).members(), encoder::party);
        }
    }

    /** Writes a description after its length. */
    private void description(Described described) {
        // One byte is nearly always enough for the length.
        int start = out.length;
        out.oneByte(0);
        described.describe(this);
        int length = out.length - start - 1;
        if (length < 0x80) {
            out.array[start] = (byte) length;
        } else {
            System.arraycopy(out.array, start + 1, out.array, start, length);
            out.length--;
            out.measure(start);
        }
    }

    @Override
    public Description word(String word) {
        out.text(WORD, word);
        return this;
    }

    @Override
    public Description value(long number) {
        out.signed(NUMBER, number);
        return this;
    }

    @Override
    public Description value(String text) {
        out.text(TEXT, text);
        return this;
    }

    @Override
    public Description value(NodeId party) {
        out.text(PARTY, party.name());
        return this;
    }

    @Override
    public Description key(String key) {
        out.text(KEY, key);
        return this;
    }

    @Override
    public Description put(String name, long number) {
        out.text(PUT_NUMBER, name);
        out.signed(number);
        return this;
    }

    @Override
    public Description put(String name, String text) {
        out.text(PUT_TEXT, name);
        out.text(text);
        return this;
    }

    @Override
    public Description put(String name, Version version) {
        out.text(PUT_VERSION, name);
        out.signed(version.epoch());
        out.signed(version.position());
        return this;
    }

    @Override
    public Description value(Version version) {
        out.signed(VERSION, version.epoch(), version.position());
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        out.text(OPERATION, client.name());
        out.signed(serial);
        return this;
    }

    @Override
    public Description serial(long number) {
        out.signed(SERIAL, number);
        return this;
    }

    @Override
    public Description assign(String key, long number) {
        out.text(ASSIGN, key);
        out.signed(number);
        return this;
    }

    @Override
    public Description assign(String key, long number, long other) {
        out.text(ASSIGN_TWO, key);
        out.signed(number);
        out.signed(other);
        return this;
    }

    @Override
    public Description assign(String key, Value value) {
        out.text(ASSIGN_VALUE, key);
        encoder.value(value);
        return this;
    }

    @Override
    public Description instant(long atNanos) {
        out.signed(INSTANT, atNanos);
        return this;
    }

    @Override
    public Description span(long nanos) {
        out.signed(SPAN, nanos);
        return this;
    }

    @Override
    public Description value(Described other) {
        out.oneByte(DESCRIBED);
        write(other);
        return this;
    }

    @Override
    public Description values(List<Value> items) {
        out.oneByte(VALUES);
        encoder.many(items, encoder::value);
        return this;
    }

    @Override
    public Description entry(Version version, Described content) {
        out.signed(ENTRY, version.epoch(), version.position());
        write(content);
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        out.oneByte(LIST);
        encoder.many(items, this::write);
        return this;
    }
}
