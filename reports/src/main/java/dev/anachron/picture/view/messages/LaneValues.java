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
import dev.anachron.report.SimilarViolations;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.Shortening;
import dev.anachron.trace.ClusterTimeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that the lanes of a diagram show: those that a drawn request or sender had, or that make a request wrong. */
final class LaneValues {
    private static final int KEYS = 2;
    private static final int LETTERS = 22;
    private static final int FEW_LETTERS = 16;

    /** @param whole {@code key=value}; empty if it is gone or not shown */
    record Shown(String key, String whole, Phrase label) {}

    static final Shown OTHERS = new Shown("", "", Phrase.of("···", ""));

    private final Interval time;
    private final ClusterTimeline timeline;
    private final List<String> keys;
    private final List<HeldSpans> held;
    private final Set<String> relevant = new TreeSet<>();

    LaneValues(MessageDiagram diagram, Interval time) {
        this.time = time;
        this.timeline = diagram.judged().dossier().timeline();
        this.keys = diagram.requests().stream()
                .map(Operation::command)
                .filter(command -> !command.locks() && !(command instanceof Command.Transaction))
                .map(Command::key)
                .distinct()
                .limit(KEYS)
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
        relevant.removeAll(backlog(judged.run().history()));
        requests.forEach(request -> relevant.add(whole(request)));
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
                        .map(nanos -> whole(spans, nanos)))
                .collect(Collectors.toCollection(TreeSet::new));
        return writes.stream()
                .filter(write -> overlapping.contains(write.id()))
                .map(LaneValues::whole)
                .filter(coming::contains)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String whole(Operation request) {
        Value value =
                request.command() instanceof Command.Write write ? write.value() : request.value();
        return ValueColours.text(request.command().key(), value);
    }

    /** A write is beaten by the value that replaces it, or by one that stays. */
    private void showWinners(Operation lost) {
        showValuesAt(time.toNanos());
        for (HeldSpans spans : held) {
            spans.values().keySet().stream()
                    .filter(nanos -> whole(spans, nanos - 1).equals(whole(lost)))
                    .forEach(nanos -> relevant.add(whole(spans, nanos)));
        }
    }

    private void showValuesAt(long nanos) {
        held.forEach(spans -> relevant.add(whole(spans, nanos)));
    }

    /** The values that this node had at that moment are shown wherever they occur. */
    void showValuesAt(NodeId node, long nanos) {
        of(node).forEach(spans -> relevant.add(whole(spans, nanos)));
    }

    Stream<HeldSpans> of(NodeId lane) {
        return held.stream().filter(spans -> spans.node().equals(lane));
    }

    private static String whole(HeldSpans object, long nanos) {
        Map.Entry<Long, String> step = object.values().floorEntry(nanos);
        return step == null || step.getValue().isEmpty()
                ? ""
                : object.key() + "=" + step.getValue();
    }

    /** A lane's own objects, or those that it keeps as hints. All values that are not shown become {@link #OTHERS}. */
    List<Shown> at(NodeId lane, long nanos, boolean hints) {
        List<Shown> shown = new ArrayList<>();
        boolean others = false;
        for (HeldSpans spans : of(lane).filter(any -> any.hint() == hints).toList()) {
            String whole = whole(spans, nanos);
            if (whole.isEmpty()) {
                boolean had = !whole(spans, time.fromNanos()).isEmpty()
                        || spans.values().subMap(time.fromNanos(), nanos).keySet().stream()
                                .map(at -> whole(spans, at))
                                .anyMatch(old ->
                                        !old.isEmpty() && (!hints || relevant.contains(old)));
                String gone = hints ? "hint gone" : "no " + spans.key();
                if (had && !isStarting(spans, nanos)) {
                    shown.add(new Shown(spans.key(), "", Phrase.of(gone)));
                }
            } else if (relevant.contains(whole)) {
                Phrase label = label(whole).map(form -> hints ? "hint " + form : form);
                shown.add(new Shown(spans.key(), whole, label));
            } else {
                others |= !hints;
            }
        }
        shown.addAll(others ? List.of(OTHERS) : List.of());
        return shown;
    }

    /** A node that has just restarted reports its value only after its first handler. */
    private boolean isStarting(HeldSpans object, long nanos) {
        Long next = object.values().higherKey(nanos);
        return next != null
                && next - nanos < SimTime.MILLI
                && timeline.stop(object.node(), nanos - 1) != null;
    }

    /** A text such as {@code x=value}, shortened so that it differs from the other values. The only key may be left out. */
    Phrase label(String whole) {
        int key = whole.indexOf('=') + 1;
        String full = Shortening.among(relevant, whole, key + LETTERS);
        String brief = Shortening.among(relevant, whole, key + FEW_LETTERS);
        boolean alone = keys.size() == 1 && brief.startsWith(keys.getFirst() + "=");
        return Phrase.of(full, full, brief, alone ? brief.substring(key) : brief);
    }
}
