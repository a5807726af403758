package dev.anachron.page;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.summary.PictureSubject;
import dev.anachron.picture.view.summary.PictureSubject.Feat;
import dev.anachron.picture.view.summary.PictureSubject.Kind;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Report;
import dev.anachron.scenario.Sentence;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the subject of a run's picture if it is not a wrong operation. */
public final class SubjectSelector {
    /** Questions about leaders and outages, which the whole run answers. */
    private static final List<String> WHOLE = List.of(
            "availability", "unavailable-for", "elections", "election-time", "converged-after");

    private static final String ELECTIONS = "elections";
    private static final int TENTH = 10;
    private static final double FAR_WORSE = 1.5;

    /** What is wrong with the last action that proves a violation. */
    private static final Map<String, String> CRIES = Map.of(
            "election-safety", "second leader!",
            "mutual-exclusion", "two at once!",
            "agreement", "another value!",
            "integrity", "changed its mind!",
            "leader-completeness", "lacks it!",
            "log-matching", "logs differ!",
            "single-system-image", "older than before!",
            "state-machine-safety", "not the same!",
            "clock-condition", "not later!",
            "strong-clock-condition", "without knowing of it!");

    private SubjectSelector() {}

    /**
     * The variant with the picture that answers the question.
     *
     * @param anchor the anchor of its section
     */
    public record Choice(String anchor) {
        /** For a page of an earlier version. */
        public static final Choice NONE = new Choice("");
    }

    /**
     * The scenario as written, unless only others go wrong, or go far worse. Then it is the one that the answer
     * mentions first.
     */
    static Choice choice(Report report, Subject subject, List<VariantView> variants) {
        String first = report.scenario().told().answer().stream()
                .flatMap(sentence -> sentence.parts().stream())
                .map(part -> part instanceof Sentence.Named named
                        ? named.variant()
                        : part instanceof Sentence.Blank blank ? blank.variant() : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
        VariantView written = variants.get(0);
        Optional<VariantView> mentioned = variants.stream()
                .filter(variant -> variant.row().name().equals(first))
                .findFirst();
        if (written.row().mark().wrong()) {
            return new Choice(written.row().anchor());
        }
        Optional<VariantView> wrong = Stream.concat(mentioned.stream(), variants.stream())
                .filter(variant -> variant.row().mark().wrong())
                .max(Comparator.comparing(variant ->
                        shows(report.variants().get(variants.indexOf(variant)), subject)));
        if (wrong.isPresent()) {
            return new Choice(wrong.orElseThrow().row().anchor());
        }
        int at = mentioned.map(variants::indexOf).orElse(0);
        boolean worse = harm(report.variants().get(at), subject)
                > FAR_WORSE * harm(report.variants().get(0), subject);
        return new Choice((worse ? variants.get(at) : written).row().anchor());
    }

    /**
     * Whether the picture has the errors that the question is about. A lost write is not always
     * known, only that the result lacks some.
     */
    private static boolean shows(Judged judged, Subject subject) {
        return !Phrases.toldBy(subject.name()).equals("durability")
                || Focus.of(judged, subject)
                        .filter(focus -> focus.wrong() != null
                                && SimilarViolations.kind(judged, focus, focus.wrong())
                                        == Kind.LOST)
                        .isPresent();
    }

    /** The greater, the worse for clients; 0 if the subject is not about them. */
    private static double harm(Judged judged, Subject subject) {
        double value = Findings.number(judged, subject.name());
        if (subject.name().equals("availability")) {
            return 100 - value;
        }
        // Without any election there is no leader, which is worse than many elections.
        boolean never = subject.name().equals(ELECTIONS) && value == 0;
        return never ? Double.POSITIVE_INFINITY : ofWholeRun(subject) ? value : 0;
    }

    static boolean ofWholeRun(Subject subject) {
        return WHOLE.contains(MeasureName.of(subject.name()).family());
    }

    /** The operation that took as long as the measure says, or else a typical write. */
    static PictureSubject typical(Judged judged, Subject subject) {
        MeasureName name = MeasureName.of(subject.name());
        boolean latency = name.isLatency();
        if (!latency && !subject.name().equals("messages-per-operation")) {
            return PictureSubject.GOOD;
        }
        String kind = latency ? name.operation() : "write";
        Predicate<Operation> asked = one -> one.ok() && one.isRead() == kind.equals("read");
        List<Operation> sorted = judged.run().history().operations().stream()
                .filter(asked)
                .sorted(Comparator.comparing(Operation::latencyNanos))
                .toList();
        if (sorted.isEmpty()) {
            return PictureSubject.GOOD;
        }
        double nanos = latency
                ? Findings.number(judged, subject.name()) * SimTime.MILLI
                : sorted.get(sorted.size() / 2).latencyNanos();
        // The page of a long run may have only its beginning.
        return sorted.stream()
                .filter(one -> Math.abs(one.latencyNanos() - nanos) <= nanos / TENTH)
                .min(Comparator.comparing(Operation::id))
                .map(one -> new PictureSubject(Kind.NOTHING, -1, one.id(), one.invokedNanos(), ""))
                .orElse(PictureSubject.GOOD);
    }

    /** The actions of nodes that prove a violation. */
    static List<Feat> feats(Finding finding) {
        List<Evidence> evidence = finding.verdict().evidence();
        boolean order = finding.checker().equals("state-machine-safety") && evidence.size() == 1;
        String cry = order ? "out of order!" : CRIES.getOrDefault(finding.checker(), "wrong!");
        List<Feat> feats = new ArrayList<>();
        for (int i = 0; i < evidence.size(); i++) {
            String wrong = i == evidence.size() - 1 ? cry : "";
            Evidence one = evidence.get(i);

            if (one.noted() != null) {
                feats.add(feat(one.noted(), wrong));
            } else if (one.operation() < 0 && !one.parties().isEmpty()) {
                feats.add(new Feat(
                        one.atNanos(),
                        one.parties().get(0).name(),
                        one.text(),
                        "",
                        wrong,
                        TraceEvent.NO_INPUT));
            }
        }
        return feats;
    }

    private static Feat feat(Noted noted, String cry) {
        Fact fact = noted.fact();
        String decided = "";
        String does = fact.text();
        if (fact instanceof Fact.Chosen chosen) {
            decided = text(chosen.command(), chosen.value());
            does = "decides: " + decided;
        } else if (fact instanceof Fact.Apply applied) {
            does = "executes " + text(applied.command(), applied.content());
        } else if (fact instanceof Fact.Role role && role.leads()) {
            does = "is elected " + role.role() + " of " + role.era() + " " + role.epoch();
        } else if (fact instanceof Fact.Lease lease && lease.change() == Fact.Lease.Change.GIVEN) {
            String what = lease.lock().equals(Command.Acquire.ELECTION) ? "the lead" : "the lock";
            does = lease.client().equals(noted.node())
                    ? "takes " + what
                    : "gives " + what + " to " + lease.client().name();
        } else if (fact instanceof Fact.SessionEnds end) {
            does = "ends session " + end.session() + ":";
        } else if (fact instanceof Fact.Commit commit) {
            does = "has committed entry " + commit.index();
        } else if (fact instanceof Fact.Informed informed && informed.seen() != null) {
            does = "sees /" + informed.path() + ": " + Value.brief(informed.seen());
        }
        String node = noted.node().name();
        return new Feat(noted.atNanos(), node, node + " " + does, decided, cry, noted.cause());
    }

    private static String text(@Nullable Command command, Described otherwise) {
        return command == null ? otherwise.text() : command.text();
    }
}
