package dev.anachron.scene;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.film.Interior;
import dev.anachron.render.TextWidth;
import dev.anachron.scene.Reel.Deed;
import dev.anachron.trace.States;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes short captions for the panels. */
record Captions(Reel reel, Act act) {
    private static final int LONGEST_VALUE = 14;

    /** Irregular verbs for sentences; others get an s. */
    private static final Map<Class<? extends Command>, String> VERBS = Map.of(
            Command.Acquire.class, "gets",
            Command.Release.class, "gives back",
            Command.CompareAndSet.class, "replaces",
            Command.PutIfAbsent.class, "takes");

    /** The operation of a client, and its result. */
    String of(Deed deed) {
        String who = reel.name(deed.client());
        String node = deed.servedBy() < 0 ? "" : reel.name(deed.servedBy());
        if (deed.refused()) {
            return who + "’s " + deed.command().function() + " is refused";
        }
        if (!deed.ok()) {
            return who + (deed.read() ? " gets no answer" : " is not told that it is done");
        }
        if (deed.isTransaction()) {
            return who + " " + seen(deed).get(0);
        }
        if (act.plot().kind() == Plot.Kind.RETURNED && deed.id() == act.plot().wrong()) {
            return who + " asks " + node + ": "
                    + act.missed().map(Deed::argument).orElse("") + " is";
        }
        if (deed.read()) {
            String value = found(deed);
            return node.isEmpty() ? who + " reads " + value : who + " asks " + node + ": " + value;
        }
        if (act.plot().kind() == Plot.Kind.TWICE) {
            return who + " takes " + deed.key();
        }
        return who + " " + verb(deed) + " " + object(deed);
    }

    /** The end of the caption of a change, such as {@code " at n1"}; empty for other operations. */
    String place(Deed deed) {
        boolean changed = deed.ok() && !deed.read() && !deed.isTransaction() && !deed.locks();
        return changed && deed.servedBy() >= 0 ? " at " + reel.name(deed.servedBy()) : "";
    }

    /** The answer to a read. */
    static String found(Deed deed) {
        boolean none = deed.result().isEmpty() || deed.operation().value().equals(Value.NIL);
        return none ? "nothing" : brief(deed.result());
    }

    /** The start of an operation. */
    String asking(Deed deed) {
        String who = reel.name(deed.client());
        if (deed.isTransaction()) {
            return who + " begins a transaction";
        }
        return deed.read()
                ? who + " asks for " + deed.key()
                : who + " asks to " + deed.command().function() + " " + object(deed);
    }

    /** What a transaction read and wrote, {@code sees x=1 y=1, writes y=0}, and the same shorter. */
    static List<String> seen(Deed deed) {
        List<Action> actions =
                deed.operation().value() instanceof Value.Actions done ? done.actions() : List.of();
        String read = assignments(actions, kind -> !kind.writes());
        String written = assignments(actions, kind -> kind == Action.Kind.WRITE);
        String appended = assignments(actions, kind -> kind == Action.Kind.APPEND);
        String changes = joined(
                written.isEmpty() ? "" : "writes " + written,
                appended.isEmpty() ? "" : "appends " + appended);
        String both = joined(read.isEmpty() ? "" : "sees " + read, changes);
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

    private static String joined(String first, String second) {
        return first + (first.isEmpty() || second.isEmpty() ? "" : ", ") + second;
    }

    private static String verb(Deed deed) {
        return VERBS.getOrDefault(deed.command().getClass(), deed.command().function() + "s");
    }

    private static String object(Deed deed) {

        return deed.locks()
                ? "the lock"
                : deed.takes() || deed.argument().isEmpty() ? deed.key() : brief(deed.argument());
    }

    /** The fate of a lost write. */
    static String lost(Reel reel, Act act, long atNanos) {
        return act.wrong()
                .map(deed -> replaced(reel, act, deed, atNanos) + reel.name(deed.client()) + "’s "
                        + (deed.adds() ? "addition" : deed.command().function()) + " is")
                .orElse("");
    }

    /**
     * {@code 2 replaces 1: }, if the written value was replaced at this moment; {@code 2 stays: },
     * if it never took the place of another one; {@code both are told 2: }, if two additions led to
     * the same sum.
     */
    private static String replaced(Reel reel, Act act, Deed deed, long atNanos) {
        News news = new News(reel, deed.key());
        String stays = news.winner(deed);
        if (!stays.isEmpty()) {
            return brief(stays) + " stays: ";
        }
        String before = deed.servedBy() < 0 ? "" : news.at(deed.servedBy(), atNanos - 1);
        String after = deed.servedBy() < 0 ? "" : news.at(deed.servedBy(), atNanos);
        if (!after.isEmpty() && !before.equals(after) && before.equals(News.value(deed))) {
            return brief(after) + " replaces " + brief(before) + ": ";
        }
        boolean same = deed.adds()
                && act.deeds().stream()
                        .anyMatch(
                                one -> one.id() != deed.id() && one.result().equals(deed.result()));
        return same ? "both are told " + deed.result() + ": " : "";
    }

    /**
     * {@code n1 and n3 both become proposer}: nodes that took the same role during this time, other
     * than their first one. Empty if there are not several.
     */
    static String rivals(Reel reel, long fromNanos, long toNanos) {
        SortedMap<String, SortedSet<String>> roles = new TreeMap<>();
        for (Interior.Steps steps : reel.film().interior().states()) {
            if (!steps.name().equals(States.ROLE)) {
                continue;
            }
            long at = 0;
            for (int row = 0; row < steps.at().size(); row++) {
                at += steps.at().get(row);
                long role = steps.value().get(row);
                if (at >= fromNanos
                        && at <= toNanos
                        && role >= 0
                        && role != steps.value().get(0)) {
                    roles.computeIfAbsent(
                                    reel.film().words().get((int) role), one -> new TreeSet<>())
                            .add(reel.name(steps.party()));
                }
            }
        }
        return roles.entrySet().stream()
                .filter(one -> one.getValue().size() == 2)
                .map(one -> String.join(" and ", one.getValue()) + " both become " + one.getKey())
                .findFirst()
                .orElse("");
    }

    static String brief(String value) {
        return brief(value, LONGEST_VALUE);
    }

    static String brief(String text, int longest) {
        return TextWidth.brief(text, longest);
    }
}
