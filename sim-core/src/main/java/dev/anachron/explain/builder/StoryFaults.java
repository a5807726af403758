package dev.anachron.explain.builder;

import dev.anachron.check.Dossier;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.RollCall;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the faults that a story tells, and makes their steps. A strike is one occurrence of a
 * fault, from its start to its healing.
 */
public final class StoryFaults {
    /** Of the strikes that no step names, only the latest are told. */
    private static final int STRIKES_AT_MOST = 6;

    /** Of the crashes, pauses and restarts of one strike, only the latest are told. */
    private static final int PROCESS_CHANGES_AT_MOST = 6;

    private static final int CLOCKS_AT_MOST = 3;

    private final Dossier part;
    private final Map<Integer, FaultChanged> startsByNumber = new TreeMap<>();

    StoryFaults(Dossier part) {
        this.part = part;
        part.timeline()
                .faults()
                .forEach(strike ->
                        startsByNumber.putIfAbsent(strike.began().fault(), strike.began()));
    }

    /** The start of the strike with this number; null for none. */
    public @Nullable FaultChanged strike(int fault) {
        return startsByNumber.get(fault);
    }

    /**
     * The strikes that lasted into an interval. Damaged data and a clock that was moved outlast
     * their faults.
     */
    public List<Span<FaultChanged>> strikes(long sinceNanos, long untilNanos) {
        return part.timeline().faults().stream()
                .filter(strike -> strike.fromNanos() <= untilNanos
                        && (strike.toNanos() >= sinceNanos
                                || strike.began().description().lies()
                                || strike.began().description().type() == FaultType.CLOCK))
                .toList();
    }

    public boolean isPowerCut(ProcessChanged crash) {
        FaultChanged strike = strike(crash.fault());
        return strike != null && strike.description().type() == FaultType.POWER_CUT;
    }

    /** Whether a crash destroys the writes that its node has not flushed. */
    public boolean losesBuffer(ProcessChanged crash) {
        return part.trace().aftermath().crashesLoseWrites() || isPowerCut(crash);
    }

    public boolean areDisksSound() {
        return part.timeline().faults().stream()
                .noneMatch(strike -> strike.began().description().type() == FaultType.DISK);
    }

    /** The steps for the clocks whose timers ran at a wrong speed from the start. */
    public List<Claim> driftingClocks() {
        return part.trace()
                .of(ClockChanged.class)
                .filter(clock -> clock.atNanos() == 0 && clock.monotonic().driftPpb() != 0)
                .limit(CLOCKS_AT_MOST)
                .<Claim>map(clock -> new EventClaim.Clock(0, clock))
                .toList();
    }

    /**
     * The steps for the strikes that lasted into the time of a story, or else for the last strike
     * before it, and for every strike that a step of the story names.
     */
    List<Claim> steps(long sinceNanos, long untilNanos, Claims story) {
        List<Span<FaultChanged>> lasting = strikes(sinceNanos, untilNanos);
        List<Span<FaultChanged>> recent = lasting.isEmpty()
                ? StoryBuilder.last(strikes(0, untilNanos), 1)
                : StoryBuilder.last(lasting, STRIKES_AT_MOST);
        Stream<Span<FaultChanged>> named = part.timeline().faults().stream()
                .filter(strike ->
                        story.list().stream().anyMatch(step -> names(step, strike.began())));
        return Stream.concat(recent.stream(), named)
                .distinct()
                .flatMap(strike -> stepsOf(strike, untilNanos).stream())
                .toList();
    }

    private static boolean names(Claim step, FaultChanged strike) {
        return (step instanceof Path.Messages messages && strike.equals(messages.fault()))
                || (step instanceof RollCall call
                        && call.peers().stream().anyMatch(peer -> strike.equals(peer.fault())))
                || (step instanceof ReplicationClaim.Gone gone
                        && gone.event() instanceof ProcessChanged restart
                        && restart.fault() == strike.fault());
    }

    /**
     * The steps of one strike: its start, its end, and its crashes and pauses. A told end replaces
     * those, except for a fault of a disk.
     */
    private List<Claim> stepsOf(Span<FaultChanged> strike, long untilNanos) {
        List<Claim> steps = new ArrayList<>();
        boolean startTold = hasSentence(strike.began());
        if (startTold) {
            steps.add(new EventClaim.Fault(strike.began().atNanos(), strike.began()));
        }
        if (strike.toNanos() <= untilNanos
                && strike.ended() instanceof FaultChanged end
                && hasSentence(end)) {
            steps.add(new EventClaim.Fault(end.atNanos(), end));
            if (end.description().type() != FaultType.DISK) {
                return steps;
            }
        }
        Map<List<Object>, List<ProcessChanged>> byMoment = part.trace()
                .of(ProcessChanged.class)
                .filter(change ->
                        change.fault() == strike.began().fault() && change.atNanos() <= untilNanos)
                .filter(change -> !startTold
                        || change.change() != ProcessChanged.Change.CRASHED
                        || change.atNanos() > strike.fromNanos())
                .collect(Collectors.groupingBy(
                        change -> List.of(change.atNanos(), change.change()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        for (List<ProcessChanged> changes :
                StoryBuilder.last(List.copyOf(byMoment.values()), PROCESS_CHANGES_AT_MOST)) {
            ProcessChanged first = changes.getFirst();
            steps.add(new EventClaim.Processes(
                    first.atNanos(),
                    first.change(),
                    changes.stream().map(ProcessChanged::node).toList(),
                    first.fault()));
        }
        return steps;
    }

    private static boolean hasSentence(FaultChanged event) {
        return !event.description().sentence().isEmpty();
    }
}
