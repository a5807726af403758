package dev.anachron.check.lock;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.TraceChecker;
import dev.anachron.check.Verdict;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The promise of fencing (Kleppmann, 2016): after a storage has accepted a write, it accepts none
 * with an older token. A late write that comes before the first write of the next holder keeps this
 * promise, but breaks {@link MutualExclusion}.
 */
public final class TokenOrder extends TraceChecker {
    private static final String NOTHING =
            "Nothing to judge: no write with an older token than one taken was sent.";

    public TokenOrder() {
        super(
                Promise.TOKEN_ORDER,
                "A storage that has taken a write takes none with an older fencing token.");
    }

    @Override
    public Verdict check(Dossier run) {
        if (!FencedWrites.anyTaken(run.trace())) {
            return Verdict.untested(NOTHING);
        }
        SortedMap<NodeId, Noted> newest = new TreeMap<>();
        long newestToken = 0;
        long taken = 0;
        boolean tested = false;
        for (TraceEvent event : run.trace().events()) {
            if (event instanceof Completed completed
                    && completed.command() instanceof Command.Write write
                    && write.fenced()) {
                tested |= write.token() < newestToken;
            } else if (event instanceof Noted noted && FencedWrites.isTaken(noted)) {
                Noted before = newest.put(noted.node(), noted);
                if (before != null && token(noted) < token(before)) {
                    return invalid(before, noted, run.history());
                }
                newestToken = Math.max(newestToken, token(noted));
                taken++;
            }
        }
        return tested
                ? Verdict.valid("The tokens of " + taken
                        + " writes never went back, although a write with an older one was sent.")
                : Verdict.untested(NOTHING);
    }

    private static long token(Noted noted) {
        return FencedWrites.command(noted).token();
    }

    private static Verdict invalid(Noted before, Noted late, History history) {
        return Verdict.invalid(
                late.node() + " took " + whose(late, history) + " with token " + token(late)
                        + " at "
                        + SimTime.moment(late.atNanos()) + ", after it had taken "
                        + whose(before, history) + " with token " + token(before) + " at "
                        + SimTime.moment(before.atNanos()) + ".",
                List.of(
                        FencedWrites.evidence(before, history),
                        FencedWrites.evidence(late, history)));
    }

    private static String whose(Noted noted, History history) {
        Command.Write write = FencedWrites.command(noted);
        Operation operation = FencedWrites.operation(noted, history);
        return (operation == null ? "a write " : operation.client() + "'s write ") + write.key()
                + "=" + write.value().text();
    }
}
