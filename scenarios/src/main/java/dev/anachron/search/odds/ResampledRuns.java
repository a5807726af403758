package dev.anachron.search.odds;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation.Turn;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.blame.Odds.Point;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.run.blame.Counterfactual;
import dev.anachron.run.blame.Counterfactual.Answer;
import dev.anachron.scenario.Setup;
import dev.anachron.sweep.Share;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the moment at which a violation was decided. It repeats the run many times from a moment on
 * with new random choices. The share of runs with the same kind of violation is its probability at
 * that moment. Where the probability changes most, the search continues down to a single instant.
 */
public final class ResampledRuns {
    /** Enough to distinguish 20 % from 50 %. */
    public static final int USUAL = 50;

    private static final int EVEN_MOMENTS = 12;
    private static final int MOMENTS_AT_MOST = 72;

    private final Setup setup;
    private final Counterfactual counterfactual;
    private final int reruns;
    /** The times of all events, followed by the end. */
    private final long[] instants;
    /** The number of runs with the violation, by the index of their instant. */
    private final SortedMap<Integer, Integer> broken = new TreeMap<>();

    private ResampledRuns(Judged judged, Finding finding, int reruns) {
        Run run = judged.run();
        this.setup = judged.setup();
        this.counterfactual = Counterfactual.of(finding, judged);
        this.reruns = reruns;
        this.instants = instants(run);
    }

    private static long[] instants(Run run) {
        LongStream.Builder instants = LongStream.builder().add(0);
        for (TraceEvent event : run.trace().events()) {
            instants.add(event.atNanos());
        }
        return instants.add(run.simulatedNanos()).build().distinct().toArray();
    }

    /** Adds the probability of the main violation, if there is one. */
    public static Judged of(Judged judged) {
        return ViolationRanking.mostTelling(judged)
                .map(finding -> judged.with(of(judged, finding, USUAL)))
                .orElse(judged);
    }

    /**
     * The probability of a violation, moment by moment.
     *
     * @param reruns the number of runs from each moment
     */
    public static Odds of(Judged judged, Finding finding, int reruns) {
        ResampledRuns all = new ResampledRuns(judged, finding, reruns);
        all.search();
        return new Odds(finding.subject(), all.points(judged.run()));
    }

    private void search() {
        int last = instants.length - 1;
        broken.put(last, reruns); // no random choice is left, and the violation did happen
        sampleAt(0);
        // A violation that is certain from the start has no deciding moment.
        for (int i = 1; i < EVEN_MOMENTS && broken.getOrDefault(0, 0) < reruns; i++) {
            long atNanos = instants[last] / EVEN_MOMENTS * i;
            int index = Arrays.binarySearch(instants, atNanos);
            sampleAt(index >= 0 ? index : Math.min(last, -index - 1));
        }
        Integer index = steepest();
        while (index != null && broken.size() < MOMENTS_AT_MOST) {
            sampleAt(index);
            index = steepest();
        }
    }

    private void sampleAt(int index) {
        if (!broken.containsKey(index)) {
            long count = LongStream.rangeClosed(1, reruns)
                    .parallel()
                    .mapToObj(seed ->
                            counterfactual.answerFor(setup, new Turn(instants[index], seed)))
                    .filter(answer -> answer == Answer.BROKEN)
                    .count();
            broken.put(index, (int) count);
        }
    }

    /**
     * The index between the two neighbours that differ most; null if no difference is significant.
     */
    private @Nullable Integer steepest() {
        List<Integer> indexes = List.copyOf(broken.keySet());
        List<Integer> apart = new ArrayList<>();
        for (int i = 1; i < indexes.size(); i++) {
            if (indexes.get(i) - indexes.get(i - 1) > 1 && Odds.telling(jump(indexes, i), reruns)) {
                apart.add(i);
            }
        }
        return apart.stream()
                .max(Comparator.comparingInt((Integer i) -> jump(indexes, i))
                        .thenComparing(Comparator.reverseOrder()))
                .map(i -> (indexes.get(i) + indexes.get(i - 1)) >>> 1)
                .orElse(null);
    }

    private int jump(List<Integer> indexes, int i) {
        return Math.abs(broken.getOrDefault(indexes.get(i), 0)
                - broken.getOrDefault(indexes.get(i - 1), 0));
    }

    /**
     * The examined moments. Events are listed at an instant if the next instant was examined, too.
     */
    private List<Point> points(Run run) {
        SortedMap<Long, List<TraceEvent>> events = new TreeMap<>();
        broken.keySet().stream()
                .filter(index -> broken.containsKey(index + 1))
                .forEach(index -> events.put(instants[index], new ArrayList<>()));
        for (TraceEvent event : run.trace().events()) {
            List<TraceEvent> here = events.get(event.atNanos());
            if (here != null) {
                here.add(event);
            }
        }
        return broken.entrySet().stream()
                .map(asked -> new Point(
                        instants[asked.getKey()],
                        new Share(asked.getValue(), reruns),
                        texts(events.getOrDefault(instants[asked.getKey()], List.of()))))
                .toList();
    }

    private List<String> texts(List<TraceEvent> events) {
        return events.stream()
                .sorted(Comparator.comparingInt(this::rank))
                .map(event -> event.shownPlace() + " " + event.shownText())
                .toList();
    }

    /**
     * Ranks events by their probable influence. Most random choices are latencies, and messages
     * between nodes matter most.
     */
    private int rank(TraceEvent event) {
        if (event instanceof Sent sent) {
            List<NodeId> nodes = setup.cluster().nodes();
            return nodes.contains(sent.from()) && nodes.contains(sent.to()) ? 0 : 1;
        }
        return event instanceof TimerFired ? 3 : 2;
    }
}
