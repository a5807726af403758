package dev.anachron.picture.view.summary;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Change;
import dev.anachron.history.Operation;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.CommandLabel;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.text.Texts;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Words the captions of the panels in a {@link LanePicture}, such as "c1 reads 7 from n2", and
 * short forms of values and changes.
 */
record Captions(KeyEvents keyEvents) {
    private static final int LONGEST_VALUE = 14;
    private static final int LONGEST_TEXT = 40;

    /** Irregular verbs for sentences; others get an s. */
    private static final Map<Class<? extends Command>, String> VERBS = Map.of(
            Command.Acquire.class, "gets",
            Command.Release.class, "gives back",
            Command.CompareAndSet.class, "replaces",
            Command.PutIfAbsent.class, "takes");

    /** The operation of a client, and its result. */
    String of(DrawnOperation call) {
        String who = client(call);
        String node = server(call);
        if (call.refused()) {
            return who + "’s " + call.command().function() + " is refused";
        }
        if (!call.ok()) {
            return who + (call.read() ? " gets no result" : " gets no acknowledgement");
        }
        if (call.isTransaction()) {
            return who + " " + seen(call).getFirst();
        }
        if (keyEvents.subject().kind() == PictureSubject.Kind.RETURNED
                && call.id() == keyEvents.subject().wrong()) {
            return who + " reads: " + keyEvents.returnedItem() + " is";
        }
        if (call.read()) {
            String value = found(call);
            return who + " reads " + value + (node.isEmpty() ? "" : " from " + node)
                    + (call.id() == keyEvents.subject().wrong() ? ":" : "");
        }
        if (keyEvents.subject().kind() == PictureSubject.Kind.TWICE) {
            return who + " takes " + call.key();
        }
        if (call.command().equals(new Command.Acquire(Command.Acquire.ELECTION))) {
            return who + " is told that it leads";
        }
        return who + " " + verb(call) + " " + object(call);
    }

    /** The end of the caption of a change, such as {@code " at n1"}; empty for other operations. */
    String place(DrawnOperation call) {
        boolean changed = call.ok() && !call.read() && !call.isTransaction() && !call.locks();
        return changed && !server(call).isEmpty() ? " at " + server(call) : "";
    }

    /**
     * The node that answered; empty if none did, or if the client compared the results of several.
     */
    private String server(DrawnOperation call) {
        long senders = keyEvents.messages().results(call).stream()
                .map(Arrow::from)
                .distinct()
                .count();
        return call.servedBy() < 0 || senders > 1 ? "" : keyEvents.records().name(call.servedBy());
    }

    private String client(DrawnOperation call) {
        return keyEvents.records().name(call.client());
    }

    /** The result in one node's reply to a read. */
    static String found(Value value) {
        return value.equals(Value.NIL) ? "nothing" : brief(List.of(value), value.text());
    }

    /** The answer to a read. */
    static String found(DrawnOperation call) {
        boolean none = call.result().isEmpty() || call.operation().value().equals(Value.NIL);
        return none ? "nothing" : brief(List.of(call.operation().value()), call.result());
    }

    /** The start of an operation. */
    String asking(DrawnOperation call) {
        String who = client(call);
        if (call.isTransaction()) {
            return who + " begins a transaction";
        }
        return call.read()
                ? who + " asks for " + call.key()
                : who + " asks to " + call.command().function() + " " + object(call);
    }

    /**
     * What a transaction read and wrote, {@code sees x=1 y=1, writes y=0}, and the same shorter.
     */
    static List<String> seen(DrawnOperation call) {
        List<Action> actions =
                call.operation().value() instanceof Value.Actions done ? done.actions() : List.of();
        String read = assignments(actions, kind -> !kind.writes());
        String written = assignments(actions, kind -> kind == Action.Kind.WRITE);
        String appended = assignments(actions, kind -> kind == Action.Kind.APPEND);
        String changes = Texts.joined(
                ", ",
                written.isEmpty() ? "" : "writes " + written,
                appended.isEmpty() ? "" : "appends " + appended);
        String both = Texts.joined(", ", read.isEmpty() ? "" : "sees " + read, changes);
        return both.isEmpty()
                ? List.of("does nothing")
                : List.of(both, changes.isEmpty() ? read : changes);
    }

    private static String assignments(List<Action> actions, Predicate<Action.Kind> wanted) {
        return actions.stream()
                .filter(action -> wanted.test(action.kind()))
                .map(action -> action.assignment().text())
                .collect(Collectors.joining(" "));
    }

    private static String verb(DrawnOperation call) {
        return VERBS.getOrDefault(call.command().getClass(), call.command().function() + "s");
    }

    private String object(DrawnOperation call) {
        if (call.locks()) {
            return "the lock";
        } else if (call.takes() || call.argument().isEmpty()) {
            return call.key();
        }
        // The lanes show the values of one object, so a write of another must name it.
        boolean ofOtherKey =
                call.command() instanceof Command.Write && !call.key().equals(keyEvents.key());
        return (ofOtherKey ? call.key() + "=" : "") + brief(call.argument());
    }

    /**
     * The caption for a lost write if the moment of its loss is unknown. The words for the error
     * complete it.
     */
    String lost(DrawnOperation call) {
        String what = call.adds()
                ? "addition"
                : Texts.joined(" of ", call.command().function(), brief(call.argument()));
        return "in the end, " + client(call) + "’s " + what + " is";
    }

    /** The name of a change: the value that it leaves, or else its kind. */
    static String name(Change change) {
        Command command = change.command();
        Operation operation = change.operation();
        if (command == null) {
            return "entry " + change.version().position();
        } else if (command instanceof Command.Add) {
            return operation == null || operation.value().equals(Value.NIL)
                    ? "the addition"
                    : operation.value().text();
        }
        String argument = CommandLabel.argument(command);
        return command instanceof Command.Remove
                ? "the removal"
                : argument.isEmpty() ? "the " + command.function() : brief(argument);
    }

    /** The text of some values if it is short, or else their number. */
    static String brief(List<Value> values, String text) {
        if (text.length() <= LONGEST_VALUE) {
            return text;
        }
        int siblings = values.getFirst() instanceof Value.Siblings several
                ? several.values().size()
                : values.size();
        int items = Value.items(values.getFirst()).size();
        return siblings > 1 ? siblings + " values" : items > 1 ? items + " items" : "a long value";
    }

    static String brief(String value) {
        return TextWidth.brief(value, LONGEST_TEXT);
    }
}
