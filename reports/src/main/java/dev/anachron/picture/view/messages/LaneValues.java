package dev.anachron.picture.view.messages;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.lost.Losses;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.player.HeldSpans;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.Shortening;
import dev.anachron.report.violation.SimilarViolations;
import dev.anachron.trace.ClusterTimeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses and labels the values that the lanes of a diagram show: those that a drawn request or
 * sender had, or that show why a request was wrong. All other values appear as {@link #OTHERS}.
 */
final class LaneValues {
    private static final int MAX_KEYS = 2;
    private static final int LETTERS = 22;
    private static final int FEW_LETTERS = 16;

    /** @param whole {@code key=value}; empty if it is gone or not shown */
    record Shown(String key, String whole, Phrase label) {}

    static final Shown OTHERS = new Shown("", "", Phrase.of("···", ""));

    private final Interval time;
    private final ClusterTimeline timeline;
    private final List<String> keys;
    private final List<HeldSpans> held;
    private final Set<String> shownValues = new TreeSet<>();

    LaneValues(MessageDiagram diagram, Interval time) {
        this.time = time;
        this.timeline = diagram.judged().dossier().timeline();
        this.keys = diagram.requests().stream()
                .map(Operation::command)
                .filter(command -> !command.locks() && !(command instanceof Command.Transaction))
                .map(Command::key)
                .distinct()
                .limit(MAX_KEYS)
                .sorted()
                .toList();
        Judged judged = diagram.judged();
        List<HeldSpans> all = keys.isEmpty()
                ? List.of()
                : HeldSpans.of(judged.dossier(), judged.run(), keys, time);
        this.held = keys.stream()
                .flatMap(key -> all.stream().filter(spans -> spans.key().equals(key)))
                .toList();
        diagram.arrows().forEach(arrow -> showValuesAt(arrow.from(), arrow.sentNanos()));
        showValuesAt(time.fromNanos());
        diagram.exchanges().stream()
                .filter(exchange -> exchange.cause() instanceof Cause.Moment)
                .forEach(exchange -> showValuesAt(exchange.cause().fromNanos()));
        List<Operation> requests = diagram.requests();
        List<Operation> stale = held.isEmpty()
                ? List.of()
                : SimilarViolations.staleReads(judged.dossier())
                        .filter(requests::contains)
                        .toList();
        stale.forEach(read -> showValuesAt(read.invokedNanos()));
        shownValues.removeAll(backlog(judged.run().history()));
        requests.forEach(request -> shownValues.add(keyAndValue(request)));
        // Without the write that it missed, only the newer values show why a read is stale.
        stale.stream()
                .filter(read -> requests.stream()
                        .noneMatch(request -> !request.isRead() && request.precedes(read)))
                .forEach(read -> showValuesAt(read.invokedNanos()));
        if (!held.isEmpty()) {
            Losses.writes(judged.dossier()).stream()
                    .filter(requests::contains)
                    .forEach(this::showWinners);
        }
    }

    /** The values of overlapping writes that reach a node meanwhile. They would fill the lanes. */
    private Set<String> backlog(History history) {
        List<Operation> writes = history.operations().stream()
                .filter(operation -> operation.command() instanceof Command.Write
                        && operation.invokedNanos() <= time.toNanos()
                        && keys.contains(operation.command().key()))
                .toList();
        Set<Integer> overlapping = Overlaps.among(writes);
        Set<String> coming = held.stream()
                .flatMap(spans -> spans.values().tailMap(time.fromNanos(), false).keySet().stream()
                        .map(nanos -> keyAndValue(spans, nanos)))
                .collect(Collectors.toCollection(TreeSet::new));
        return writes.stream()
                .filter(write -> overlapping.contains(write.id()))
                .map(LaneValues::keyAndValue)
                .filter(coming::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String keyAndValue(Operation request) {
        Value value =
                request.command() instanceof Command.Write write ? write.value() : request.value();
        return ValueColours.text(request.command().key(), value);
    }

    /**
     * Shows the values that beat a lost write: those that replaced it, and those that the nodes
     * have in the end.
     */
    private void showWinners(Operation lost) {
        showValuesAt(time.toNanos());
        for (HeldSpans spans : held) {
            spans.values().keySet().stream()
                    .filter(nanos -> keyAndValue(spans, nanos - 1).equals(keyAndValue(lost)))
                    .forEach(nanos -> shownValues.add(keyAndValue(spans, nanos)));
        }
    }

    private void showValuesAt(long nanos) {
        held.forEach(spans -> shownValues.add(keyAndValue(spans, nanos)));
    }

    /** The values that this node had at that moment are shown wherever they occur. */
    void showValuesAt(NodeId node, long nanos) {
        of(node).forEach(spans -> shownValues.add(keyAndValue(spans, nanos)));
    }

    Stream<HeldSpans> of(NodeId lane) {
        return held.stream().filter(spans -> spans.node().equals(lane));
    }

    private static String keyAndValue(HeldSpans object, long nanos) {
        Map.Entry<Long, String> step = object.values().floorEntry(nanos);
        return step == null || step.getValue().isEmpty()
                ? ""
                : object.key() + "=" + step.getValue();
    }

    /**
     * A lane's own objects, or those that it keeps as hints. All values that are not shown become
     * {@link #OTHERS}.
     */
    List<Shown> at(NodeId lane, long nanos, boolean hints) {
        List<Shown> shown = new ArrayList<>();
        boolean others = false;
        for (HeldSpans spans : of(lane).filter(any -> any.hint() == hints).toList()) {
            String whole = keyAndValue(spans, nanos);
            if (whole.isEmpty()) {
                boolean hadValue = !keyAndValue(spans, time.fromNanos()).isEmpty()
                        || spans.values().subMap(time.fromNanos(), nanos).keySet().stream()
                                .map(at -> keyAndValue(spans, at))
                                .anyMatch(old ->
                                        !old.isEmpty() && (!hints || shownValues.contains(old)));
                String gone = hints ? "hint gone" : "no " + spans.key();
                if (hadValue && !isStarting(spans, nanos)) {
                    shown.add(new Shown(spans.key(), "", Phrase.of(gone)));
                }
            } else if (shownValues.contains(whole)) {
                Phrase label = label(whole).map(form -> hints ? "hint " + form : form);
                shown.add(new Shown(spans.key(), whole, label));
            } else {
                others |= !hints;
            }
        }
        shown.addAll(others ? List.of(OTHERS) : List.of());
        return shown;
    }

    /** Whether the node has just restarted, and so has not reported its value yet. */
    private boolean isStarting(HeldSpans object, long nanos) {
        Long next = object.values().higherKey(nanos);
        return next != null
                && next - nanos < SimTime.MILLI
                && timeline.stop(object.node(), nanos - 1) != null;
    }

    /**
     * A text such as {@code x=value}, shortened so that it differs from the other values. The only
     * key may be left out.
     */
    Phrase label(String whole) {
        int valueStart = whole.indexOf('=') + 1;
        String full = Shortening.among(shownValues, whole, valueStart + LETTERS);
        String brief = Shortening.among(shownValues, whole, valueStart + FEW_LETTERS);
        boolean alone = keys.size() == 1 && brief.startsWith(keys.getFirst() + "=");
        return Phrase.of(full, full, brief, alone ? brief.substring(valueStart) : brief);
    }
}
