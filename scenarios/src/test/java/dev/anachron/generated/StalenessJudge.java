package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.ClientView;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.generated.Findings.Count;
import dev.anachron.history.Operation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stale reads and their staleness are at least those of a {@link Recount}, with and without the
 * trace. No read is stale for a change that its answer shows.
 */
final class StalenessJudge implements Judge {

    @Override
    public void judge(Result result, Findings findings) {
        long stale = 0;
        long longestNanos = 0;
        for (Recount object : result.recounted(findings)) {
            long before = stale;
            for (Operation read : object.reads()) {
                List<Operation> missed = object.missed(read);
                if (!missed.isEmpty()) {
                    stale++;
                    longestNanos = Math.max(
                            longestNanos, read.invokedNanos() - missed.get(0).returnedNanos());
                }
            }
            // A client may show its own writes even if its protocol stores nothing.
            if (stale > before
                    || object.reads().stream()
                            .anyMatch(read -> !read.client().equals(read.servedBy()))) {
                findings.compared(Count.STALE_READ, object.type(), stale > before);
            }
        }
        if (!findings.exempts(Exemption.LIES, result.hasLies())) {
            judgeEachRead(result, findings);
        }
        Dossier alone = Dossier.ofClients(ClientView.of(result.run().history()));
        atLeast((double) stale, "stale-reads", result, alone, findings);
        atLeast(SimTime.toMillis(longestNanos), "staleness.max", result, alone, findings);
        boolean oneCopy = result.is("linearizable", Status.VALID)
                || result.is("strict-serializable", Status.VALID);
        if (oneCopy && Result.measure("stale-reads", alone) > 0) {
            findings.defect("clients saw a stale read in a linearizable run", "");
        }
    }

    private static void judgeEachRead(Result result, Findings findings) {
        Commits commits = new Commits(result);
        Map<List<Object>, Long> said = new HashMap<>();
        for (ReadStaleness one : Staleness.of(result.judged().dossier())) {
            said.merge(name(one.read()), one.stale() ? one.staleNanos() : -1, Math::max);
        }
        for (Recount object : result.recounted(findings)) {
            boolean repeats = object.changes().stream().anyMatch(commits::mayRepeat);
            for (Operation read : object.reads()) {
                long staleNanos = said.getOrDefault(name(read), -1L);
                String detail = read.text() + " at " + read.invokedNanos() + " by " + staleNanos;
                if (staleNanos >= 0
                        && !mayLack(object, read, read.invokedNanos() - staleNanos, commits)) {
                    findings.defect("staleness is invented", detail);
                }
                Stream<Operation> missed = result.transactions()
                        ? overwritten(object, read, result)
                        : repeats || read.client().equals(read.servedBy())
                                ? Stream.empty()
                                : object.missed(read, commits::nanos).stream();
                if (missed.anyMatch(one -> read.invokedNanos() - commits.nanos(one) > staleNanos)) {
                    findings.defect("staleness does not reach back to the commit", detail);
                }
            }
        }
    }

    /**
     * The reads of one object within a transaction count as one, since a recount spells first
     * values differently.
     */
    private static List<Object> name(Operation read) {
        return List.of(read.id(), read.command().key());
    }

    /** The acknowledged transactions that had read the value of a read, and replaced it. */
    private static Stream<Operation> overwritten(Recount object, Operation read, Result result) {
        List<Operation> sources = sources(object, read, read.value());
        if (sources.size() != 1 || object.changes().stream().anyMatch(one -> !one.ok())) {
            return Stream.empty();
        }
        return object.changes().stream()
                .filter(one ->
                        Changes.before(one, read) && one.id() != sources.get(0).id())
                .filter(one ->
                        result.operations().get(one.id()).value() instanceof Value.Actions done
                                && done.actions().stream()
                                        .anyMatch(action -> action.kind() == Action.Kind.READ
                                                && action.key().equals(object.key())
                                                && action.value().equals(read.value())));
    }

    /** Whether an answer may lack a change that had begun by a moment. */
    private static boolean mayLack(
            Recount object, Operation read, long sinceNanos, Commits commits) {
        List<Operation> early = object.changes().stream()
                .filter(one -> one.invokedNanos() <= sinceNanos)
                .toList();
        if (object.type() == Recount.Type.COUNTER) {
            return sumMayLack(object, read, early, commits);
        }
        return early.stream()
                .anyMatch(change -> !shows(object, read, change)
                        && (commits.mayRepeat(change) || !isReplaced(object, read, change)));
    }

    /**
     * A sum lacks nothing if it has the early additions, and the others up to one that began before
     * the read ended.
     */
    private static boolean sumMayLack(
            Recount object, Operation read, List<Operation> early, Commits commits) {
        if (read.value() instanceof Value.Siblings
                || read.value().equals(Value.NIL)
                || object.changes().stream().anyMatch(commits::mayRepeat)) {
            return !early.isEmpty();
        }
        long sum = Changes.number(read.value());
        long ofEarly = early.stream().mapToLong(Recount::delta).sum();
        if (object.changes().stream().allMatch(one -> Recount.delta(one) == 1)) {
            return sum < ofEarly;
        }
        List<Operation> begun = object.changes().stream()
                .filter(one -> one.invokedNanos() < read.returnedNanos())
                .toList();
        return !early.isEmpty()
                && (sum != begun.stream().mapToLong(Recount::delta).sum()
                        || begun.stream().anyMatch(one -> !one.ok()));
    }

    /** Whether an answer is as a change has left its object, or its item. */
    private static boolean shows(Recount object, Operation read, Operation change) {
        Command command = change.command();
        if (command instanceof Command.Remove remove) {
            return ValuesJudge.parts(read.value()).noneMatch(remove.item()::equals);
        } else if (command instanceof Command.Delete) {
            return read.value().equals(Value.NIL);
        }
        return Recount.shows(read.value(), change)
                && (!(command instanceof Command.Append) || object.isUnique(change));
    }

    /** Whether an answer shows a change that began after this one had ended. */
    private static boolean isReplaced(Recount object, Operation read, Operation change) {
        Predicate<Operation> later = other -> Changes.before(change, other);
        if (object.type() == Recount.Type.REGISTER) {
            return Value.siblings(read.value()).stream()
                    .map(value -> sources(object, read, value))
                    .anyMatch(sources -> sources.stream()
                                    .anyMatch(later.and(one -> Changes.before(one, read)))
                            || (!sources.isEmpty()
                                    && !read.value().equals(Value.NIL)
                                    && sources.stream().allMatch(later.and(Operation::ok))));
        }
        return object.type() == Recount.Type.SET
                && object.changes().stream()
                        .filter(other -> other.command()
                                .argument()
                                .equals(change.command().argument()))
                        .filter(other -> other.ok() && other.invokedNanos() < read.returnedNanos())
                        .anyMatch(later.and(other -> shows(object, read, other)));
    }

    private static List<Operation> sources(Recount object, Operation read, Value value) {
        return object.changes().stream()
                .filter(one -> one.invokedNanos() < read.returnedNanos()
                        && Changes.argument(one.command()).orElse(Value.NIL).equals(value))
                .toList();
    }

    private static void atLeast(
            double counted, String measure, Result result, Dossier alone, Findings findings) {
        double said = result.judged().measure(measure);
        if (counted > 0 && !(said >= counted)) {
            findings.defect(
                    measure + (said == 0 ? " is 0 against the history" : " is too small"),
                    said + ", counted " + counted);
        }
        if (counted > 0 && !(Result.measure(measure, alone) >= counted)) {
            findings.defect(measure + " is too small without the trace", "counted " + counted);
        }
    }
}
