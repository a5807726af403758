package dev.anachron.answer;

import dev.anachron.answer.Answer.Part;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measurement;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.text.Texts;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.report.violation.Focus;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Sentence.Blank;
import dev.anachron.scenario.Sentence.Named;
import dev.anachron.scenario.Sentence.Words;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fills the blanks in the answer that a scenario's author wrote with the values of this run. A
 * sentence is used only if every variant that it mentions has the set-up for which it was written,
 * was really tested, and met its expectations. The empty variant name means the scenario as
 * written.
 */
public record AuthorTemplates(Report report) {

    /**
     * The sentences that are true for this run; none if the first is not, since the others follow
     * it.
     */
    public static List<Part> of(Report report) {
        AuthorTemplates templates = new AuthorTemplates(report);
        List<Part> parts = new ArrayList<>();
        for (Sentence sentence : report.scenario().told().answer()) {
            List<Part> filled = templates.filled(sentence);
            if (filled.isEmpty() && parts.isEmpty()) {
                return List.of();
            }
            if (!filled.isEmpty() && !parts.isEmpty()) {
                parts.add(new Part(" ", ""));
            }
            parts.addAll(filled);
        }
        return Collections.unmodifiableList(parts);
    }

    /**
     * Whether the scenario as written and each variant that the answer names have an expectation.
     */
    static boolean areChecked(Report report) {
        AuthorTemplates templates = new AuthorTemplates(report);
        return Stream.concat(
                        Stream.of(""),
                        report.scenario().told().answer().stream()
                                .flatMap(sentence -> sentence.variants().stream()))
                .flatMap(name -> templates.runOf(name).stream())
                .noneMatch(judged -> judged.expectations().isEmpty());
    }

    /** The sentence with values; empty if one is missing. */
    private List<Part> filled(Sentence sentence) {
        if (!bearsOut("") || !sentence.variants().stream().allMatch(this::bearsOut)) {
            return List.of();
        }
        List<Part> parts = new ArrayList<>();
        for (Sentence.Part part : sentence.parts()) {
            Optional<Part> filled = switch (part) {
                case Words words -> Optional.of(new Part(words.text(), ""));
                case Named named ->
                    runOf(named.variant()).map(judged -> new Part("‘" + judged.name() + "’", ""));
                case Blank blank -> value(blank);
            };
            if (filled.isEmpty()) {
                return List.of();
            }
            parts.add(filled.get());
        }
        return Collections.unmodifiableList(parts);
    }

    private boolean bearsOut(String variant) {
        return !report.scenario().told().unanswered().contains(variant)
                && runOf(variant).filter(AuthorTemplates::bearsOut).isPresent();
    }

    /**
     * Whether this run confirms the author's words: it met its expectations, and really tested
     * them.
     */
    public static boolean bearsOut(Judged judged) {
        return judged.met() && new Vacuity(judged).isRealTest();
    }

    /** The run of a variant. The scenario as written is the variant without changes. */
    private Optional<Judged> runOf(String name) {
        return report.variants().stream()
                .filter(judged -> name.isEmpty()
                        ? isAsWritten(judged.variant())
                        : judged.name().equals(name))
                .findFirst();
    }

    private boolean isAsWritten(Variant variant) {
        return variant.equals(report.variants().getFirst().variant())
                && variant.changes().isEmpty();
    }

    private Optional<Part> value(Blank blank) {
        Judged judged = runOf(blank.variant()).orElseThrow();
        if (blank.name().equals(Sentence.CLIENT) || blank.name().equals(Sentence.SERVER)) {
            return party(judged, blank.name()).map(name -> new Part(name, ""));
        }
        Subject subject = SubjectNames.parse(blank.name());
        // A count of 0 needs another sentence, unless the author expects it.
        boolean mustNotBeZero = !blank.plural().isEmpty()
                && judged.expectations().stream()
                        .noneMatch(met -> met.expectation().subject().equals(subject));
        return Findings.measured(judged, subject)
                .map(measured -> asInTables(measured, judged))
                .filter(measured -> Double.isFinite(measured.value()))
                .filter(measured -> !mustNotBeZero || measured.value() != 0)
                .map(measured -> new Part(
                        text(measured, blank),
                        subject.countsErrors() && measured.value() > 0 ? "wrong" : ""));
    }

    /**
     * Marks a percentile of latency as a lower bound if it falls on an unanswered request, as the
     * tables do.
     */
    private static Measured asInTables(Measured measured, Judged judged) {
        return ShownLatency.of(measured.measure(), judged.dossier())
                .map(ShownLatency::value)
                .filter(Sample::over)
                .map(wait -> measured.with(
                        new Measurement(wait.millis(), true, measured.result().failures())))
                .orElse(measured);
    }

    private static String text(Measured measured, Blank blank) {
        String value = measured.result().marked(bareValue(measured));
        if (blank.plural().equals("times") && (measured.value() == 1 || measured.value() == 2)) {
            return measured.value() == 1 ? "once" : "twice";
        }
        if (blank.plural().isEmpty() || measured.value() != 1) {
            return (value + " " + blank.plural()).strip();
        }
        return "1 " + blank.singular();
    }

    private static Optional<String> party(Judged judged, String role) {
        Optional<Operation> wrong = ShownFinding.focus(judged).map(Focus::wrong);
        return role.equals(Sentence.CLIENT)
                ? wrong.map(operation -> operation.client().owner().name())
                : wrong.map(Operation::servedBy).map(node -> node.name());
    }

    private static String bareValue(Measured measured) {
        double value = measured.value();
        if (measured.measure().is(Measures.AVAILABILITY)) {
            return Texts.percent(value, "more than ", "less than ");
        }
        return switch (measured.unit()) {
            case "/s" -> measured.with(value).text();
            case "%" -> Texts.percent(value / 100, "more than ", "less than ");
            case "ms" -> value == 0 ? "0 ms" : SimTime.length(SimTime.ofMillis(value));
            default ->
                value == Math.rint(value)
                        ? Texts.quantity(value, measured.unit())
                        : Digits.fixed(value, 1);
        };
    }
}
