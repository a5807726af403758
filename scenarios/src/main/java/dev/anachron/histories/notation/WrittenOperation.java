package dev.anachron.histories.notation;

import dev.anachron.histories.Function;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Event;
import dev.anachron.text.MalformedException;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An operation as a teacher wrote it.
 *
 * @param text the call with its result, which begins at this line and column
 * @param from when the operation began, in nanoseconds
 * @param type how the operation ended: {@code :ok}, {@code :fail} or {@code :info}
 * @param version the store's number of a change; empty for none
 */
record WrittenOperation(
        String client,
        String text,
        int line,
        int column,
        long from,
        long to,
        String type,
        String version) {
    /**
     * What was asked and answered.
     *
     * @param key has the place of the whole operation
     */
    record Call(Function function, Edn key, Edn argument, Edn result) {
        /** A dequeue of {@code empty} found no item, unless that word is enqueued in its queue. */
        Call among(List<Call> all) {
            boolean nothing = function == Function.DEQUEUE
                    && isEmpty(result)
                    && all.stream()
                            .noneMatch(other -> other.function == Function.ENQUEUE
                                    && other.key.text().equals(key.text())
                                    && isEmpty(other.argument));
            return nothing ? new Call(function, key, argument, result.nilHere()) : this;
        }

        private static boolean isEmpty(Edn value) {
            return value instanceof Edn.Str word && word.string().equalsIgnoreCase("empty");
        }
    }

    /** The operation's beginning or end, as Jepsen would have recorded it. */
    Event event(Call call, int process, boolean end) throws MalformedException {
        Map<String, Edn> fields = new LinkedHashMap<>();
        fields.put(":process", new Edn.Num(process, line, column));
        fields.put(":client", new Edn.Str(client, line, column));
        fields.put(":type", new Edn.Word(end ? type : ":invoke", line, column));
        fields.put(":f", new Edn.Word(":" + call.function.text(), line, column));
        fields.put(":key", call.key);
        fields.put(":value", end ? call.result : call.argument);
        fields.put(":time", new Edn.Num(end ? to : from, line, column));
        if (end && !version.isEmpty()) {
            fields.put(":version", new Edn.Str(version, line, column));
        }
        List<Edn> entries = new ArrayList<>();
        fields.forEach(
                (key, value) -> entries.addAll(List.of(new Edn.Word(key, line, column), value)));
        return Event.of(new Edn.Fields(entries, line, column));
    }
}
