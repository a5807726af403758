package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.picture.view.chart.Decisive;
import dev.anachron.picture.view.timeline.CloseUp;
import dev.anachron.player.Film.Again;
import dev.anachron.player.Film.Moment;
import dev.anachron.player.Film.Sentence;
import dev.anachron.player.Film.Window;
import dev.anachron.player.FilmRecorder;
import dev.anachron.player.Highlights;
import dev.anachron.player.RecordingWindows;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.Proof;
import dev.anachron.report.violation.SimilarViolations;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects what the player emphasises in the film of a run: violations, stale reads and the
 * operations of a proof. It also chooses the time windows whose events must be recorded for the
 * film and the slides.
 */
public final class HighlightSelector {
    private HighlightSelector() {}

    /** The time windows whose events the page includes, given the number of its variants. */
    public static RecordingWindows shown(Judged judged, int variants) {
        return FilmRecorder.windows(judged, violations(judged), PageView.eventsOfEach(variants));
    }

    /**
     * The film's windows, and the moments of still pictures and slides. A moment's window begins
     * before the last delivery up to that moment, since states are read only at events.
     */
    public static RecordingWindows shown(Judged judged, int variants, List<AimedSlide> slides) {
        RecordingWindows film = shown(judged, variants);
        List<Window> windows = new ArrayList<>(film.windows());
        Stream.concat(
                        Decisive.of(judged).stream().map(Decisive::atNanos),
                        slides.stream().flatMap(slide -> slide.stateNanos().stream()))
                .filter(at -> !film.contain(at)
                        || !film.contain(Math.min(at + 1, judged.simulatedNanos())))
                .forEach(at -> windows.add(window(judged, at, at + 1)));
        for (AimedSlide slide : slides) {
            SlideContent.timeOfDiagram(judged, slide)
                    .ifPresent(time -> windows.add(
                            window(judged, time.fromNanos() - 1, time.toNanos() + SimTime.MILLI)));
        }
        windows.sort(Comparator.comparingLong(Window::toNanos));
        return new RecordingWindows(windows);
    }

    private static Window window(Judged judged, long fromNanos, long toNanos) {
        long last = judged.trace()
                .of(TraceEvent.Delivered.class)
                .map(TraceEvent::atNanos)
                .filter(event -> event <= fromNanos)
                .reduce(0L, Math::max);
        return new Window(last - SimTime.SECOND, toNanos, 0, 0);
    }

    /**
     * Selects highlights for a film that is watched before its run is judged: it marks only stale
     * reads, which do not depend on later events.
     */
    public static Highlights withoutVerdicts(Judged judged, long aroundNanos, long events) {
        SortedMap<Integer, Integer> marks = new TreeMap<>();
        SimilarViolations.of(judged.dossier(), null).forEach(id -> marks.put(id, Highlights.OLD));
        return new Highlights(
                "",
                List.of(),
                marks,
                staleReadIds(judged),
                List.of(new Moment(aroundNanos, Moment.PLAYHEAD, "")),
                new Again("", "", List.of(), List.of()),
                events);
    }

    static Highlights cues(
            Judged judged, @Nullable Focus focus, VariantView.Why why, VariantView.Scene scene) {
        List<Sentence> story = why.steps().stream()
                .map(step -> new Sentence(
                        step.atNanos(),
                        step.operation(),
                        step.whole(),
                        step.parties().names()))
                .toList();
        return new Highlights(
                scene.anchor(),
                story,
                marks(judged, focus),
                staleReadIds(judged),
                violations(judged),
                new Again(
                        scene.scenario(),
                        scene.command(),
                        scene.sets(),
                        judged.variant().changes()),
                scene.events());
    }

    private static SortedMap<Integer, Integer> marks(Judged judged, @Nullable Focus focus) {
        SortedMap<Integer, Integer> marks = new TreeMap<>();
        if (focus != null) {
            focus.finding().verdict().evidence().stream()
                    .filter(evidence -> evidence.operation() >= 0)
                    .forEach(evidence -> marks.put(evidence.operation(), Highlights.PROOF));
        }
        CloseUp.highlights(judged.dossier(), focus)
                .marked()
                .forEach(id -> marks.put(id, Highlights.OLD));
        Operation wrong = focus == null || focus.isError(judged) ? null : focus.wrong();
        if (wrong != null && wrong.ok() && !staleReadIds(judged).contains(wrong.id())) {
            marks.put(wrong.id(), Highlights.PROOF); // an answer that was only slow is not wrong
        }
        Operation missed = focus == null ? null : focus.missed();
        if (missed != null) {
            marks.put(missed.id(), Highlights.MISSED);
        }
        return marks;
    }

    private static SortedSet<Integer> staleReadIds(Judged judged) {
        return CloseUp.highlights(judged.dossier(), null).stale();
    }

    /** The moments at which promises broke. */
    private static List<Moment> violations(Judged judged) {
        return judged.findings().stream()
                .filter(Findings::isProven)
                .map(finding -> new Moment(
                        new Proof(judged, finding).brokenNanos(),
                        "violation",
                        finding.subject().key() + ": "
                                + Texts.closed(finding.verdict().reason())))
                .sorted(Comparator.comparingLong(Moment::atNanos))
                .toList();
    }
}
