package dev.anachron.store;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.base.OralMessage;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Timer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message, a timer, a saved fact or the content of an entry, as a trace stores it: its
 * description, word by word, so that its text is the original one. Two objects are equal if their
 * descriptions and the hash codes of the originals are, since entries may differ in fields that
 * they do not describe.
 */
sealed class Recorded implements Message, Timer, Durable {
    private static final byte[] NO_LABEL = {};

    private final String type;
    private final String gist;
    private final byte[] tokens;
    private final byte[] label;
    private final Words words;
    private final List<String> liveSessions;

    final int has;
    final long originalHash;
    private final @Nullable String ownText;
    private final @Nullable String ownProse;

    /**
     * Reads a recorded description from the cursor.
     *
     * @param type the type of a message; empty for anything else
     * @param has the flags of {@link Tokens} for the parts after the description
     */
    Recorded(String type, int has, Cursor in) {
        this.type = type;
        this.has = has;
        this.words = in.words;
        this.tokens = in.measured();
        this.label = (has & Tokens.LABEL) == 0 ? NO_LABEL : in.measured();
        this.gist = (has & Tokens.LABEL) == 0 ? "" : in.text();
        this.originalHash = (has & Tokens.HASH) == 0 ? 0 : in.signed();
        this.ownText = (has & Tokens.TEXTS) == 0 ? null : in.text();
        this.ownProse = (has & Tokens.TEXTS) == 0 ? null : in.text();
        this.liveSessions = (has & Tokens.SESSIONS) == 0 ? List.of() : in.many(in::text);
    }

    @Override
    public String text() {
        return ownText == null ? Message.super.text() : ownText;
    }

    @Override
    public String prose() {
        return ownProse == null ? Message.super.prose() : ownProse;
    }

    @Override
    public List<String> liveSessions() {
        return liveSessions;
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public String gist() {
        return gist;
    }

    @Override
    public boolean isAcknowledgement() {
        return (has & Tokens.ACKNOWLEDGES) != 0;
    }

    @Override
    public boolean isUrgent() {
        return (has & Tokens.URGENT) != 0;
    }

    @Override
    public boolean isPunctual() {
        return isUrgent();
    }

    @Override
    public void describe(Description to) {
        replay(tokens, to);
    }

    @Override
    public void label(Description to) {
        replay(label, to);
    }

    private void replay(byte[] bytes, Description to) {
        Cursor in = new Cursor(words);
        in.over(bytes, bytes.length);
        while (in.at < in.end) {
            replay(in.oneByte(), in, to);
        }
    }

    private static void replay(int token, Cursor in, Description to) {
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
            case Tokens.DESCRIBED -> to.value(in.described());
            case Tokens.KEY -> to.key(in.text());
            case Tokens.PARTY -> to.value(in.party());
            case Tokens.ASSIGN_VALUE -> to.assign(in.text(), new CommandDecoder(in).value());
            case Tokens.VALUES -> to.values(in.many(new CommandDecoder(in)::value));
            case Tokens.ENTRY -> to.entry(in.version(), in.described());
            case Tokens.LIST -> to.list(in.many(in::described));
            default -> throw new IllegalStateException("no token has the code " + token);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Recorded that
                && type.equals(that.type)
                && originalHash == that.originalHash
                && ((words == that.words && Arrays.equals(tokens, that.tokens))
                        || text().equals(that.text()));
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }

    @Override
    public String toString() {
        return text();
    }

    /** A stored message of the Byzantine generals' protocol. */
    static final class Order extends Recorded implements OralMessage {
        private final long instance;
        private final List<NodeId> path;
        private final Described plan;

        Order(String type, int has, Cursor in) {
            super(type, has, in);
            this.instance = in.signed();
            this.path = in.many(in::party);
            this.plan = in.described();
        }

        @Override
        public long instance() {
            return instance;
        }

        @Override
        public List<NodeId> path() {
            return path;
        }

        @Override
        public Described plan() {
            return plan;
        }
    }

    /** A stored entry that sets the members. */
    static final class Members extends Recorded implements MemberList {
        private final List<NodeId> members;

        Members(String type, int has, Cursor in) {
            super(type, has, in);
            this.members = in.many(in::party);
        }

        @Override
        public List<NodeId> members() {
            return members;
        }
    }
}
