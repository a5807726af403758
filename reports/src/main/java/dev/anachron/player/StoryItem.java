package dev.anachron.player;

import dev.anachron.base.BriefText;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.player.NodeStates.Holding;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ShownFinding;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The item of a set, list or text that a story is about. A node's card in the player has no room
 * for all items, so this class words short forms that only say whether the item is present.
 */
public record StoryItem(String key, Value item) {
    /** A longer value does not fit on a card, even in small letters. */
    private static final int LONGEST_VALUE = 22;

    /** The item that a command adds or removes. */
    public static Optional<StoryItem> of(Command command) {
        return switch (command) {
            case Command.Insert insert -> Optional.of(new StoryItem(insert.key(), insert.item()));
            case Command.Append append -> Optional.of(new StoryItem(append.key(), append.item()));
            case Command.Remove remove -> Optional.of(new StoryItem(remove.key(), remove.item()));
            default -> Optional.empty();
        };
    }

    /** The item of the error, or else the first item in the story. */
    static Optional<StoryItem> of(Judged judged, List<Film.Sentence> story) {
        Stream<Operation> ofError = ShownFinding.focus(judged).stream()
                .flatMap(focus -> Stream.concat(
                        Stream.ofNullable(focus.wrong()), Stream.ofNullable(focus.missed())));
        Stream<Operation> inStory = story.stream()
                .filter(sentence -> sentence.operation() >= 0)
                .map(sentence -> judged.history().operation(sentence.operation()));
        return Stream.concat(ofError, inStory)
                .flatMap(operation -> of(operation.command()).stream())
                .findFirst();
    }

    /** The short forms of the long values that nodes held and reads returned. */
    List<Film.Brief> briefs(List<Holding> holdings, List<Operation> requests, WordTable words) {
        SortedMap<Integer, HeldValues> values = new TreeMap<>();
        for (Holding holding : holdings) {
            for (int row = 0;
                    holding.object().equals(key) && row < holding.value().size();
                    row++) {
                long word = holding.value().get(row);
                if (word != WordTable.NONE) {
                    values.put((int) word, words.source(word, HeldValues.class));
                }
            }
        }
        requests.stream()
                .filter(request -> request.ok()
                        && request.isRead()
                        && request.command().key().equals(key))
                .map(Operation::value)
                .forEach(value -> values.put(
                        words.number(BriefText.shown(value)),
                        new HeldValues(Value.siblings(value))));
        List<String> texts = words.words();
        return values.entrySet().stream()
                .filter(entry -> texts.get(entry.getKey()).length() > LONGEST_VALUE)
                .map(entry -> new Film.Brief(entry.getKey(), words.number(brief(entry.getValue()))))
                .toList();
    }

    /** {@code … "rice" …}, {@code no "rice"}, or among siblings {@code "rice" in 1 of 2}. */
    private String brief(HeldValues held) {
        List<Value> all = held.values().stream().distinct().toList();
        long having = all.stream().filter(value -> HeldValues.has(value, item)).count();
        if (having == 0 || having == all.size()) {
            return having == 0 ? "no " + item.text() : "… " + item.text() + " …";
        }
        return item.text() + " in " + having + " of " + all.size();
    }
}
