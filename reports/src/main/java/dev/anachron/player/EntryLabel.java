package dev.anachron.player;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.report.text.DescriptionParts.Request;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The content of a log's entry, with the short texts for its cell in a picture. */
public record EntryLabel(Described content, String text) implements Described {
    private static final String WRITE = new Command.Write("", 0).function();

    EntryLabel(Described content) {
        this(content, CommandWords.of(content));
    }

    /**
     * Compares only the texts, since the entries of a stored trace have nothing but their
     * descriptions.
     */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof EntryLabel label && text.equals(label.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public void describe(Description to) {
        content.describe(to);
    }

    /** The protocol's own number for the entry, such as Zab's {@code 8:1}; empty for none. */
    public String id() {
        List<Described> parts = DescriptionParts.of(content);
        return DescriptionParts.text(parts.subList(0, Math.max(0, requestIndex(parts))));
    }

    /**
     * The command without any numbers before it: {@code x=1} for a write, {@code x +1} for an
     * addition.
     */
    public String brief() {
        List<Described> parts = DescriptionParts.of(content);
        List<Described> command = parts.subList(requestIndex(parts) + 1, parts.size());
        String function = command.size() < 2 ? "" : command.getFirst().text();
        return DescriptionParts.text(
                command.subList(function.equals(WRITE) ? 1 : 0, command.size()));
    }

    /**
     * The index of the client's request number among the parts: 0, or 1 after the protocol's own
     * number for the entry; -1 if it is at neither.
     */
    private static int requestIndex(List<Described> parts) {
        return IntStream.range(0, Math.min(2, parts.size()))
                .filter(place -> parts.get(place) instanceof Request)
                .findFirst()
                .orElse(-1);
    }
}
