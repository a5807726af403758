package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.ObjectKind;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Tries the store's own order as the linearization of one object. An outage leaves hundreds of
 * changes of unknown outcome, which is too many for a search, but the log has those that took
 * effect.
 *
 * <p>The store is not trusted: it only proposes calls to a {@link Linearization}. If its order
 * fails, another may fit.
 */
final class LogOrder {
    private static final Question<Map<String, List<Command>>> APPLIED = LogOrder::applied;

    private final List<Call> calls;
    private final ObjectKind kind;

    /** The number of unanswered changes that may still be tried. */
    private long tries;

    private LogOrder(List<Call> calls, Budget budget) {
        this.calls = calls.stream()
                .sorted(Comparator.comparingLong(Call::invokedNanos))
                .toList();
        this.kind = Call.kind(calls);
        this.tries = budget.configurations();
    }

    /** Whether the log or the versions prove these operations on one object linearizable. */
    static boolean proves(List<Operation> operations, Dossier run, Budget budget) {
        Operation first = operations.getFirst();
        List<Command> log = run.part(first).answer(APPLIED).get(first.command().key());
        Map<Integer, Version> versions = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (!operation.version().equals(Version.NONE)) {
                versions.put(operation.id(), operation.version());
            }
        }
        if (log == null && versions.isEmpty()) {
            return false;
        }
        LogOrder order = new LogOrder(Call.of(operations), budget);
        return (log != null && order.fitsLog(log))
                || (!versions.isEmpty() && order.fitsVersions(versions));
    }

    /**
     * By object, the changes in the log. If logs have diverged, the later epoch has replaced the
     * earlier one.
     */
    private static Map<String, List<Command>> applied(Dossier part) {
        SortedMap<Long, Fact.Apply> log = new TreeMap<>();
        for (Noted noted : part.trace().events().noted(Fact.Apply.class)) {
            Fact.Apply apply = (Fact.Apply) noted.fact();
            log.merge(
                    apply.entry().position(),
                    apply,
                    (left, right) -> left.entry().epoch() < right.entry().epoch() ? right : left);
        }
        Map<String, List<Command>> byKey = new LinkedHashMap<>();
        for (Fact.Apply apply : log.values()) {
            Command command = apply.command();
            if (apply.effective() && command != null) {
                byKey.computeIfAbsent(command.key(), _ -> new ArrayList<>()).add(command);
            }
        }
        return byKey;
    }

    private boolean fitsLog(List<Command> log) {
        Linearization order = new Linearization(kind, calls);
        for (Command command : log) {
            if (command.matches(order.state())) {
                order.execute(command);
            }
        }
        return order.isComplete();
    }

    /** Only answers have versions, so the unanswered changes between them are guessed. */
    private boolean fitsVersions(Map<Integer, Version> versions) {
        Linearization order = new Linearization(kind, calls);
        List<Integer> unanswered = places(false);
        List<Integer> answered = new ArrayList<>(places(true));
        // Of one version, the change comes first, and then the reads, which tell its value.
        answered.sort(Comparator.comparing((Integer place) ->
                        versions.getOrDefault(calls.get(place).operation(), Version.NONE))
                .thenComparing(place -> calls.get(place).observes())
                .thenComparing(place -> calls.get(place).needs() == null));
        for (int place : answered) {
            order.add(place);
            if (!order.has(place)) {
                prepare(place, unanswered, order);
                order.add(place);
            }
            if (!order.has(place)) {
                return false;
            }
        }
        return order.isComplete();
    }

    private List<Integer> places(boolean certain) {
        return IntStream.range(0, calls.size())
                .filter(place -> calls.get(place).certain() == certain)
                .boxed()
                .toList();
    }

    /** Adds unanswered changes until a call fits. */
    private void prepare(int place, List<Integer> unanswered, Linearization order) {
        for (int change : unanswered) {
            if (!order.isOpen(change) || --tries < 0) {
                return;
            }
            if (!order.has(change) && helps(calls.get(change).command(), place, order)) {
                order.add(change);
                if (order.has(place) || order.fits(place, order.state())) {
                    return;
                }
            }
        }
    }

    /** Whether a change brings the object closer to the value that a call needs. */
    private boolean helps(Command change, int place, Linearization order) {
        Value held = order.state();
        Value needed = calls.get(place).needs();
        if (change instanceof Command.Add add && needed instanceof Value.Int sum) {
            long lacking = sum.number() - Operations.number(held);
            return Long.signum(add.delta()) == Long.signum(lacking)
                    && Math.abs(add.delta()) <= Math.abs(lacking);
        }
        Value item = Operations.setItem(change);
        if (item != null) {
            boolean inserts = change instanceof Command.Insert;
            return Value.Items.of(held).has(item) != inserts
                    && Value.Items.of(Objects.requireNonNullElse(needed, held)).has(item)
                            == inserts;
        }
        return !kind.hasItems() && order.fits(place, change.appliedTo(held));
    }
}
