package dev.anachron.picture.view.chart;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Described;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.engine.Run;
import dev.anachron.explain.Claims;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.story.Stories;
import dev.anachron.report.text.DescriptionParts;
import dev.anachron.report.violation.Proof;
import dev.anachron.spi.Fact;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A decisive moment of a run, such as when a promise broke. The static methods choose these moments
 * for the still pictures of the nodes, and fetch the nodes' states at them.
 *
 * @param atNanos the moment
 * @param words the decisive event in a few words
 */
public record Decisive(long atNanos, String words) {
    /** A read may return a whole set, for which a heading has no room. */
    private static final int MAX_OPERATION_LETTERS = 100;

    /**
     * Finds one or two moments in order: the violation of a promise, and the time before it. If all
     * promises were kept, the end of a fault that had an effect.
     */
    public static List<Decisive> of(Judged judged) {
        return ShownFinding.of(judged)
                .map(finding -> ofViolation(judged, finding))
                .orElseGet(() -> withoutViolation(judged));
    }

    private static List<Decisive> ofViolation(Judged judged, Finding finding) {
        List<Evidence> proof = finding.verdict().evidence();
        Optional<ReplicationClaim.Gone> gone =
                new Claims(new Stories(judged).claims(finding)).last(ReplicationClaim.Gone.class);
        if (finding.verdict().violation() instanceof Violation.LostWrite lost
                && gone.isPresent()
                && gone.get().atNanos() > lost.write().returnedNanos()) {
            return List.of(
                    new Decisive(
                            lost.write().returnedNanos(), brief(judged, finding, proof.getFirst())),
                    new Decisive(
                            gone.get().atNanos(),
                            "it is gone from " + NodeId.list(gone.get().nodes())));
        }
        long last = new Proof(judged, finding).brokenNanos();
        Evidence end = proof.stream()
                .filter(evidence ->
                        evidence.operation() >= 0 || !evidence.parties().isEmpty())
                .reduce(proof.getFirst(), (before, after) -> after);
        Decisive broke = new Decisive(last, brief(judged, finding, end));
        // The states of nodes prove what the nodes did wrong, but not a wrong answer to a client.
        boolean ofNodes = proof.stream().allMatch(evidence -> evidence.operation() < 0);
        Optional<Decisive> before = ofNodes ? Optional.empty() : beforeFirstFault(judged, last);
        return before.or(() -> proof.stream()
                        .filter(evidence -> evidence.atNanos() < last)
                        .min(Comparator.comparingLong(Evidence::atNanos))
                        .map(first -> new Decisive(first.atNanos(), brief(judged, finding, first))))
                .map(first -> List.of(first, broke))
                .orElse(List.of(broke));
    }

    /** The states of the nodes at the moments of {@link #of}, recorded once for all pictures. */
    public static List<StatesAtMoment> states(Judged judged) {
        return new SharedData<>(
                        Decisive.class,
                        () -> states(
                                judged,
                                of(judged).stream().map(Decisive::atNanos).toList()))
                .in(judged);
    }

    /**
     * The states at these moments. The end of the run is read, too, so that an object that appears
     * later has an empty cell.
     */
    public static List<StatesAtMoment> states(Judged judged, List<Long> momentsNanos) {
        List<Long> times = Stream.concat(momentsNanos.stream(), Stream.of(judged.simulatedNanos()))
                .toList();
        // Recorded states have gaps. For a moment in a gap, use only the facts of the trace.
        Run run = judged.run();
        boolean watched =
                momentsNanos.stream().allMatch(at -> run.states().covers(new Interval(at, at)));
        return StatesAtMoment.of(watched ? run : run.with(States.NONE), times)
                .subList(0, times.size() - 1);
    }

    /**
     * {@code linearizable is violated}, or the number that the story is about; empty without
     * either.
     */
    public static String broken(Judged judged) {
        return ShownFinding.of(judged)
                .map(finding -> judged.findings().contains(finding)
                        ? finding.subject().noun() + " is violated"
                        : finding.verdict().reason())
                .orElse("");
    }

    /** The operation or the fact, without the number of its request. */
    private static String brief(Judged judged, Finding finding, Evidence evidence) {
        if (evidence.operation() >= 0) {
            Operation operation = judged.history().operation(evidence.operation());
            boolean lost = new Proof(judged, finding).violation() instanceof Violation.LostWrite;
            if (operation.command() instanceof Command.Transaction) {
                return operation.client().owner() + "'s transaction"
                        + (lost ? " was acknowledged" : "");
            }
            if (lost) {
                return evidence.text();
            }
            return operation.ok() && operation.text().length() <= MAX_OPERATION_LETTERS
                    ? operation.text()
                    : operation.client().owner() + " " + CommandWords.of(operation.command());
        }
        Noted noted = evidence.noted();
        if (noted == null) {
            return evidence.text();
        }
        return noted.node() + ": "
                + entry(judged, evidence.entry())
                        .map(entry -> "committed " + entry.entry() + " " + brief(entry.content()))
                        .orElseGet(() -> brief(noted.fact()));
    }

    private static Optional<Fact.Append> entry(Judged judged, Version version) {
        return version.equals(Version.NONE)
                ? Optional.empty()
                : judged.trace()
                        .of(Noted.class)
                        .map(Noted::fact)
                        .filter(fact -> fact instanceof Fact.Append append
                                && append.entry().equals(version))
                        .map(Fact.Append.class::cast)
                        .findFirst();
    }

    private static String brief(Described described) {
        return DescriptionParts.text(DescriptionParts.of(described).stream()
                .filter(part -> !(part instanceof DescriptionParts.Request))
                .toList());
    }

    private static List<Decisive> withoutViolation(Judged judged) {
        long end = judged.simulatedNanos();
        return firstEffectiveFault(judged, end)
                .map(fault -> Stream.concat(
                                beforeFirstFault(judged, end).stream(),
                                Stream.of(new Decisive(
                                        Math.min(fault.untilNanos(), end) - 1,
                                        fault.untilNanos() < end
                                                ? "the end of " + OverTime.name(fault)
                                                : "the end of the run")))
                        .toList())
                .orElse(List.of(new Decisive(end, "the end of the run")));
    }

    /** The moment just before the first fault with an effect. */
    private static Optional<Decisive> beforeFirstFault(Judged judged, long untilNanos) {
        return firstEffectiveFault(judged, untilNanos)
                .filter(fault -> fault.atNanos() > 0)
                .map(fault -> new Decisive(fault.atNanos() - 1, "before " + OverTime.name(fault)));
    }

    private static Optional<FaultReport> firstEffectiveFault(Judged judged, long untilNanos) {
        return judged.run().faults().stream()
                .filter(fault -> fault.hadEffect() && fault.atNanos() < untilNanos)
                .findFirst();
    }

    /** {@code 2.211s: c1 read x → 8102} */
    public String text() {
        long millis = (atNanos + SimTime.MILLI - 1) / SimTime.MILLI;
        return SimTime.span(millis * SimTime.MILLI) + ": " + words;
    }
}
