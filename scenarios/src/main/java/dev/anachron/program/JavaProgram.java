package dev.anachron.program;

import dev.anachron.base.SimTime;

import java.util.Map;

/**
 * A program in one Java source file that exchanges Maelstrom's messages, for
 * {@code protocol: program}. It runs inside Anachron, since a Java process for each start of a node
 * would be too slow for a hunt. Static fields are private to a node, and lost in a crash. It must
 * use no threads, and only the time and the random numbers given here.
 *
 * <p>JSON values are maps, lists, texts, {@code Long}, {@code Double}, {@code Boolean} and null.
 */
public abstract class JavaProgram {
    private final JavaGuest guest = JavaGuest.current();

    protected JavaProgram() {}

    /** A message arrives. The first one is {@code init}. */
    protected abstract void onMessage(String src, Map<String, Object> body);

    protected void onTimer(String name) {}

    protected final void send(String dest, Map<String, ?> body) {
        guest.send(dest, body);
    }

    /** Notes a fact, such as <code>{fact=commit, index=3}</code>. */
    protected final void note(Map<String, ?> fact) {
        guest.note(fact);
    }

    /** Lets a timer fire once, after this long. It replaces a timer of that name. */
    protected final void setTimer(String name, long delayMillis) {
        guest.timers.put(name, guest.nowNanos + Math.max(0, delayMillis) * SimTime.MILLI);
    }

    protected final void cancelTimer(String name) {
        guest.timers.remove(name);
    }

    /** The node's monotonic clock. */
    protected final long nowMillis() {
        return guest.nowNanos / SimTime.MILLI;
    }

    /** A random number from {@code least} to {@code most}. */
    protected final long random(long least, long most) {
        return guest.random.between(least, most);
    }
}
