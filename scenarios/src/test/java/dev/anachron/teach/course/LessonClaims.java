package dev.anachron.teach.course;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What each sentence of a lesson's answer claims, checked on the operations of a run. It asks no
 * checker, measure or expectation.
 */
final class LessonClaims {
    /**
     * A sentence of an answer.
     *
     * @param words a part of it that no derived answer has
     * @param variant the variant that it is about
     * @param holds whether it is true of that variant's run, given the whole answer as shown
     */
    record Claim(String words, String variant, BiPredicate<Judged, String> holds) {}

    static final Map<String, List<Claim>> ALL = Map.ofEntries(
            lesson(
                    "monotonic-reads",
                    new Claim(
                            "saw a new number",
                            "roaming",
                            (run, text) -> any(
                                    run,
                                    (a, b) -> goesBack(a, b)
                                            && a.client()
                                                    .owner()
                                                    .equals(b.client().owner())
                                            && text.contains(b.client().owner() + " saw")
                                            && !Objects.equals(a.servedBy(), b.servedBy()))),
                    never("stays with one replica", "sticky", LessonClaims::goesBack)),
            lesson(
                    "read-your-writes",
                    never(
                            "never miss your change",
                            "token-try-another",
                            (a, b) -> misses(a, b)
                                    && a.client().owner().equals(b.client().owner()))),
            lesson(
                    "consistency-levels",
                    new Claim(
                            "returns the newest value",
                            "strong",
                            (run, text) -> !any(run, LessonClaims::misses) && unanswered(run) > 0),
                    new Claim(
                            "promises nothing",
                            "eventual",
                            (run, text) -> any(run, LessonClaims::misses) && unanswered(run) == 0)),
            lesson(
                    "cap-partition",
                    new Claim(
                            "one of the two",
                            "strong",
                            (run, text) -> !any(run, LessonClaims::misses) && unanswered(run) > 0),
                    happens("whatever the nearest replica has", "eventual", LessonClaims::misses)),
            lesson(
                    "shopping-cart",
                    new Claim(
                            "If both are merged",
                            "dotted",
                            (run, text) -> lostItems(run) == 0 && returnedItems(run) == 1),
                    new Claim(
                            "If the last write wins",
                            "last-write-wins",
                            (run, text) -> lostItems(run) == 1)),
            lesson(
                    "comment-thread",
                    happens("saw the answer", "replicas", LessonClaims::missesTheQuestion),
                    never("With one log", "one-log", LessonClaims::missesTheQuestion)),
            lesson(
                    "one-then-zero",
                    happens("had to see it", "not-linearizable", LessonClaims::misses),
                    never("asks a second replica", "linearizable", LessonClaims::misses),
                    happens("a fair answer", "under-way", LessonClaims::goesBack)),
            lesson(
                    "raft-log-figure",
                    new Claim(
                            "All up to x=9",
                            "raft",
                            (run, text) -> done(run).size() == 3 && unanswered(run) == 1)),
            lesson(
                    "quorum-overlap",
                    new Claim("sees every finished write", "r3", (run, text) -> {
                        var cluster = run.variant().setup().cluster();
                        return text.contains("N = " + cluster.nodes().size() + ", W = "
                                        + cluster.settings().number("write-quorum") + " and R = "
                                        + cluster.settings().number("read-quorum"))
                                && !any(run, LessonClaims::misses)
                                && any(
                                        run,
                                        (a, b) -> goesBack(a, b)
                                                && text.contains(b.client().owner() + " read"));
                    }),
                    never("brings what it found", "abd", LessonClaims::goesBack)),
            lesson(
                    "lww-clock-skew",
                    happens(
                            "got times in the future",
                            "clock-ahead",
                            (a, b) ->
                                    // A version has the number of its node and a time in
                                    // microseconds.
                                    loses(a, b)
                                            && a.version().epoch() == 1
                                            && a.version().position() * 1000 > a.returnedNanos()),
                    never("numbers instead of times", "counted", LessonClaims::loses)),
            lesson(
                    "async-failover",
                    new Claim(
                            "were lost with it",
                            "async",
                            (run, text) -> any(
                                    run,
                                    (a, b) -> takesItsPlace(a, b)
                                            && stoppedBetween(run, a.servedBy(), a, b))),
                    never("one backup must have", "semi-sync", LessonClaims::takesItsPlace)),
            lesson(
                    "split-vote",
                    new Claim(
                            "nobody wins",
                            "equal",
                            (run, text) -> done(run).isEmpty()
                                    && run.dossier().timeline().leaderships().isEmpty()),
                    new Claim(
                            "With random ones",
                            "random",
                            (run, text) -> !done(run).isEmpty())),
            lesson(
                    "dethroned-leader",
                    new Claim(
                            "had been voted out",
                            "local",
                            (run, text) -> any(
                                    run,
                                    (a, b) -> misses(a, b)
                                            && !Objects.equals(a.servedBy(), b.servedBy())
                                            && text.contains(b.servedBy() + " did not know")
                                            && text.contains(
                                                    "told " + b.client().owner()))),
                    new Claim(
                            "asks a majority first",
                            "read-index",
                            (run, text) -> !any(run, LessonClaims::misses) && unanswered(run) > 0)),
            lesson(
                    "gc-pause-lock",
                    new Claim(
                            "was paused until",
                            "no-fencing",
                            (run, text) -> any(
                                    run,
                                    (a, b) -> a.command() instanceof Command.Write first
                                            && b.command() instanceof Command.Write late
                                            && late.token() < first.token()
                                            && a.returnedNanos() < b.returnedNanos()
                                            && text.contains(b.client().owner() + " was paused")
                                            && run.dossier()
                                                            .timeline()
                                                            .stop(
                                                                    b.client().owner(),
                                                                    a.returnedNanos())
                                                    != null)),
                    new Claim(
                            "refused that write",
                            "fencing",
                            (run, text) -> run.run().history().operations().stream()
                                    .anyMatch(one -> one.command() instanceof Command.Write
                                            && one.outcome() == Outcome.FAIL))),
            lesson(
                    "lost-update",
                    happens("read the same number", "read-committed", LessonClaims::sellTheSame),
                    never(
                            "aborted and repeated",
                            "snapshot-isolation",
                            LessonClaims::sellTheSame)));

