package dev.anachron.search.shrink;

import dev.anachron.base.NodeId;
import dev.anachron.engine.Run;
import dev.anachron.fault.process.Gc;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step of shrinking: replaces each {@code gc} fault by the pauses that it has drawn, so that they
 * can be removed one by one.
 */
final class SinglePauses {
    private static final Trees TREES = new Trees(SourcePosition.option("a draft"));

    /** @param end null if the run ended first */
    private record Pause(ProcessChanged begin, @Nullable ProcessChanged end) {
        /** Pauses that overlap are one in the trace, which names the faults at its ends. */
        boolean isBy(List<Integer> strikes) {
            return strikes.contains(begin.fault())
                    || (end != null && strikes.contains(end.fault()));
        }

        Tree fault(boolean timersFirst) {
            NodeId node = begin.node();
            return TREES.map(
                    "at",
                    Quantities.durationText(begin.atNanos()),
                    "for",
                    end == null ? null : Quantities.durationText(end.atNanos() - begin.atNanos()),
                    "pause",
                    timersFirst ? TREES.map("on", node, "timers-first", true) : node);
        }
    }

    private SinglePauses() {}

    /** Empty if the candidate has no such fault. */
    static Optional<Candidate> of(Candidate whole) {
        Setup setup = whole.setup().orElseThrow();
        if (setup.faults().stream().noneMatch(fault -> fault.fault() instanceof Gc)) {
            return Optional.empty();
        }
        Run run = whole.run();
        List<Pause> pauses = pauses(run);
        List<Tree> faults = IntStream.range(0, whole.frame().size("faults"))
                .boxed()
                .flatMap(i -> setup.faults().get(i).fault() instanceof Gc gc
                        ? drawn(pauses, run, i).map(pause -> pause.fault(gc.timersFirst()))
                        : Stream.ofNullable(whole.frame().at("faults." + (i + 1))))
                .toList();
        return Optional.of(whole.with(frame -> frame.with("faults", TREES.of(faults))));
    }

    private static Stream<Pause> drawn(List<Pause> pauses, Run run, int planned) {
        List<Integer> strikes = run.faults().stream()
                .filter(strike -> strike.planned() == planned)
                .map(strike -> strike.number())
                .toList();
        return pauses.stream().filter(pause -> pause.isBy(strikes));
    }

    private static List<Pause> pauses(Run run) {
        List<Pause> pauses = new ArrayList<>();
        Map<NodeId, ProcessChanged> openPauses = new LinkedHashMap<>();
        run.trace().of(ProcessChanged.class).forEach(change -> {
            ProcessChanged begin = openPauses.remove(change.node());
            if (begin != null && begin.atNanos() < change.atNanos()) {
                pauses.add(new Pause(begin, change));
            }
            if (change.change() == ProcessChanged.Change.PAUSED) {
                openPauses.put(change.node(), change);
            }
        });
        openPauses.values().forEach(begin -> pauses.add(new Pause(begin, null)));
        return pauses;
    }
}
