package dev.anachron.picture.view.chart;

import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.report.Judged;
import dev.anachron.report.text.Texts;
import dev.anachron.scenario.Scenario;

import java.util.ArrayList;
import java.util.List;

/** Words the titles, subtitles and legends of charts. */
public final class TitleWords {
    /** The letters of a subtitle that an audience reads at a glance. */
    public static final int LONGEST_SUBTITLE = 90;

    private TitleWords() {}

    /**
     * The variant as titles name it: a scenario without variants needs no name for its only run.
     */
    public static Judged namedAmong(Judged judged, List<Judged> variants) {
        Scenario.Variant original = judged.variant();
        if (variants.size() > 1 || !original.name().equals("base")) {
            return judged;
        }
        return judged.with(new Scenario.Variant(
                "",
                original.story(),
                original.changes(),
                original.setup(),
                original.expectations(),
                original.published(),
                original.drawn(),
                original.captions(),
                original.values()));
    }

    /** An outcome in a legend. Files keep Jepsen's names. */
    public static String outcome(Outcome outcome) {
        return switch (outcome) {
            case OK -> "ok";
            case FAIL -> "failed";
            case INFO -> "timed out or given up";
        };
    }

    /**
     * A heading whose title is a finding. The subtitle has the subject, and the first sentence if
     * that fits; the other sentences become the note. Empty ones are skipped.
     */
    public static Figure.Heading heading(
            String subject, String finding, List<String> sentences, String notice) {
        List<String> rest = new ArrayList<>(sentences);
        String subtitle = TextWidth.brief(subject, LONGEST_SUBTITLE);
        if (!rest.isEmpty()
                && Texts.joined(". ", subject, rest.getFirst()).length() <= LONGEST_SUBTITLE) {
            subtitle = Texts.joined(". ", subject, rest.removeFirst());
        }
        rest.removeIf(String::isEmpty);
        return new Figure.Heading(
                finding,
                subtitle,
                finding + ". " + subtitle,
                notice,
                new Figure.Note(String.join(" ", rest)));
    }

    /**
     * A heading whose subtitle has as many clauses as fit. If any is left out, the note has them
     * all.
     */
    public static Figure.Heading summary(
            String title, List<String> clauses, String alt, String notice) {
        List<String> shown = new ArrayList<>(clauses);
        shown.removeIf(String::isEmpty);
        String whole = String.join("; ", shown);
        if (whole.length() <= LONGEST_SUBTITLE) {
            return new Figure.Heading(title, whole, alt, notice);
        }
        while (shown.size() > 1 && String.join("; ", shown).length() > LONGEST_SUBTITLE) {
            shown.removeLast();
        }
        return new Figure.Heading(
                title,
                TextWidth.brief(String.join("; ", shown), LONGEST_SUBTITLE),
                alt,
                notice,
                new Figure.Note("In full: " + whole + "."));
    }
}
