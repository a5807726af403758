package dev.anachron.player;

import dev.anachron.base.SimTime;
import dev.anachron.player.Film.Window;

import java.util.List;

/**
 * The stretches of a run that a film shows. Every event is tested against them, so the methods use
 * loops, which are faster than streams.
 */
public record RecordingWindows(List<Window> windows) {
    static final Window ALWAYS = new Window(0, SimTime.NEVER, 0, 0);

    public long endNanos() {
        return windows.getLast().toNanos();
    }

    public boolean contain(long atNanos) {
        for (int i = 0; i < windows.size(); i++) {
            Window window = windows.get(i);
            if (window.fromNanos() <= atNanos && atNanos <= window.toNanos()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a window begins between two moments. Then a value that was valid all that time is
     * visible in it.
     */
    boolean beginBetween(long sinceNanos, long untilNanos) {
        for (int i = 0; i < windows.size(); i++) {
            Window window = windows.get(i);
            if (sinceNanos < window.fromNanos() && window.fromNanos() < untilNanos) {
                return true;
            }
        }
        return false;
    }
}
