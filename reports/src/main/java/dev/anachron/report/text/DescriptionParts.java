package dev.anachron.report.text;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits the description of a message, timer or entry into parts, one per call of
 * {@link Description}, so that pictures can pick out single fields. This also works for the objects
 * of a stored trace, which have lost their classes.
 */
public final class DescriptionParts implements Description {
    private final List<Described> parts = new ArrayList<>();
    private final boolean keepsData;

    /** The number of a client's request: {@code c1#5}. */
    public record Request(NodeId client, long serial) implements Described {
        @Override
        public void describe(Description to) {
            to.operation(client, serial);
        }
    }

    /** A fixed word or phrase. */
    public record Word(String word) implements Described {
        @Override
        public void describe(Description to) {
            to.word(word);
        }
    }

    /** A number with a name: {@code term=2}. */
    public record Field(String name, long number) implements Described {
        @Override
        public void describe(Description to) {
            to.put(name, number);
        }
    }

    /** A version, with a name or without: {@code prev=3@5}. */
    public record Position(String name, Version version) implements Described {
        @Override
        public void describe(Description to) {
            if (name.isEmpty()) {
                to.value(version);
            } else {
                to.put(name, version);
            }
        }
    }

    /** A list, such as the entries of a message. */
    public record Items(List<? extends Described> items) implements Described {
        @Override
        public void describe(Description to) {
            to.list(items);
        }
    }

    private DescriptionParts(boolean keepsData) {
        this.keepsData = keepsData;
    }

    /** The parts in order. A nested object is replaced by its own parts. */
    public static List<Described> of(Described described) {
        return of(described, false);
    }

    /** The parts of a description, in which commands and values may stay in one piece. */
    public static List<Described> of(Described described, boolean keepsData) {
        DescriptionParts description = new DescriptionParts(keepsData);
        described.describe(description);
        return List.copyOf(description.parts);
    }

    /** The requests that a description names, also within lists such as the entries of a log. */
    public static List<Request> requests(Described described) {
        List<Request> requests = new ArrayList<>();
        for (Described part : of(described)) {
            if (part instanceof Request request) {
                requests.add(request);
            } else if (part instanceof Items list) {
                list.items().forEach(item -> requests.addAll(requests(item)));
            }
        }
        return requests;
    }

    /** The first part, which is the name of a timer; empty if there is none. */
    public static String name(Described described) {
        List<Described> parts = of(described);
        return parts.isEmpty() ? "" : parts.getFirst().text();
    }

    /** The parts as one line, for a label. */
    public static String text(List<Described> parts) {
        Described all = to -> parts.forEach(part -> part.describe(to));
        return CommandWords.brief(all);
    }

    private Description add(Described part) {
        parts.add(part);
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        return add(new Request(client, serial));
    }

    @Override
    public Description assign(String key, long number) {
        return add(to -> to.assign(key, number));
    }

    @Override
    public Description value(Described other) {
        if (keepsData && (other instanceof Command || other instanceof Value)) {
            return add(other);
        } else if (other instanceof Value.Siblings) {
            return add(to -> to.value(other)); // the parts of this value would read as a sum
        }
        other.describe(this);
        return this;
    }

    @Override
    public Description word(String word) {
        return add(new Word(word));
    }

    @Override
    public Description value(long number) {
        return add(to -> to.value(number));
    }

    @Override
    public Description value(String text) {
        return add(to -> to.value(text));
    }

    @Override
    public Description value(NodeId party) {
        return add(to -> to.value(party));
    }

    @Override
    public Description value(Version version) {
        return add(new Position("", version));
    }

    @Override
    public Description put(String name, long number) {
        return add(new Field(name, number));
    }

    @Override
    public Description put(String name, String text) {
        return add(to -> to.put(name, text));
    }

    @Override
    public Description put(String name, Version version) {
        return add(new Position(name, version));
    }

    @Override
    public Description serial(long number) {
        return add(to -> to.serial(number));
    }

    @Override
    public Description assign(String key, long number, long other) {
        return add(to -> to.assign(key, number, other));
    }

    @Override
    public Description list(List<? extends Described> items) {
        return add(new Items(items));
    }

    @Override
    public Description instant(long atNanos) {
        return add(to -> to.instant(atNanos));
    }

    @Override
    public Description span(long nanos) {
        return add(to -> to.span(nanos));
    }
}
