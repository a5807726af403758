package dev.anachron.store;

import static dev.anachron.store.Layout.*;
import static dev.anachron.store.Layout.COMMIT_OFFSETS;
import static dev.anachron.store.Layout.GENERATE;
import static dev.anachron.store.Layout.LIST_OFFSETS;
import static dev.anachron.store.Layout.POLL;
import static dev.anachron.store.Layout.SEND;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.base.ZnodeRequest;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the commands and values that an {@link Encoder} wrote in full. */
record CommandDecoder(Cursor in) {

    Value value() {
        return switch (in.oneByte()) {
            case INT -> Value.of(in.signed());
            case NO -> Value.of(false);
            case YES -> Value.of(true);
            case GRANT -> new Value.Grant(in.signed(), in.signed());
            case ITEMS -> new Value.Items(in.many(this::value));
            case SIBLINGS -> new Value.Siblings(in.many(this::value));
            case TEXT -> new Value.Text(in.text());
            case WORD -> new Value.Word(in.text());
            case LISTING -> new Value.Listing(in.many(this::value));
            case ACTIONS -> new Value.Actions(in.many(this::action));
            default -> Value.nothing(in.text());
        };
    }

    private Action action() {
        return new Action(
                Action.Kind.valueOf(in.text()), in.text(), value(), in.signed(), in.text());
    }

    Command command(int code) {
        String key = in.text();
        return switch (code) {
            case READ -> new Command.Read(key);
            case WRITE -> new Command.Write(key, in.signed());
            case ACQUIRE -> new Command.Acquire(key);
            case RELEASE -> new Command.Release(key, in.signed());
            case DELETE -> new Command.Delete(key);
            case INSERT -> new Command.Insert(key, value());
            case PUT_IF_ABSENT -> new Command.PutIfAbsent(key, value());
            case REMOVE -> new Command.Remove(key, value());
            case ADD -> new Command.Add(key, in.signed());
            case SILENT_ADD -> new Command.Add(key, in.signed(), false);
            case APPEND_ITEM -> new Command.Append(key, value());
            case ENQUEUE -> new Command.Enqueue(key, value());
            case DEQUEUE -> new Command.Dequeue(key);
            case GENERATE -> new Command.Generate(key);
            case SEND -> new LogRequest.Send(key, value());
            case POLL -> new LogRequest.Poll(offsets());
            case COMMIT_OFFSETS -> new LogRequest.CommitOffsets(offsets());
            case LIST_OFFSETS -> new LogRequest.ListOffsets(in.many(in::text));
            case TRANSACTION -> new Command.Transaction(in.many(this::statement));
            case ZNODE ->
                new ZnodeRequest(
                        ZnodeRequest.Verb.valueOf(in.text()), key, in.text(), in.oneByte() != 0);
            case ANY_WRITE -> new Command.Write(key, value(), in.signed());
            default -> new Command.CompareAndSet(key, value(), value());
        };
    }

    private SortedMap<String, Long> offsets() {
        SortedMap<String, Long> offsets = new TreeMap<>();
        for (long left = in.signed(); left > 0; left--) {
            offsets.put(in.text(), in.signed());
        }
        return offsets;
    }

    private Statement statement() {
        int code = in.oneByte();
        String key = in.text();
        long number = in.signed();
        return switch (code) {
            case READ_LINE -> new Statement.Read(key);
            case READ_ALL -> new Statement.ReadAll(key);
            case WRITE_LINE -> new Statement.Write(key, number);
            case CHANGE -> new Statement.Change(key, number);
            case ADD_LINE -> new Statement.Add(key, number);
            case APPEND_LINE -> new Statement.Append(key, number);
            case AT_LEAST -> new Statement.OnlyIf(true, number);
            case AT_MOST -> new Statement.OnlyIf(false, number);
            default -> new Statement.Wait(number);
        };
    }
}
