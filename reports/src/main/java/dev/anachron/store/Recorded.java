package dev.anachron.store;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message, a timer, a saved fact or the content of an entry, as a trace stores it: its
 * description, word by word, so that its text is the original one. Two objects are equal if their
 * descriptions are.
 */
final class Recorded implements Message, Timer, Durable {
    /**
     * The prefix for the type of a message or timer that a node handles while it waits for its
     * disk.
     */
    static final String URGENT = "!";

    /** Between the type of a message and its gist, if it has one or is an acknowledgement. */
    private static final char GIST = 0;

    private static final char ACKNOWLEDGEMENT = 1;

    private final String heading;
    private final String type;
    private final boolean urgent;
    private final byte[] tokens;
    private final Words words;
    private final List<String> liveSessions;

    /**
     * Creates it from tokens.
     *
     * @param type the type of a message; empty for others
     */
    Recorded(String type, byte[] tokens, Words words) {
        this(type, tokens, words, List.of());
    }

    private Recorded(String type, byte[] tokens, Words words, List<String> liveSessions) {
        this.urgent = type.startsWith(URGENT);
        this.heading = type;
        this.type = type.substring(urgent ? URGENT.length() : 0, endOfType(type));
        this.tokens = tokens;
        this.words = words;
        this.liveSessions = liveSessions;
    }

    /** This message, which reports these sessions to be alive. */
    Recorded reporting(List<String> sessions) {
        return new Recorded(heading, tokens, words, sessions);
    }

    @Override
    public List<String> liveSessions() {
        return liveSessions;
    }

    @Override
    public String type() {
        return type;
    }

    /** The type of a message, with all else that its description lacks. */
    static String heading(Message message) {
        return (message.isUrgent() ? URGENT : "")
                + message.type()
                + (message.isAcknowledgement()
                        ? ACKNOWLEDGEMENT + message.gist()
                        : message.gist().isEmpty() ? "" : GIST + message.gist());
    }

    private static int endOfType(String heading) {
        int end = Math.max(heading.indexOf(GIST), heading.indexOf(ACKNOWLEDGEMENT));
        return end < 0 ? heading.length() : end;
    }

    @Override
    public String gist() {
        return heading.substring(Math.min(heading.length(), endOfType(heading) + 1));
    }

    @Override
    public boolean isAcknowledgement() {
        return heading.indexOf(ACKNOWLEDGEMENT) >= 0;
    }

    @Override
    public boolean isUrgent() {
        return urgent;
    }

    @Override
    public boolean isPunctual() {
        return urgent;
    }

    @Override
    public void describe(Description to) {
        Cursor in = new Cursor(words);
        in.over(tokens, tokens.length);
        while (in.at < in.end) {
            say(in.one(), in, to);
        }
    }

    private static void say(int token, Cursor in, Description to) {
        switch (token) {
            case Tokens.WORD -> to.word(in.text());
            case Tokens.NUMBER -> to.value(in.signed());
            case Tokens.TEXT -> to.value(in.text());
            case Tokens.PUT_NUMBER -> to.put(in.text(), in.signed());
            case Tokens.PUT_TEXT -> to.put(in.text(), in.text());
            case Tokens.PUT_VERSION -> to.put(in.text(), in.version());
            case Tokens.VERSION -> to.value(in.version());
            case Tokens.OPERATION -> to.operation(in.party(), in.signed());
            case Tokens.SERIAL -> to.serial(in.signed());
            case Tokens.ASSIGN -> to.assign(in.text(), in.signed());
            case Tokens.ASSIGN_TWO -> to.assign(in.text(), in.signed(), in.signed());
            case Tokens.INSTANT -> to.instant(in.signed());
            case Tokens.SPAN -> to.span(in.signed());
            case Tokens.DESCRIBED -> to.value(in.recorded(""));
            case Tokens.LIST -> to.list(items(in));
            default -> throw new IllegalStateException("no token has the code " + token);
        }
    }

    private static List<Described> items(Cursor in) {
        List<Described> items = new ArrayList<>();
        for (long left = in.natural(); left > 0; left--) {
            items.add(in.recorded(""));
        }
        return items;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Recorded that
                && type.equals(that.type)
                && (words == that.words
                        ? Arrays.equals(tokens, that.tokens)
                        : text().equals(that.text()));
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }

    @Override
    public String toString() {
        return text();
    }
}
