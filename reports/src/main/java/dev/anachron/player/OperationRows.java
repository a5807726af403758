package dev.anachron.player;

import dev.anachron.base.BriefText;
import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.player.Film.Operations;
import dev.anachron.player.Film.Window;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Records the clients' operations as the columns of {@link Film.Operations}, which describes each
 * column and its codes.
 */
final class OperationRows {
    private final WordTable words;
    private final ToIntFunction<NodeId> partyNumber;
    private final Highlights highlights;
    private final Column id = new Column();
    private final Column client = new Column();
    private final Column invoked = new Column();
    private final Column returned = new Column();
    private final Column outcome = new Column();
    private final Column failure = new Column();
    private final Column call = new Column();
    private final Column brief = new Column();
    private final Column argument = new Column();
    private final Column many = new Column();
    private final Column result = new Column();
    private final Column key = new Column();
    private final Column servedBy = new Column();
    private final Column kind = new Column();
    private final Column mark = new Column();
    private final Column stale = new Column();

    OperationRows(WordTable words, ToIntFunction<NodeId> partyNumber, Highlights highlights) {
        this.words = words;
        this.partyNumber = partyNumber;
        this.highlights = highlights;
    }

    /** The operations that overlap a window or are marked. */
    static List<Operation> shown(History history, List<Window> windows, Highlights highlights) {
        return history.operations().stream()
                .filter(operation -> highlights.marks().containsKey(operation.id())
                        || windows.stream()
                                .anyMatch(window -> operation.invokedNanos() <= window.toNanos()
                                        && operation.returnedNanos() >= window.fromNanos()))
                .toList();
    }

    /** @param ending how it ended without success; null if it succeeded */
    void add(Operation operation, @Nullable String ending) {
        long returnedNanos = operation.returnedNanos();
        boolean never = returnedNanos == SimTime.NEVER;
        NodeId server = operation.servedBy();
        id.add(operation.id());
        client.add(partyNumber.applyAsInt(operation.client()));
        invoked.add(operation.invokedNanos());
        returned.add(never ? -1 : returnedNanos - operation.invokedNanos());
        outcome.add(words.number(operation.outcome().text()));
        failure.add(ending == null ? WordTable.NONE : words.number(ending));
        call.add(words.number(CommandWords.of(operation.command())));
        brief.add(words.number(CommandLabel.brief(operation.command())));
        String written = CommandLabel.argument(operation.command());
        argument.add(written.isEmpty() ? WordTable.NONE : words.number(written));
        many.add(hasItems(operation) ? 1 : 0);
        boolean answered = operation.ok() && operation.command().answers();
        result.add(answered ? words.number(BriefText.shown(operation.value())) : WordTable.NONE);
        key.add(words.number(operation.command().key()));
        servedBy.add(server == null ? WordTable.NONE : partyNumber.applyAsInt(server));
        kind.add(operation.isRead() ? 0 : 1);
        mark.add(highlights.marks().getOrDefault(operation.id(), 0));
        stale.add(highlights.stale().contains(operation.id()) ? 1 : 0);
    }

    private static boolean hasItems(Operation operation) {
        Command command = operation.command();
        if (command instanceof Command.Write write) {
            return hasItems(write.value());
        }
        return operation.isRead()
                ? hasItems(operation.value())
                : command instanceof Command.CompareAndSet;
    }

    private static boolean hasItems(Value value) {
        return value instanceof Value.Siblings siblings
                ? hasItems(siblings.values().getFirst())
                : value instanceof Value.Items || value instanceof Value.Listing;
    }

    Operations rows() {
        return new Operations(
                id.numbers(),
                client.numbers(),
                invoked.numbers().differences(),
                returned.numbers(),
                outcome.numbers(),
                failure.numbers(),
                call.numbers(),
                brief.numbers(),
                argument.numbers(),
                many.numbers(),
                result.numbers(),
                key.numbers(),
                servedBy.numbers(),
                kind.numbers(),
                mark.numbers(),
                stale.numbers());
    }
}
