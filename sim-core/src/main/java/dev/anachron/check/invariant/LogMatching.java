package dev.anachron.check.invariant;

import dev.anachron.base.CommandWords;
import dev.anachron.base.Described;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.order.version.ByVersion;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Log Matching: logs that hold an entry of the same index and term are equal up to there. By
 * induction it is enough that an entry has one content and one predecessor wherever it is appended.
 */
public final class LogMatching extends Invariant {
    /** The first fact about an entry, with the term of the entry before it. */
    private record Seen(Noted noted, Described content, long termBefore) {}

    public LogMatching() {
        super(
                Promise.LOG_MATCHING,
                "Logs that share an entry of the same index and term are the same up to that entry.",
                List.of(Fact.Append.class),
                "no node noted an entry of its log");
    }

    @Override
    boolean readsLogs() {
        return true;
    }

    @Override
    Watch watch() {
        ByVersion<Seen> seen = new ByVersion<>();
        return (noted, replica) -> noted.fact() instanceof Fact.Append append
                ? see(noted, append, replica, seen)
                : null;
    }

    private static @Nullable Verdict see(
            Noted noted, Fact.Append append, LogState replica, ByVersion<Seen> all) {
        long index = append.entry().position();
        Fact.Append entry = replica.entry(index - 1);
        Version before = entry == null ? replica.base() : entry.entry();
        if (before.position() != index - 1) {
            return broken(
                    noted.node() + " appended " + append.entry() + " at "
                            + SimTime.moment(noted.atNanos()) + " although its log ended at "
                            + replica.lastIndex() + ".",
                    Evidence.of(noted));
        }
        long termBefore = before.epoch();
        Seen first = all.get(append.entry());
        if (first == null) {
            all.put(append.entry(), new Seen(noted, append.content(), termBefore));
            return null;
        }
        if (!first.content().equals(append.content())) {
            return differs(
                    noted,
                    first,
                    append.entry() + " is \"" + CommandWords.of(append.content()) + "\"",
                    "\"" + CommandWords.of(first.content()) + "\"");
        }
        return first.termBefore() == termBefore
                ? null
                : differs(
                        noted,
                        first,
                        append.entry() + " follows an entry of term " + termBefore,
                        "one of term " + first.termBefore());
    }

    private static Verdict differs(Noted noted, Seen first, String inThisLog, String inFirstLog) {
        return broken(
                "In the log of " + noted.node() + " (at " + SimTime.moment(noted.atNanos()) + ") "
                        + inThisLog + ", in that of " + first.noted().node() + " (at "
                        + SimTime.moment(first.noted().atNanos()) + ") " + inFirstLog + ".",
                Evidence.of(first.noted()),
                Evidence.of(noted));
    }
}
