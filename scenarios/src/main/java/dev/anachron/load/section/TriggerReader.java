package dev.anachron.load.section;

import dev.anachron.fault.Cue;
import dev.anachron.fault.Targets;
import dev.anachron.fault.Trigger;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Spelling;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the event that starts or ends a fault ({@code when:} and {@code until:}), such as
 * {@code vote} or {@code { sent: VoteReply, on: n2 }}.
 */
record TriggerReader(Problems problems, MessageTypes messageTypes) {

    private static final String EVENT = "event";

    private static final List<String> EVENTS = Stream.of(Cue.values())
            .filter(cue -> !cue.isMessage())
            .map(Cue::text)
            .toList();

    private static final List<String> FORMS = List.of(EVENT, Cue.SENT.text(), Cue.RECEIVED.text());

    private static final List<Key> DECLARED = List.of(
            new Key(EVENT, Syntax.oneOf(EVENTS), "What a node does."),
            new Key(Cue.SENT.text(), "The type of a message that a node sends."),
            new Key(Cue.RECEIVED.text(), "The type of a message that a node begins to handle."),
            new Key("on", TargetsReader.syntax(), "Only events of these nodes."),
            new Key("nth", "Which of these events counts. Default: 1, the next one."),
            new Key("after", "The time from the event on. Default: 0ms."));

    private static final List<String> KEYS = Key.names(DECLARED);
    private static final Format<Long> NTH =
            Quantities.atLeast(1, "is outside its bounds; expected 1 or more");

    static Syntax syntax() {
        return Syntax.either(Syntax.oneOf(EVENTS), Syntax.keys(DECLARED));
    }

    /** The trigger under this key; null if there is none, or if it cannot be read. */
    @Nullable
    Trigger read(Fields fault, String key, TargetsReader targets) {
        Tree tree = fault.find(key);
        if (tree == null) {
            return null;
        }
        if (tree instanceof Tree.Scalar) {
            Cue cue = event(tree);
            return cue == null ? null : new Trigger(cue, "", List.of(), 1, 0);
        }
        Fields fields = Fields.ofMap(
                tree, "'" + key + "'", KEYS, "such as { event: vote, on: n2 }", problems);
        return fields == null ? null : trigger(fields, key, targets);
    }

    private @Nullable Trigger trigger(Fields fields, String key, TargetsReader targets) {
        Tree.Entry given = fields.exactlyOne(FORMS, "'" + key + "' waits for one event");
        if (given == null) {
            return null;
        }
        String form = given.key();
        Tree what = given.value();
        Cue cue = form.equals(EVENT) ? event(what) : Spelling.constant(Cue.class, form);
        String type = form.equals(EVENT) ? "" : Fields.scalar(what, String::strip, problems);
        if (cue == null || type == null) {
            return null;
        }
        if (cue.isMessage()) {
            messageTypes.check(what.place(), type);
        }
        Tree on = fields.find("on");
        List<String> nodes = targets.nodes(on);
        if (on != null && nodes.contains(Targets.OTHERS)) {
            problems.add(
                    on.place(),
                    "there are no 'others' for an event; expected names, or a word such as followers");
        }
        return new Trigger(
                cue,
                type,
                nodes,
                fields.read("nth", NTH, 1L),
                fields.read("after", Quantities::duration, 0L));
    }

    private @Nullable Cue event(Tree tree) {
        String word = Fields.scalar(tree, String::strip, problems);
        if (word == null) {
            return null;
        }
        if (EVENTS.contains(word)) {
            return Spelling.constant(Cue.class, word);
        }
        if (word.matches("[0-9].*")) {
            problems.add(
                    tree.place(),
                    Text.quoted(word)
                            + " is a time, and this waits for an event; expected 'at' for a moment, or 'for' for a length");
            return null;
        }
        String hint = "; for a message expected for example { sent: VoteReply }";
        problems.unknown(tree.place(), EVENT, word, EVENTS, hint);
        return null;
    }
}
