package dev.anachron.picture.view.summary;

import dev.anachron.base.SimTime;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.Moment.Weight;
import dev.anachron.report.messages.Arrow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Chooses the few {@link Panel}s of a {@link LanePicture}. It makes moments of the story's
 * operations, adds those of the nodes, merges close ones, and drops the least important until they
 * fit.
 */
final class Panels {
    static final int AT_MOST = 4;

    /** Moments closer than this always share a panel. */
    static final long NEAR = SimTime.MILLI;

    /** Moments closer than this share a panel if there are too many. */
    private static final long MERGE_NANOS = 12 * SimTime.MILLI;

    private static final long MIN_PANEL_NANOS = 2 * SimTime.MILLI;

    /** The labels of this many operations fit side by side, into all panels together. */
    private static final int OPERATIONS_ACROSS = 16;

    private static final int OPERATIONS_IN_ONE = 8;

    private Panels() {}

    /** Whether no panel would have more operations than its width can label. */
    static boolean fit(KeyEvents keyEvents) {
        List<Panel> panels = of(keyEvents, new NodeMoments(keyEvents).moments);
        return panels.stream()
                .mapToLong(panel -> keyEvents.calls().stream()
                        .filter(call ->
                                panel.has(call.invokedNanos()) || panel.has(call.returnedNanos()))
                        .count())
                .allMatch(calls ->
                        calls <= Math.min(OPERATIONS_IN_ONE, OPERATIONS_ACROSS / panels.size()));
    }

    static List<Panel> of(KeyEvents keyEvents, List<Moment> nodeMoments) {
        List<Moment> all = new ArrayList<>(nodeMoments);
        if (keyEvents.subject().feats().isEmpty()) {
            keyEvents.calls().forEach(call -> all.addAll(moments(keyEvents, call, nodeMoments)));
        }
        all.sort(Comparator.comparingLong(Moment::from).thenComparingLong(Moment::to));
        List<Moment> moments = merged(all);
        while (moments.size() > AT_MOST) {
            omitOne(moments);
        }
        return IntStream.range(0, moments.size())
                .mapToObj(i -> panel(moments, i, keyEvents.records().film().endNanos()))
                .toList();
    }

    private static void omitOne(List<Moment> moments) {
        Moment least = Collections.min(moments, Comparator.comparing(Moment::weight));
        int near = nearest(moments);
        if (least.weight() != Weight.EXTRA && gap(moments, near) <= MERGE_NANOS) {
            moments.set(near, moments.get(near).with(moments.remove(near + 1)));
        } else {
            moments.remove(least);
        }
    }

    private static List<Moment> merged(List<Moment> moments) {
        List<Moment> merged = new ArrayList<>();
        for (Moment moment : moments) {
            int last = merged.size() - 1;
            if (last >= 0 && moment.from() - merged.get(last).to() <= NEAR) {
                merged.set(last, merged.get(last).with(moment));
            } else {
                merged.add(moment);
            }
        }
        return merged;
    }

    private static int nearest(List<Moment> moments) {
        return IntStream.range(0, moments.size() - 1)
                .boxed()
                .min(Comparator.comparingLong(i -> gap(moments, i)))
                .orElseThrow();
    }

    private static long gap(List<Moment> moments, int after) {
        return moments.get(after + 1).from() - moments.get(after).to();
    }

    /**
     * The panel for a moment, with margins that end halfway to the next one, so that no event is
     * shown twice.
     */
    private static Panel panel(List<Moment> moments, int index, long endNanos) {
        Moment moment = moments.get(index);
        long length = moment.to() - moment.from();
        long margin = Math.max(length / 12, Math.max(NEAR / 4, (MIN_PANEL_NANOS - length) / 2));
        long before = index == 0 ? moment.from() : gap(moments, index - 1) / 2;
        long after = index + 1 == moments.size()
                ? Math.max(0, endNanos - moment.to())
                : gap(moments, index) / 2;
        return new Panel(
                moment.from() - Math.min(margin, before),
                moment.to() + Math.min(margin, after),
                moment.from() + length / 2,
                moment.caption() + moment.place(),
                moment.title(),
                moment.endOfTitle(),
                moment.cry());
    }

