package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * When acknowledged changes were committed at the latest, read from the trace a second time for the
 * judges.
 */
final class Commits {
    private final Map<Command, Set<Version>> executions = new HashMap<>();
    private final Map<Command, Integer> answers = new HashMap<>();
    private final Map<List<Object>, List<Long>> committedNanos = new HashMap<>();

    Commits(Result result) {
        for (Dossier part : result.judged().dossier().parts()) {
            Map<Version, Command> written = new HashMap<>();
            part.trace().of(Noted.class).forEach(noted -> see(noted, written));
        }
        result.operations().stream()
                .filter(Changes::acknowledged)
                .forEach(one -> answers.merge(one.command(), 1, Integer::sum));
    }

    private void see(Noted noted, Map<Version, Command> written) {
        if (noted.fact() instanceof Fact.Written write) {
            written.put(write.version(), write.command());
            executed(write.command(), write.version());
        } else if (noted.fact() instanceof Fact.Acknowledged enough
                && written.containsKey(enough.version())) {
            committed(written.get(enough.version()), enough.version(), noted);
        } else if (noted.fact() instanceof Fact.Apply apply
                && apply.effective()
                && apply.command() != null) {
            executed(apply.command(), apply.entry());
            committed(apply.command(), apply.entry(), noted);
        }
    }

    private void executed(Command command, Version version) {
        executions.computeIfAbsent(command, _ -> new HashSet<>()).add(version);
    }

    private void committed(Command command, Version version, Noted noted) {
        committedNanos
                .computeIfAbsent(List.of(command, version, noted.node()), _ -> new ArrayList<>())
                .add(noted.atNanos());
    }

    /** The moment at which the node that answered knew of the commit; else that of the answer. */
    long nanos(Operation change) {
        List<Long> moments = change.servedBy() == null
                ? List.of()
                : committedNanos.getOrDefault(
                        List.of(change.command(), change.version(), change.servedBy()), List.of());
        return moments.stream()
                .filter(nanos -> nanos >= change.invokedNanos())
                .reduce(change.returnedNanos(), Math::min);
    }

    /**
     * Whether its command was also executed without an answer, at a time that the history does not
     * show.
     */
    boolean mayRepeat(Operation change) {
        return executions.getOrDefault(change.command(), Set.of()).size()
                > answers.getOrDefault(change.command(), 0);
    }
}
