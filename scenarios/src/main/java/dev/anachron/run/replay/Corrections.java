package dev.anachron.run.replay;

import dev.anachron.engine.Run;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Response;
import dev.anachron.spi.SessionMessage;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the corrections of Anachron that explain why a stored run differs from a new one. */
final class Corrections {
    private Corrections() {}

    /**
     * A sentence for each.
     *
     * @param parting the first difference; empty if the stored trace cannot be read
     */
    static List<String> of(Run now, Optional<TraceDivergence> parting) {
        return Stream.of(
                        restarts(now, parting),
                        duplicates(now, parting),
                        redirects(now, parting),
                        lostChanges(now, parting))
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> duplicates(Run now, Optional<TraceDivergence> parting) {
        boolean duplicated = hasDuplicates(now);
        return now.history().operations().stream()
                .filter(one -> duplicated && one.outcome() == Outcome.INFO && !one.isRead())
                .filter(one ->
                        parting.isPresent() && parting.get().atNanos() == one.returnedNanos())
                .limit(1)
                .map(
                        one -> one.text()
                                + " now has an unknown outcome, since a duplicate of its request may take effect; earlier releases took it for failed")
                .toList();
    }

    private static boolean hasDuplicates(Run run) {
        return run.faults().stream()
                .anyMatch(fault -> fault.type() == FaultType.DUPLICATION && fault.hadEffect());
    }

    private static List<String> lostChanges(Run now, Optional<TraceDivergence> parting) {
        if (parting.isEmpty() || !hasDuplicates(now)) {
            return List.of();
        }
        return now.trace()
                .of(Sent.class)
                .filter(sent -> sent.atNanos() == parting.get().atNanos()
                        && sent.message() instanceof SessionMessage.Connect)
                .limit(1)
                .map(
                        sent -> sent.from()
                                + " now notices that the news of a change was lost; in earlier releases a duplicate hid that")
                .toList();
    }

    private static List<String> redirects(Run now, Optional<TraceDivergence> parting) {
        if (parting.isEmpty()) {
            return List.of();
        }
        long atNanos = parting.get().atNanos();
        boolean bothRedirect = Stream.of(parting.get().first(), parting.get().second())
                .allMatch(lines -> !lines.isEmpty() && lines.get(0).atNanos() == atNanos);
        return now.trace()
                .of(Sent.class)
                .filter(sent -> bothRedirect && sent.atNanos() == atNanos)
                .filter(sent -> sent.message() instanceof Response.Redirect redirect
                        && redirect.leader() == null)
                .limit(1)
                .map(sent ->
                        "a removed Raft server now forgets a silent leader; in earlier releases "
                                + sent.from() + " would have sent clients there for ever")
                .toList();
    }

    private static List<String> restarts(Run now, Optional<TraceDivergence> parting) {
        return now.faults().stream()
                .filter(fault ->
                        fault.type() == FaultType.RESTART && fault.effects().containsKey("crashes"))
                .filter(fault -> parting.isEmpty() || parting.get().atNanos() == fault.atNanos())
                .limit(1)
                .map(
                        fault -> fault.strike()
                                + " now restarts running nodes, too; earlier releases started only crashed ones")
                .toList();
    }
}
