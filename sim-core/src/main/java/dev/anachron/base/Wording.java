package dev.anachron.base;

import dev.anachron.base.CommandWords.Addition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a description as one line of text, in one of four forms: plain for transcripts, shown for
 * pages (clients in place of their connections), prose for sentences (rounded times), and stored
 * for files, which never changes.
 */
final class Wording implements Description {
    private static final String ADD = "add";
    private static final String UP_TO_ENTRY = ", up to entry";

    private final StringBuilder line = new StringBuilder(80);

    private final Form form;

    /** How to reword an addition such as {@code add likes=1}; null to leave it as it is. */
    private final @Nullable Addition addition;

    /** Where the line ended after the latest word {@link #ADD}. */
    private int afterAdd = -1;

    private boolean differsFromText;

    /** Whether this wording shortens long lists and descriptions, for {@link BriefText}. */
    private boolean brief;

    private enum Form {
        TEXT,
        SHOWN,
        PROSE,
        STORED
    }

    private Wording(Form form, @Nullable Addition addition) {
        this.form = form;
        this.addition = addition;
    }

    static String of(Described described) {
        Wording wording = new Wording(Form.TEXT, null);
        described.describe(wording);
        return wording.line.toString();
    }

    /**
     * The form for pages: the object's own text, but with additions reworded and connections named
     * by their client.
     */
    static String of(Described described, @Nullable Addition addition) {
        return new Wording(Form.SHOWN, addition).textOf(described);
    }

    /**
     * The form for files: the object's own text, but with siblings as {@link StoredText} writes
     * them.
     */
    static String stored(Described described) {
        return new Wording(Form.STORED, null).textOf(described);
    }

    static String briefStored(Described message) {
        return new Wording(Form.STORED, null).briefTextOf(message);
    }

    static String briefShown(Described message) {
        return new Wording(Form.SHOWN, null).briefTextOf(message);
    }

    private String briefTextOf(Described message) {
        brief = true;
        return textOf(message);
    }

    private String textOf(Described other) {
        boolean stored = form == Form.STORED;
        if (brief && !stored && other instanceof Value.Siblings siblings) {
            return siblings.text(this::textOf);
        }
        if (form != Form.TEXT) {
            Wording inner = new Wording(stored ? Form.STORED : Form.SHOWN, addition);
            inner.brief = brief;
            int words = brief ? WordCount.own(other) : 0;
            inner.differsFromText = words > BriefText.WORDS_AT_MOST;
            other.describe(inner.differsFromText ? new Abridgement(inner, words) : inner);
            if (inner.differsFromText || (stored && other instanceof Value.Siblings)) {
                differsFromText = true;
                return inner.line.toString();
            }
        }
        return other.text();
    }

    /** The line with rounded times, for sentences. */
    static String prose(Described described) {
        Wording wording = new Wording(Form.PROSE, CommandWords.PLAIN);
        described.describe(wording);
        return wording.line.toString();
    }

    /**
     * Plainer words for a sentence. The original words stay in the trace, because they are part of
     * its hash.
     */
    private static String plainer(String words) {
        return switch (words) {
            case "its own state, unchecked" -> "its own state, without confirming its leadership";
            case "what it had applied, up to" -> "its applied state" + UP_TO_ENTRY;
            default -> words;
        };
    }

    private StringBuilder startWord() {
        return line.isEmpty() ? line : line.append(' ');
    }

    @Override
    public Description word(String word) {
        startWord().append(form == Form.PROSE ? plainer(word) : word);
        if (addition != null && word.equals(ADD)) {
            afterAdd = line.length();
        }
        return this;
    }

    @Override
    public Description value(long number) {
        startWord().append(number);
        return this;
    }

    @Override
    public Description value(String text) {
        startWord().append(text);
        return this;
    }

    @Override
    public Description put(String name, long number) {
        startWord().append(name).append('=').append(number);
        return this;
    }

    @Override
    public Description put(String name, String text) {
        startWord().append(name).append('=').append(text);
        return this;
    }

    @Override
    public Description put(String name, Version version) {
        version.appendTo(startWord().append(name).append('='));
        return this;
    }

    @Override
    public Description value(Version version) {
        if (form == Form.PROSE
                && version.equals(Version.NONE)
                && line.toString().endsWith(UP_TO_ENTRY)) {
            line.setLength(line.length() - UP_TO_ENTRY.length());
        } else {
            version.appendTo(startWord());
        }
        return this;
    }

    @Override
    public Description value(NodeId party) {
        boolean renamed = isRenamed(party);
        differsFromText |= renamed;
        return value((renamed ? party.owner() : party).name());
    }

    /** Each connection counts its own requests, so {@code c#3.5} is the fifth of the third. */
    @Override
    public Description operation(NodeId client, long serial) {
        value(client);
        line.append('#');
        if (isRenamed(client)) {
            line.append(client.connectionNumber()).append('.');
        }
        line.append(serial);
        return this;
    }

    private boolean isRenamed(NodeId party) {
        return party.isConnection() && (form == Form.SHOWN || form == Form.PROSE);
    }

    @Override
    public Description serial(long number) {
        startWord().append('#').append(number);
        return this;
    }

    @Override
    public Description assign(String key, long number) {
        if (addition == null || afterAdd != line.length()) {
            return put(key, number);
        }
        line.setLength(afterAdd - ADD.length());
        line.append(addition.of(key, number));
        afterAdd = -1;
        differsFromText = true;
        return this;
    }

    @Override
    public Description assign(String key, Value value) {
        return value instanceof Value.Int known
                ? assign(key, known.number())
                : put(key, form == Form.STORED || brief ? textOf(value) : value.text());
    }

    @Override
    public Description assign(String key, long number, long other) {
        startWord()
                .append(key)
                .append("=[")
                .append(number)
                .append(' ')
                .append(other)
                .append(']');
        return this;
    }

    @Override
    public Description instant(long atNanos) {
        return value(form == Form.PROSE ? SimTime.moment(atNanos) : SimTime.text(atNanos));
    }

    @Override
    public Description span(long nanos) {
        return value(form == Form.PROSE ? SimTime.length(nanos) : SimTime.span(nanos));
    }

    @Override
    public Description values(List<Value> items) {
        for (int i = 0; i < items.size(); i++) {
            value(items.get(i));
        }
        return this;
    }

    @Override
    public Description value(Described other) {
        if (other instanceof Value.Int item) {
            return value(item.number()); // a set has thousands, which need no text of their own
        }
        startWord().append(textOf(other));
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        String separator = " [";
        boolean shortened = brief && items.size() > BriefText.ITEMS_AT_MOST;
        for (Described item : shortened ? items.subList(0, BriefText.FIRST_ITEMS) : items) {
            line.append(separator).append(textOf(item));
            separator = ", ";
        }
        if (shortened) {
            int last = items.size() - 1;
            line.append(", ")
                    .append(BriefText.omission(items.subList(BriefText.FIRST_ITEMS, last)));
            line.append(", ").append(textOf(items.get(last)));
            differsFromText = true;
        }
        if (!items.isEmpty()) {
            line.append(']');
        }
        return this;
    }
}
