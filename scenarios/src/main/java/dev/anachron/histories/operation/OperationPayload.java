package dev.anachron.histories.operation;

import dev.anachron.histories.Function;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.event.Recorded;
import dev.anachron.histories.event.TransactionSyntax;
import dev.anachron.history.Outcome;
import dev.anachron.text.MalformedException;
import java.text.Normalizer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The object, argument and result of a recorded operation, taken out of their wrapping, such as
 * {@code [key value]}. Reading them also checks that the operation's end names the same object and
 * argument as its beginning.
 *
 * @param key the object; a history of one object may have nil
 * @param result null if it did not succeed
 */
record OperationPayload(
        Function function,
        String key,
        Edn argument,
        @Nullable Edn result) {
    /** The name of the object in a history that names none. */
    static final String DEFAULT_KEY = "x";

    /** Removes the wrapping. */
    static OperationPayload of(Recorded operation, ObjectNaming naming) throws MalformedException {
        if (operation.function == Function.TRANSACTION) {
            return ofTransaction(operation, naming);
        }
        Edn result = operation.outcome == Outcome.OK ? operation.result : null;
        if (operation.key != null) {
            requireSame(operation, operation.key, operation.answeredKey);
            return checkedPayload(
                    operation,
                    naming.nameOf(operation.key),
                    operation.function,
                    operation.argument,
                    result);
        }
        if (naming.keyed()) {
            throw operation.place.wrong(
                    "this has no :key, which other operations have; expected one");
        }
        if (operation.function == Function.CAS
                && operation.argument instanceof Edn.Vec flat
                && flat.size() == 3) {
            List<String> parts = flat.items().stream().map(Edn::shortened).toList();
            throw Edn.expected(
                    flat,
                    "[key [expected new]], here [" + parts.get(0) + " [" + parts.get(1) + " "
                            + parts.get(2) + "]]" + (naming.tupled() ? "" : ", or [expected new]"));
        }
        if (!naming.tupled()) {
            return checkedPayload(
                    operation, DEFAULT_KEY, operation.function, operation.argument, result);
        }
        if (!(operation.argument instanceof Edn.Vec tuple) || tuple.size() != 2) {
            throw Edn.expected(operation.argument, "[key value], as the first operation has it");
        }
        Edn key = tuple.get(0);
        Edn value = naming.unversioned(tuple.get(1));
        if (result instanceof Edn.Vec pair && pair.size() == 2) {
            requireSame(operation, key, pair.get(0));
            Edn answer = naming.unversioned(pair.get(1));
            return checkedPayload(operation, naming.nameOf(key), operation.function, value, answer);
        }
        if (result != null && operation.function.answers()) {
            throw Edn.expected(
                    result,
                    "[" + Edn.shortened(key) + " value], since its begin in line "
                            + operation.place.line() + " names the object "
                            + Edn.shortened(key));
        }
        if (result instanceof Edn.Vec && operation.function.repeats()) {
            requireSame(operation, operation.argument, result);
        }
        return new OperationPayload(operation.function, naming.nameOf(key), value, null);
    }

    /** Reads Elle's {@code [[:append key value]]}. */
    private static OperationPayload ofTransaction(Recorded operation, ObjectNaming naming)
            throws MalformedException {
        List<Edn> asked = onlyMicroOperation(operation.argument, true);
        Edn result = operation.outcome == Outcome.OK ? operation.result : null;
        List<Edn> answered = result == null ? null : onlyMicroOperation(result, false);
        Function function = Function.of(asked.get(0).name());
        if (function != Function.READ
                && function != Function.WRITE
                && function != Function.APPEND) {
            throw Edn.expected(asked.get(0), "one of :r, :w, :append");
        }
        String key = naming.nameOf(asked.get(1));
        if (answered == null) {
            return new OperationPayload(function, key, asked.get(2), null);
        }
        requireSame(operation, asked.get(0), answered.get(0));
        requireSame(operation, asked.get(1), answered.get(1));
        return checkedPayload(operation, key, function, asked.get(2), answered.get(2));
    }

    /**
     * Reads the end of a change, which repeats the argument, is empty, or has an answer such as
     * true or "OK".
     */
    private static OperationPayload checkedPayload(
            Recorded operation, String key, Function function, Edn argument, @Nullable Edn result)
            throws MalformedException {
        boolean answer = result != null
                && (result.name().equalsIgnoreCase("ok")
                        || (result instanceof Edn.Word && !(argument instanceof Edn.Word)))
                && !(denied(result) && !function.mayBeDenied());
        boolean bothGiven = !(argument instanceof Edn.Nil) && !(result instanceof Edn.Nil);
        if (function.repeats() && bothGiven && !answer) {
            requireSame(operation, argument, result, "the same, or nil");
        }
        return new OperationPayload(function, key, argument, result);
    }

    /**
     * Whether an answer is {@code false}: the operation had no effect, or its effect was already
     * there.
     */
    static boolean denied(@Nullable Edn result) {
        return result instanceof Edn.Word word && word.word().equals("false");
    }

    /** Refuses an end that names another object or value than the beginning. */
    private static void requireSame(Recorded operation, Edn began, @Nullable Edn ended)
            throws MalformedException {
        requireSame(operation, began, ended, "the same");
    }

    private static void requireSame(
            Recorded operation, Edn began, @Nullable Edn ended, String expected)
            throws MalformedException {
        if (operation.outcome == Outcome.OK
                && ended != null
                && !ended.text().equals(began.text())) {
            throw ended.wrong("process " + operation.process.name() + " ends its :"
                    + operation.function.text() + " with "
                    + Edn.shortened(ended) + ", but began it with " + Edn.shortened(began)
                    + " in line " + operation.place.line()
                    + (composed(ended).equals(composed(began))
                            ? ". They look alike, but only one has its accent as a separate character"
                            : "")
                    + "; expected " + expected);
        }
    }

    private static String composed(Edn value) {
        return Normalizer.normalize(value.text(), Normalizer.Form.NFC);
    }

    private static List<Edn> onlyMicroOperation(Edn value, boolean asked)
            throws MalformedException {
        if (value instanceof Edn.Vec all
                && all.size() == 1
                && all.get(0) instanceof Edn.Vec micro) {
            if (micro.size() == 3) {
                return micro.items();
            }
            if (asked && micro.size() == 2 && TransactionSyntax.reads(value)) {
                return List.of(micro.get(0), micro.get(1), micro.nilHere());
            }
        }
        throw Edn.expected(value, "a transaction of one operation, as [[:r key nil]]");
    }
}