    private LessonClaims() {}

    private static Map.Entry<String, List<Claim>> lesson(String name, Claim... claims) {
        return Map.entry(name, List.of(claims));
    }

    private static Claim happens(
            String words, String variant, BiPredicate<Operation, Operation> pair) {
        return new Claim(words, variant, (run, text) -> any(run, pair));
    }

    private static Claim never(
            String words, String variant, BiPredicate<Operation, Operation> pair) {
        return new Claim(words, variant, (run, text) -> !any(run, pair));
    }

    private static List<Operation> done(Judged run) {
        return run.run().history().operations().stream().filter(Operation::ok).toList();
    }

    private static long unanswered(Judged run) {
        return run.run().history().operations().stream()
                .filter(one -> !one.ok() && one.returnedNanos() < run.run().simulatedNanos())
                .count();
    }

    /** Whether two answered operations are related in this way. */
    private static boolean any(Judged run, BiPredicate<Operation, Operation> pair) {
        List<Operation> all = done(run);
        for (Operation a : all) {
            for (Operation b : all) {
                if (a.id() != b.id() && pair.test(a, b)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean laterButOlder(Operation a, Operation b) {
        return a.returnedNanos() < b.invokedNanos()
                && b.version().compareTo(a.version()) < 0
                && a.command().key().equals(b.command().key());
    }

    private static boolean misses(Operation write, Operation read) {
        return !write.isRead() && read.isRead() && laterButOlder(write, read);
    }

    private static boolean missesTheQuestion(Operation a, Operation b) {
        return a.client().owner().equals(b.client().owner())
                && a.precedes(b)
                && a.command().key().equals("b")
                && !a.value().equals(Value.NIL)
                && b.command().key().equals("a")
                && b.value().equals(Value.NIL);
    }

    private static boolean goesBack(Operation a, Operation b) {
        return a.isRead() && b.isRead() && laterButOlder(a, b);
    }

    private static boolean loses(Operation a, Operation b) {
        return !a.isRead() && !b.isRead() && laterButOlder(a, b);
    }

    /**
     * Whether a later write got a place in the log that is not after that of an acknowledged one.
     */
    private static boolean takesItsPlace(Operation a, Operation b) {
        return !a.isRead()
                && !b.isRead()
                && a.returnedNanos() < b.returnedNanos()
                && a.version().epoch() < b.version().epoch()
                && b.version().position() <= a.version().position() + 1
                && !Objects.equals(a.servedBy(), b.servedBy());
    }

    private static boolean stoppedBetween(
            Judged run, @Nullable NodeId node, Operation a, Operation b) {
        return run.dossier().timeline().stops().stream()
                .anyMatch(stop -> stop.began().node().equals(node)
                        && a.invokedNanos() < stop.fromNanos()
                        && stop.fromNanos() < b.returnedNanos());
    }

    private static boolean sellTheSame(Operation a, Operation b) {
        return a.value() instanceof Value.Actions one
                && b.value() instanceof Value.Actions other
                && one.actions().stream()
                        .filter(action -> action.kind().writes())
                        .anyMatch(sale -> other.actions().stream().anyMatch(sameAs(sale)));
    }

    private static Predicate<Action> sameAs(Action sale) {
        return other -> other.kind().writes()
                && other.key().equals(sale.key())
                && other.value().equals(sale.value());
    }

    private static List<Value> lastCart(Judged run) {
        return Value.items(done(run).stream()
                .filter(Operation::isRead)
                .reduce((before, last) -> last)
                .orElseThrow()
                .value());
    }

    private static long lostItems(Judged run) {
        List<Value> cart = lastCart(run);
        long read = lastReadNanos(run);
        List<Command> asked = run.run().history().operations().stream()
                .filter(one -> one.invokedNanos() <= read)
                .map(Operation::command)
                .toList();
        return done(run).stream()
                .filter(one -> one.command() instanceof Command.Insert put
                        && !cart.contains(put.item())
                        && !asked.contains(new Command.Remove(put.key(), put.item()))
                        && one.returnedNanos() < read)
                .count();
    }

    private static long returnedItems(Judged run) {
        List<Value> cart = lastCart(run);
        long read = lastReadNanos(run);
        return done(run).stream()
                .filter(one -> one.command() instanceof Command.Remove out
                        && cart.contains(out.item())
                        && one.returnedNanos() < read)
                .count();
    }

    private static long lastReadNanos(Judged run) {
        return done(run).stream()
                .filter(Operation::isRead)
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElseThrow();
    }
}
