package dev.anachron.store;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.trace.TraceEvent.Sent;

import org.jspecify.annotations.Nullable;

/**
 * The format of a stored trace. An event is <ol>
 * <li>a byte: its kind in the lower four bits (every kind of fact is one), flags in the upper four;
 * <li>unless {@link #SAME_INSTANT} is set, the nanoseconds since the last event;
 * <li>the fields of the kind, in the order in which {@link Encoder} writes them. </ol>
 *
 * <p>{@link Bytes} defines the format of numbers and texts, {@link Tokens} that of descriptions.
 * Recent objects are not written again: writer and reader both remember the last {@link #WINDOW}
 * messages, contents of entries and commands, and {@link #KNOWN} refers to the remembered one. The
 * table of words is not in the file, since only the process that wrote the file reads it.
 *
 * <p>Events are in blocks that end with a whole event. Each block follows its length in four bytes.
 */
final class Layout {
    static final int SENT = 0;
    static final int DELIVERED = 1;
    static final int DROPPED = 2;
    static final int TIMER = 3;
    static final int SAVED = 4;
    static final int INVOKED = 5;
    static final int COMPLETED = 6;
    /** A change of a process; with {@link #TRUE}, of its clocks. */
    static final int PROCESS = 7;

    static final int FAULT = 8;
    // Facts
    /**
     * A role, which leads with {@link #LATE}; with {@link #TRUE}, a vote; with {@link #KNOWN}, a
     * step in a change of the ring.
     */
    static final int ROLE = 9;
    /**
     * An entry of a log; with {@link #TRUE}, a proposal that an acceptor accepted; with
     * {@link #LATE}, a chosen one.
     */
    static final int APPEND = 10;

    /**
     * A truncation of a log; with {@link #KNOWN}, a step of a transaction, which has committed with
     * {@link #LATE} and aborted with {@link #TRUE}.
     */
    static final int TRUNCATE = 11;

    static final int COMMIT = 12;
    static final int APPLY = 13;
    /**
     * A restart; with {@link #KNOWN}, a snapshot, which was installed with {@link #TRUE}; with
     * {@link #TRUE} alone, the news that a client got of a tree; with {@link #LATE}, the end of a
     * session.
     */
    static final int RECOVER = 14;

    /**
     * An answer to a client; with {@link #TRUE}, a change of a lease; with {@link #KNOWN}, an event
     * with a logical time.
     */
    static final int SERVED = 15;

    static final int KIND = 0xf;
    static final int SAME_INSTANT = 0x10;
    /** The message, the content or the command is the remembered one. */
    static final int KNOWN = 0x20;
    /** The message waited, or the timer was late. The earlier time follows. */
    static final int LATE = 0x40;
    /**
     * A message was disturbed, an entry took effect, a fault began, or clocks changed instead of
     * processes.
     */
    static final int TRUE = 0x80;

    static final int WINDOW = 1 << 12;

    // Messages

    static final int OF_NODE = 0;
    static final int OF_CLIENT = 1;

    // Commands
    static final int NO_COMMAND = 0;
    static final int KNOWN_COMMAND = 1;
    static final int READ = 2;
    static final int WRITE = 3;
    static final int ADD = 4;
    static final int CAS = 5;
    static final int ANY_WRITE = 6;
    static final int ACQUIRE = 7;
    static final int RELEASE = 8;
    static final int DELETE = 9;
    static final int INSERT = 10;
    static final int REMOVE = 11;
    static final int PUT_IF_ABSENT = 12;
    static final int APPEND_ITEM = 13;
    static final int ENQUEUE = 14;
    static final int DEQUEUE = 15;
    static final int SILENT_ADD = 18;
    static final int TRANSACTION = 19;
    static final int ZNODE = 20;
    static final int GENERATE = 21;
    static final int SEND = 22;
    static final int POLL = 23;
    static final int COMMIT_OFFSETS = 24;
    static final int LIST_OFFSETS = 25;

    // Statements of a transaction, each followed by a text and a number
    static final int READ_LINE = 0;
    static final int READ_ALL = 1;
    static final int WRITE_LINE = 2;
    static final int CHANGE = 3;
    static final int ADD_LINE = 4;
    static final int APPEND_LINE = 5;
    static final int AT_LEAST = 6;
    static final int AT_MOST = 7;
    static final int WAIT = 8;

    // Values
    static final int NIL = 0;
    static final int INT = 1;
    static final int NO = 2;
    static final int YES = 3;
    static final int GRANT = 4;
    static final int ITEMS = 5;
    static final int SIBLINGS = 6;
    static final int TEXT = 7;
    static final int LISTING = 8;
    static final int WORD = 9;
    static final int ACTIONS = 10;

    private Layout() {}

    /** Recent objects, each at the index given by its number, until another one replaces it. */
    static final class Recent {
        /** By the number of a message. */
        final @Nullable Sent[] sent = new Sent[WINDOW];
        /** By the position of an entry. */
        final @Nullable Described[] contents = new Described[WINDOW];
        /** By the position of an entry. */
        final @Nullable Command[] commands = new Command[WINDOW];
        /** By the number of a request. */
        final @Nullable Command[] requested = new Command[WINDOW];
        /** By the number of an operation. */
        final @Nullable Command[] asked = new Command[WINDOW];

        static int slot(long number) {
            return (int) number & (WINDOW - 1);
        }
    }
}
