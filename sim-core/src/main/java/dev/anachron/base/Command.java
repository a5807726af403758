package dev.anachron.base;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a replicated object, in Jepsen's vocabulary. The set is closed: the nodes' store
 * and the checkers' models each handle all commands in one place.
 */
public sealed interface Command extends Described
        permits Command.Read,
                Command.Write,
                Command.Add,
                Command.CompareAndSet,
                Command.Delete,
                Command.OnItem,
                Command.Dequeue,
                Command.PutIfAbsent,
                Command.Acquire,
                Command.Release,
                Command.Transaction,
                Command.Generate,
                LogRequest,
                ZnodeRequest {
    /** The object that it uses. */
    String key();

    /** Jepsen's {@code :f}. */
    String function();

    /** The argument as text; empty if there is none. */
    default String argument() {
        return "";
    }

    /**
     * This command with another argument, as in a corrupted message; null if it has no argument
     * to change.
     */
    default @Nullable Command forged(RandomStream random) {
        return null;
    }

    /**
     * The value after the command, if it was {@code before}. Protocols replicate this state
     * machine, and checkers compare histories with it. Locks have their own state machine.
     */
    default Value appliedTo(Value before) {
        return before;
    }

    /** Whether the command never changes the object. */
    default boolean readsOnly() {
        return false;
    }

    /**
     * Whether the command's answer depends on the object. Other commands only confirm that they are
     * done.
     */
    default boolean answers() {
        return true;
    }

    /**
     * Whether it takes effect only if the object has an expected value, and answers whether it did.
     * This requires one order of all commands.
     */
    default boolean conditional() {
        return false;
    }

    /** Whether the command takes effect on an object with this value. */
    default boolean matches(Value held) {
        return true;
    }

    /**
     * The answer.
     *
     * @param before the value before the command
     * @param after the value after it
     */
    default Value answer(Value before, Value after) {
        return conditional() ? Value.of(matches(before)) : after;
    }

    /** Whether the command is about a lock, not about a value. */
    default boolean locks() {
        return false;
    }

    /** Returns the current value. */
    record Read(String key) implements Command {
        @Override
        public void describe(Description to) {
            to.word("read").key(key);
        }

        @Override
        public String function() {
            return "read";
        }

        @Override
        public boolean readsOnly() {
            return true;
        }

        /** Written out, since Java starts a record's own methods slowly. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Read read && key.equals(read.key);
        }

        @Override
        public int hashCode() {
            return key.hashCode();
        }
    }

    /**
     * Replaces the value.
     *
     * @param token the fencing token of the lock under which the client writes; {@link #NO_TOKEN}
     *     without a lock
     */
    record Write(String key, Value value, long token) implements Command {
        /** Less than every real token. */
        public static final long NO_TOKEN = 0;

        /** A placeholder for the token that the client has when it sends the write. */
        public static final long OWN_TOKEN = -1;

        /** Writes a number under a lock. */
        public Write(String key, long value, long token) {
            this(key, Value.of(value), token);
        }

        /** Writes a number without a lock. */
        public Write(String key, long value) {
            this(key, Value.of(value), NO_TOKEN);
        }

        /** Writes without a lock. */
        public Write(String key, Value value) {
            this(key, value, NO_TOKEN);
        }

        /** Whether the client writes as the holder of a lock. */
        public boolean fenced() {
            return token != NO_TOKEN;
        }

        @Override
        public Value appliedTo(Value before) {
            return value;
        }

        @Override
        public Command forged(RandomStream random) {
            return new Write(key, value.forged(random), token);
        }

        @Override
        public void describe(Description to) {
            to.word("write").assign(key, value);
            if (token == OWN_TOKEN) {
                to.word("under the lock");
            } else if (fenced()) {
                to.put("token", token);
            }
        }

        @Override
        public String function() {
            return "write";
        }

        @Override
        public String argument() {
            return value.text();
        }

        @Override
        public boolean answers() {
            return false;
        }

        /** Written out, since Java starts a record's own methods slowly. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Write write
                    && key.equals(write.key)
                    && value.equals(write.value)
                    && token == write.token;
        }

        @Override
        public int hashCode() {
            return 31 * (31 * key.hashCode() + value.hashCode()) + Long.hashCode(token);
        }
    }

    /**
     * Adds to a counter; a missing counter is 0.
     *
     * @param answers whether it returns the sum, as it does in most stores
     */
    record Add(String key, long delta, boolean answers) implements Command {
        /** Returns the sum. */
        public Add(String key, long delta) {
            this(key, delta, true);
        }

        @Override
        public Value appliedTo(Value before) {
            return Value.of((before instanceof Value.Int known ? known.number() : 0) + delta);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Add(key, Value.otherThan(delta, random), answers);
        }

        @Override
        public void describe(Description to) {
            to.word("add").assign(key, delta);
        }

        @Override
        public String function() {
            return "add";
        }

        @Override
        public String argument() {
            return Long.toString(delta);
        }
    }

    /** Replaces the value if it is {@code expected}, and answers whether it did. */
    record CompareAndSet(String key, Value expected, Value value) implements Command {
        @Override
        public boolean conditional() {
            return true;
        }

        @Override
        public boolean matches(Value held) {
            return held.equals(expected);
        }

        @Override
        public Value appliedTo(Value before) {
            return matches(before) ? value : before;
        }

        @Override
        public Command forged(RandomStream random) {
            return new CompareAndSet(key, expected, value.forged(random));
        }

        @Override
        public void describe(Description to) {
            to.word("cas");
            if (expected instanceof Value.Int from && value instanceof Value.Int into) {
                to.assign(key, from.number(), into.number());
            } else {
                to.put(key, argument());
            }
        }

        @Override
        public String function() {
            return "cas";
        }

        @Override
        public String argument() {
            return "[" + expected.text() + " " + value.text() + "]";
        }
    }

    /** Removes the object. Reads then return nothing. */
    record Delete(String key) implements Command {
        @Override
        public Value appliedTo(Value before) {
            return Value.NIL;
        }

        @Override
        public void describe(Description to) {
            to.word("delete").key(key);
        }

        @Override
        public String function() {
            return "delete";
        }

        @Override
        public boolean answers() {
            return false;
        }
    }

    /** Adds or removes one item of a collection, and only confirms that it is done. */
    sealed interface OnItem extends Command {
        Value item();

        @Override
        default void describe(Description to) {
            to.word(function()).assign(key(), item());
        }

        @Override
        default String argument() {
            return item().text();
        }

        @Override
        default boolean answers() {
            return false;
        }
    }

    /**
     * Appends an item to a list, as in Elle's {@code list-append}, or a text to a text. A missing
     * object is an empty one.
     */
    record Append(String key, Value item) implements OnItem {
        @Override
        public Value appliedTo(Value before) {
            if (item instanceof Value.Text text && !(before instanceof Value.Listing)) {
                return Value.Text.of(before).with(text);
            }
            return Value.Listing.of(before).with(item);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Append(key, item.forged(random));
        }

        @Override
        public String function() {
            return "append";
        }
    }

    /** Puts an item at the end of a queue. A missing queue is an empty one. */
    record Enqueue(String key, Value item) implements OnItem {
        @Override
        public Value appliedTo(Value before) {
            return Value.Listing.of(before).with(item);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Enqueue(key, item.forged(random));
        }

        @Override
        public String function() {
            return "enqueue";
        }
    }

    /**
     * Removes an item of a queue and returns it; returns nothing if the queue is empty. The state
     * machine takes the first item, which every kind of queue allows.
     */
    record Dequeue(String key, Takes takes) implements Command {
        /** Which item a queue may give. */
        public enum Takes {
            FIRST,
            ANY,
            /**
             * Any, as a part of a drain: one dequeue for each item, and a last one that finds
             * nothing.
             */
            ALL
        }

        public Dequeue(String key) {
            this(key, Takes.FIRST);
        }

        @Override
        public Value appliedTo(Value before) {
            return Value.Listing.of(before).withoutFirst();
        }

        @Override
        public Value answer(Value before, Value after) {
            return Value.Listing.of(before).first();
        }

        @Override
        public void describe(Description to) {
            to.word("dequeue").key(key);
        }

        @Override
        public String function() {
            return "dequeue";
        }
    }

    /** Adds an item to a set. A missing set is an empty one. */
    record Insert(String key, Value item) implements OnItem {
        @Override
        public Value appliedTo(Value before) {
            return Value.Items.of(before).with(item);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Insert(key, item.forged(random));
        }

        @Override
        public String function() {
            return "insert";
        }
    }

    /** Removes an item from a set, if it is there. */
    record Remove(String key, Value item) implements OnItem {
        @Override
        public Value appliedTo(Value before) {
            return Value.Items.of(before).without(item);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Remove(key, item.forged(random));
        }

        @Override
        public String function() {
            return "remove";
        }
    }

    /**
     * Sets the value if there is none, and answers whether it did, like
     * {@code INSERT … IF NOT EXISTS}: only one client can take a name.
     */
    record PutIfAbsent(String key, Value value) implements Command {
        public PutIfAbsent(String key, long value) {
            this(key, Value.of(value));
        }

        @Override
        public boolean conditional() {
            return true;
        }

        @Override
        public boolean matches(Value held) {
            return held.equals(Value.NIL);
        }

        @Override
        public Value appliedTo(Value before) {
            return matches(before) ? value : before;
        }

        @Override
        public Command forged(RandomStream random) {
            return new PutIfAbsent(key, value.forged(random));
        }

        @Override
        public void describe(Description to) {
            to.word("put-if-absent").assign(key, value);
        }

        @Override
        public String function() {
            return "put-if-absent";
        }

        @Override
        public String argument() {
            return value.text();
        }
    }

    /** Requests a lock until it is free, and returns a {@link Value.Grant}. */
    record Acquire(String key) implements Command {
        /** The lock for which the candidates of a leader election compete. */
        public static final String ELECTION = "election";

        @Override
        public void describe(Description to) {
            to.word("acquire").key(key);
        }

        @Override
        public String function() {
            return "acquire";
        }

        @Override
        public boolean locks() {
            return true;
        }
    }

    /** Releases a lock if the holder of this token still has it. */
    record Release(String key, long token) implements Command {
        @Override
        public void describe(Description to) {
            to.word("release").key(key);
            if (token != Write.OWN_TOKEN) {
                to.put("token", token);
            }
        }

        @Override
        public String function() {
            return "release";
        }

        @Override
        public String argument() {
            return Long.toString(token);
        }

        @Override
        public Command forged(RandomStream random) {
            return new Release(key, Value.otherThan(token, random));
        }

        @Override
        public boolean answers() {
            return false;
        }

        @Override
        public boolean locks() {
            return true;
        }
    }

    /** Returns an id that no other operation gets, of any type. */
    record Generate(String key) implements Command {
        @Override
        public void describe(Description to) {
            to.word("generate").key(key);
        }

        @Override
        public String function() {
            return "generate";
        }
    }

    /**
     * Statements that take effect together or not at all; returns {@link Value.Actions}.
     *
     * @param statements the statements in order
     */
    record Transaction(List<Statement> statements) implements Command {
        public Transaction {
            statements = List.copyOf(statements);
        }

        /** All objects that it names: {@code a b r*}. */
        @Override
        public String key() {
            Set<String> targets = new LinkedHashSet<>();
            for (Statement statement : statements) {
                targets.add(statement.target());
            }
            targets.remove("");
            return String.join(" ", targets);
        }

        @Override
        public String function() {
            return "transaction";
        }

        @Override
        public String argument() {
            return statements.stream()
                    .map(Statement::text)
                    .collect(Collectors.joining(", ", "[", "]"));
        }

        @Override
        public void describe(Description to) {
            to.word("transaction").list(statements);
        }
    }
}
