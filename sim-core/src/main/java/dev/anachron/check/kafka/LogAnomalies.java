package dev.anachron.check.kafka;

import dev.anachron.base.LogRequest;
import dev.anachron.base.LogRequest.Entry;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the anomalies of jepsen.tests.kafka that need no transactions, under their names there, and
 * messages that were polled and then lost. Offsets may be sparse, and a poll may be old. Committed
 * offsets are not judged.
 */
final class LogAnomalies {
    private final History history;
    private final List<Operation> polls = new ArrayList<>();
    private final List<Known> sent = new ArrayList<>();
    private final List<Known> polled = new ArrayList<>();
    private final Map<Message, List<Operation>> sends = new LinkedHashMap<>();
    private final Map<String, NavigableMap<Long, Known>> logs = new TreeMap<>();

    /** An entry, with the operation whose answer has it. */
    private record Known(Entry entry, Operation by) {
        Message message() {
            return new Message(entry.key(), entry.message());
        }

        String text() {
            return entry.message().text() + " at offset " + entry.offset() + " of " + entry.key();
        }
    }

    private record Message(String key, Value value) {}

    /** One client's view of one log. */
    private record View(NodeId client, String key) {}

    LogAnomalies(History history) {
        this.history = history;
        for (Operation operation : history.operations()) {
            if (operation.command() instanceof LogRequest.Send send) {
                sends.computeIfAbsent(
                                new Message(send.key(), send.message()), _ -> new ArrayList<>())
                        .add(operation);
                if (operation.ok() && operation.value() instanceof Value.Int offset) {
                    sent.add(new Known(
                            new Entry(send.key(), offset.number(), send.message()), operation));
                }
            } else if (operation.ok() && operation.command() instanceof LogRequest.Poll) {
                polls.add(operation);
                Entry.of(operation.value())
                        .forEach(entry -> polled.add(new Known(entry, operation)));
            }
        }
    }

    Verdict verdict() {
        return offsetConflict()
                .or(this::unsentMessage)
                .or(this::orderOfSends)
                .or(this::orderOfPolls)
                .or(this::lostMessage)
                .orElseGet(() -> polled.isEmpty()
                        ? Verdict.untested("No poll returned a message.")
                        : Verdict.validFor(
                                sent.size(),
                                "acknowledged message",
                                "has one offset, and no poll skipped one or went back."));
    }

    private Optional<Verdict> offsetConflict() {
        Map<Message, Known> places = new LinkedHashMap<>();
        for (Known known : Stream.concat(sent.stream(), polled.stream()).toList()) {
            Known holder = log(known.entry.key()).putIfAbsent(known.entry.offset(), known);
            if (holder != null && !holder.entry.equals(known.entry)) {
                return anomaly(
                        "Inconsistent offsets: " + holder.by.client().owner() + " was told of "
                                + holder.text() + ", and " + known.by.client().owner() + " of "
                                + known.entry.message().text() + " there.",
                        holder.by,
                        known.by);
            }
            Known first = places.putIfAbsent(known.message(), known);
            if (first != null
                    && !first.entry.equals(known.entry)
                    && sendsOf(known).size() < 2) {
                return anomaly(
                        "Duplicate: " + first.text() + " was sent once, and is at offset "
                                + known.entry.offset() + ", too.",
                        first.by,
                        known.by);
            }
        }
        return Optional.empty();
    }

    private Optional<Verdict> unsentMessage() {
        for (Known known : polled) {
            List<Operation> attempts = sendsOf(known);
            if (attempts.isEmpty()) {
                return anomaly(
                        "A poll returned " + known.text() + ", which no client sent there.",
                        known.by);
            } else if (attempts.stream().allMatch(send -> send.outcome() == Outcome.FAIL)) {
                return anomaly(
                        "Aborted read (G1a): a poll returned " + known.text()
                                + ", whose send failed.",
                        attempts.getFirst(),
                        known.by);
            }
        }
        return Optional.empty();
    }

    private Optional<Verdict> orderOfSends() {
        Map<View, Known> last = new LinkedHashMap<>();
        for (Known known : sent) {
            Known before = last.put(new View(known.by.client(), known.entry.key()), known);
            if (before != null && before.entry.offset() > known.entry.offset()) {
                return anomaly(
                        "Nonmonotonic send: " + known.by.client().owner() + " sent " + before.text()
                                + ", and later got offset " + known.entry.offset() + ".",
                        before.by,
                        known.by);
            }
        }
        return Optional.empty();
    }

    /** A poll may begin before its offset, unless it goes on where the client's last one ended. */
    private Optional<Verdict> orderOfPolls() {
        Map<View, Known> last = new LinkedHashMap<>();
        for (Operation poll : polls) {
            Map<String, Long> asked = ((LogRequest.Poll) poll.command()).offsets();
            for (Entry entry : Entry.of(poll.value())) {
                Known before =
                        last.put(new View(poll.client(), entry.key()), new Known(entry, poll));
                long from = asked.getOrDefault(entry.key(), entry.offset());
                if (before != null
                        && (before.by.id() == poll.id() || before.entry.offset() + 1 == from)) {
                    from = before.entry.offset() + 1;
                    if (entry.offset() < from) {
                        return anomaly(
                                "Nonmonotonic poll: " + poll.client().owner() + " got offset "
                                        + entry.offset() + " of " + entry.key() + " after offset "
                                        + before.entry.offset() + ".",
                                before.by,
                                poll);
                    }
                }
                Map.Entry<Long, Known> next = log(entry.key()).ceilingEntry(from);
                if (next != null && next.getKey() < entry.offset()) {
                    return anomaly(
                            "Skip: " + poll.client().owner() + " polled offset " + entry.offset()
                                    + " without " + next.getValue().text() + ".",
                            next.getValue().by,
                            poll);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * A message is lost if the final polls lack it at every node. A node that did not answer may
     * have what was polled before.
     */
    private Optional<Verdict> lostMessage() {
        boolean allAnswered = history.operations().stream()
                .noneMatch(operation -> history.isFinal(operation) && !operation.ok());
        Set<Entry> kept = new LinkedHashSet<>();
        polled.stream()
                .filter(known -> history.isFinal(known.by) || !allAnswered)
                .forEach(known -> kept.add(known.entry));
        Map<String, Operation> emptyFinalPolls = new TreeMap<>();
        polls.stream()
                .filter(poll -> history.isFinal(poll) && Value.isEmpty(poll.value()))
                .forEach(poll -> emptyFinalPolls.put(poll.command().key(), poll));
        for (Known known : Stream.concat(sent.stream(), polled.stream()).toList()) {
            Operation end = emptyFinalPolls.get(known.entry.key());
            if (end != null && known.by.precedes(end) && !kept.contains(known.entry)) {
                return anomaly(
                        "Lost write: " + known.text() + " was "
                                + (known.by.command().readsOnly() ? "polled" : "acknowledged")
                                + ", and no final poll returned it.",
                        known.by,
                        end);
            }
        }
        return Optional.empty();
    }

    private NavigableMap<Long, Known> log(String key) {
        return logs.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    private List<Operation> sendsOf(Known known) {
        return sends.getOrDefault(known.message(), List.of());
    }

    private static Optional<Verdict> anomaly(String reason, Operation... proof) {
        return Optional.of(Verdict.invalid(
                reason, Stream.of(proof).distinct().map(Evidence::of).toList()));
    }
}