    /** An operation as a whole, or the beginning and the end of a long one. */
    private static List<Moment> moments(
            KeyEvents keyEvents, DrawnOperation call, List<Moment> nodeMoments) {
        PictureSubject subject = keyEvents.subject();
        Captions captions = new Captions(keyEvents);
        Weight weight = subject.isAbout(call) ? Weight.PROOF : Weight.STEP;
        boolean wrong = call.id() == subject.wrong() && subject.kind() != PictureSubject.Kind.LOST;
        String errorWords = wrong && call.ok() ? subject.kind().cry() : "";
        long from = call.invokedNanos();
        long to = call.returnedNanos();
        List<String> who =
                call.isTransaction() ? List.of(keyEvents.records().name(call.client())) : List.of();
        if (subject.isTypical()
                || to - from <= Moment.LONG_NANOS
                || isOnlyDistant(keyEvents, call, nodeMoments)) {
            String place = captions.place(call)
                    + (subject.isTypical() ? " in " + SimTime.length(to - from) : "");
            return List.of(new Moment(from, to, weight, captions.of(call), place, errorWords, who));
        }
        long answerNanos = flightNanos(keyEvents, keyEvents.messages().answer(call));
        if (call.locks()) {
            return List.of(new Moment(
                    to - answerNanos, to + answerNanos, weight, captions.of(call), errorWords));
        }
        Optional<Arrow> lastAttempt = keyEvents.messages().lastAttempt(call);
        Optional<Long> retry =
                lastAttempt.map(Arrow::sentNanos).filter(sent -> to - sent <= Moment.LONG_NANOS);
        Moment end = new Moment(
                retry.orElse(to - answerNanos),
                to,
                call.ok() || wrong ? weight : Weight.EXTRA,
                captions.of(call),
                captions.place(call),
                errorWords,
                who);
        Optional<Arrow> first = keyEvents.messages().requests(call).stream().findFirst();
        long requestNanos = flightNanos(keyEvents, first);
        Weight startWeight = wrong ? Weight.DECISION : Weight.STEP;
        Moment start = new Moment(
                from, from + requestNanos + NEAR, startWeight, captions.asking(call), "");
        boolean endsAfterError =
                keyEvents.wrong().filter(error -> error.returnedNanos() < to).isPresent();
        if (weight != Weight.PROOF && endsAfterError) {
            return List.of(start);
        }
        // Without the attempt that was answered, the first one would seem to get the answer.
        Optional<Arrow> again = lastAttempt
                .filter(arrow -> retry.isEmpty() && arrow.sentNanos() > start.to())
                .filter(arrow -> first.filter(Arrow::came)
                        .filter(earlier -> earlier.to().equals(arrow.to()))
                        .isEmpty());
        if (again.isPresent()) {
            long sent = again.get().sentNanos();
            long arrived = sent + flightNanos(keyEvents, again);
            return List.of(
                    new Moment(start.from(), start.to(), Weight.EXTRA, start.caption(), ""),
                    new Moment(sent, arrived + NEAR, startWeight, start.caption() + " again", ""),
                    end);
        }
        // Earlier attempts matter only if the story tells of that time.
        boolean inStory = keyEvents.claims().isEmpty()
                || keyEvents.claims().stream()
                        .anyMatch(claim -> claim.atNanos() >= from && claim.atNanos() < end.from());
        return retry.isPresent() && !inStory ? List.of(end) : List.of(start, end);
    }

    /**
     * Whether an operation's messages travel for most of its time, and the story has no other step
     * meanwhile.
     */
    private static boolean isOnlyDistant(
            KeyEvents keyEvents, DrawnOperation call, List<Moment> nodeMoments) {
        long travelNanos = keyEvents.messages().chain(call).stream()
                .mapToLong(NamedMessages::nanos)
                .sum();
        return 2 * travelNanos > call.returnedNanos() - call.invokedNanos()
                && keyEvents.calls().stream()
                        .noneMatch(operation -> operation.id() != call.id()
                                && call.meets(operation.invokedNanos(), operation.returnedNanos()))
                && nodeMoments.stream()
                        .noneMatch(moment -> moment.weight().compareTo(Weight.STEP) > 0
                                && call.meets(moment.from(), moment.to()));
    }

    /** The time of a message that fits into a panel; otherwise 0. */
    private static long flightNanos(KeyEvents keyEvents, Optional<Arrow> message) {
        return message.map(arrow -> keyEvents.messages().endedNanos(arrow) - arrow.sentNanos())
                .filter(nanos -> nanos <= Moment.LONG_NANOS)
                .orElse(0L);
    }
}
