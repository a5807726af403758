package dev.anachron.page;

import dev.anachron.answer.ResultSentences;
import dev.anachron.answer.Story;
import dev.anachron.answer.VariantHeadline;
import dev.anachron.answer.WhyItHeld;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.summary.SummaryPicture;
import dev.anachron.picture.view.timeline.CloseUp;
import dev.anachron.picture.view.timeline.Highlights;
import dev.anachron.picture.view.timeline.OperationTimeline;
import dev.anachron.player.Film;
import dev.anachron.player.FilmRecorder;
import dev.anachron.player.Recording;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.BlameText;
import dev.anachron.report.blame.Odds.Turn;
import dev.anachron.report.content.Placement;
import dev.anachron.report.content.Report;
import dev.anachron.report.measure.LoadSummary;
import dev.anachron.report.script.Steps;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.warning.Warning;
import dev.anachron.scenario.Drawn;
import dev.anachron.scenario.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The section of the page about one variant, as texts and drawings. {@link #of} collects its story,
 * film, timelines, charts and verdicts from a run.
 */
public record VariantView(
        VariantRow row,
        List<String> story,
        Why why,
        List<BlameText.Piece> blame,
        List<Step> turns,
        Timeline timeline,
        List<Picture> charts,
        List<Line> excerpt,
        List<FaultView> faults,
        Drawn drawn,
        List<VerdictView> verdicts,
        List<MeasureView> measures,
        String hash,
        String film,
        SummaryPicture glance,
        ScriptPicture script,
        Lesson lesson) {

    /** The steps of a short script. */
    public record ScriptPicture(SummaryPicture picture) {
        public static final ScriptPicture NONE = new ScriptPicture(SummaryPicture.NONE);
    }

    public SummaryPicture steps() {
        return script.picture;
    }

    /** Whether the variant has a picture of its steps beside its first picture. */
    public boolean addsSteps() {
        return steps().kind() == PictureKind.STEPS && glance.kind() != PictureKind.STEPS;
    }

    /** Whether a timeline has an element with this class. */
    public boolean shows(String mark) {
        return timeline.marks().contains(mark);
    }

    /** Whether a client sent an operation or a node led. Otherwise the timeline would be empty. */
    public boolean hasTimeline() {
        return shows("bars") || shows("reign");
    }

    /**
     * The explanation of a violation.
     *
     * @param title the title of the section; empty if there is no explanation
     * @param heading the promise that broke or held
     * @param steps sentences in the order of events
     */
    public record Why(String title, String heading, List<Step> steps) {
        static final Why NONE = new Why("", "", List.of());

        static Why of(Story story) {
            return new Why(
                    story.title(),
                    story.heading(),
                    story.steps().stream()
                            .map(step -> Step.of(
                                    step.atNanos(),
                                    step.operation(),
                                    Texts.closed(step.text()),
                                    step.parties()))
                            .toList());
        }
    }

    /**
     * A sentence of an explanation.
     *
     * @param operation the operation that the sentence is about; -1 for none
     * @param caption the author's note
     * @param text the rest of the sentence; may be empty if there is a caption
     */
    public record Step(
            String at, long atNanos, int operation, Caption caption, String text, Parties parties) {
        /** Creates a step without a caption or parties. */
        Step(String at, long atNanos, int operation, String text) {
            this(at, atNanos, operation, Caption.NONE, text, Parties.NONE);
        }

        /** Creates a step of a simulated run, whose times are shown in seconds. */
        static Step of(long atNanos, int operation, String text, List<NodeId> parties) {
            return new Step(
                    time(atNanos, operation),
                    atNanos,
                    operation,
                    Caption.NONE,
                    text,
                    Parties.of(parties));
        }

        /**
         * The time of a step; empty for the results of other runs, which happened at no time of
         * this one.
         */
        static String time(long atNanos, int operation) {
            return operation == Verdict.Evidence.OTHER_RUNS ? "" : SimTime.moment(atNanos);
        }

        /** The note and the text. */
        public String whole() {
            return Texts.joined(" ", caption.text(), text);
        }
    }

    /** The nodes and clients that a step is about, the one that acted first. */
    public record Parties(List<String> names) {
        public static final Parties NONE = new Parties(List.of());

        static Parties of(List<NodeId> parties) {
            return new Parties(parties.stream().map(NodeId::name).toList());
        }

        List<NodeId> ids() {
            return names.stream().map(NodeId::new).toList();
        }
    }

    /** A note of the scenario's author; empty if there is none. */
    public record Caption(String text) {
        public static final Caption NONE = new Caption("");
    }

    /**
     * The timelines.
     *
     * @param overview the whole run
     * @param closeHeading the heading of the enlarged part; empty for none
     * @param closeUp the enlarged part
     * @param marks the classes of their elements, for the legend
     */
    public record Timeline(
            String overview, String closeHeading, String closeUp, List<String> marks) {
        static final Timeline NONE = new Timeline("", "", "", List.of());

        static Timeline of(
                Judged judged, Highlights highlights, @Nullable TimeSpan span, String heading) {
            Drawing overview = OperationTimeline.overview(judged, highlights, span);
            if (span == null || heading.isEmpty()) {
                return new Timeline(Svg.render(overview), "", "", overview.classNames());
            }
            Drawing close = OperationTimeline.closeUp(judged, highlights, span);
            return new Timeline(
                    Svg.render(overview),
                    heading,
                    Svg.render(close),
                    overview.under(close).classNames());
        }
    }

    /**
     * A chart with an explanation.
     *
     * @param name the name of its file without the ending
     * @param section the section of the page
     */
    public record Picture(
            String name, String title, String caption, Chart.Section section, Figure figure) {
        boolean hasMarks() {
            return figure.heading().notice().isEmpty();
        }

        /** Copies this chart with another figure. */
        Picture of(Figure other) {
            return new Picture(name, title, caption, section, other);
        }

        /**
         * The drawing.
         *
         * @param place makes its ids differ from those of other drawings in the page
         */
        public String svg(String place) {
            return Svg.render(figure.drawing(), place + "-" + name);
        }

        /** The drawing for a phone, without its title. */
        public String narrowSvg(String place) {
            return Svg.render(figure.compact(), place + "-narrow-" + name);
        }
    }

    /** The charts of a section. */
    public List<Picture> charts(Chart.Section section) {
        return charts.stream().filter(chart -> chart.section() == section).toList();
    }

    /**
     * A line of the transcript.
     *
     * @param at the time
     * @param place the party
     * @param text the event
     * @param key whether the event was decisive
     * @param left the number of lines left out before it
     */
    public record Line(String at, String place, String text, boolean key, long left) {}

    /** A checker and its verdict. */
    public record VerdictView(String name, String promise, Badge badge, String reason) {
        static List<VerdictView> of(Judged judged) {
            return judged.findings().stream()
                    .map(finding -> new VerdictView(
                            finding.subject().key(),
                            finding.definition(),
                            Badge.of(finding.verdict()),
                            Texts.closed(finding.verdict().reason())))
                    .toList();
        }
    }

    /** A measure and its value. */
    public record MeasureView(String name, String summary, String value) {
        static MeasureView of(Judged.Measured measured) {
            return new MeasureView(
                    measured.measure().key(),
                    measured.summary(),
                    measured.result().marked(Texts.quantity(measured.value(), measured.unit())));
        }
    }

    /**
     * Creates a section.
     *
     * @param scene the number and context of the section
     * @param films converts a film into the text for the page
     */
    static VariantView of(
            Judged judged,
            Scene scene,
            Report report,
            Function<Film, String> films,
            ValueColours colours) {
        RunSummary summary = report.summary();

        TimeSpan mainSpan = summary.focus(report.main())
                .map(main -> CloseUp.span(main, report.main().simulatedNanos()))
                .orElse(null);

        Focus focus = summary.focus(judged).orElse(null);
        Why told = Why.of(Story.of(judged, report));
        Why why = Steps.captioned(judged)
                ? Captions.among(told, judged)
                : focus == null ? told : PrecedingAnswer.with(judged, focus, told);
        FilmRecorder recorder =
                new FilmRecorder(judged, HighlightSelector.cues(judged, focus, why, scene));
        ParallelResults<Recording, List<Picture>> recordingAndCharts = new ParallelResults<>(
                recorder::record,
                () -> ChartPictures.of(
                        Charts.of(judged), judged, report.variants(), scene.saved()));
        Recording recording = recordingAndCharts.first();
        ParallelResults<String, Timeline> filmAndTimeline = new ParallelResults<>(
                () -> films.apply(recording.film()), () -> timeline(judged, focus, mainSpan));

        SummaryPicture steps = FirstPicture.ofSteps(judged, recording, summary, colours);
        return new VariantView(
                VariantRow.of(
                        judged,
                        scene.anchor(),
                        Captions.story(report.scenario(), judged.variant()),
                        VariantHeadline.ofCard(judged, report)),
                story(judged, summary),
                why,
                blame(judged),
                judged.odds().turns().stream().map(VariantView::turn).toList(),
                filmAndTimeline.second(),
                recordingAndCharts.second(),
                focus == null ? List.of() : Excerpt.of(judged.trace(), focus),
                FaultView.of(judged.run()),
                judged.variant().drawn(),
                VerdictView.of(judged),
                judged.measures().stream().map(MeasureView::of).toList(),
                judged.trace().hash(),
                filmAndTimeline.first(),
                FirstPicture.of(judged, recording, summary, steps, colours),
                new ScriptPicture(steps),
                Lesson.of(
                        judged,
                        focus,
                        told,
                        WhyItHeld.kept(judged, report).orElse(null),
                        scene.told()));
    }

    /**
     * The number and context of a section.
     *
     * @param number from 1
     * @param scenario the scenario's name
     * @param command the command that runs all variants of the scenario
     * @param sets the changes of that command
     * @param events the greatest number of events in its film
     * @param told the author's questions to readers
     * @param saved whether there will be a result folder, which has more pictures than the page
     */
    record Scene(
            int number,
            String scenario,
            String command,
            List<String> sets,
            long events,
            Told told,
            boolean saved) {
        String anchor() {
            return "variant-" + number;
        }
    }

    private static List<String> story(Judged judged, RunSummary summary) {
        Run run = judged.run();
        History history = run.history();

        boolean transactions = judged.hasTransactions();
        List<String> story = new ArrayList<>();
        story.add(Texts.sentence(SimTime.length(run.simulatedNanos()) + " of virtual time, "
                + Texts.outcomes(history, transactions ? "transaction" : "operation")));
        String placement = Placement.text(run, "; shard ");
        if (!placement.isEmpty()) {
            story.add("Shard " + placement + ".");
        }
        if (transactions
                ? Findings.number(judged, Measures.STALE_READS) > 0
                : Staleness.isKnown(judged.dossier())) {
            story.add(ResultSentences.staleReads(judged) + ".");
        }

        LoadSummary.load(judged)
                .ifPresent(load -> story.add(
                        "Requests: " + LoadSummary.requests(judged) + ". " + Texts.sentence(load)));
        summary.warnings(judged)
                .filter(warning -> !warning.kind().label().isEmpty()
                        && !warning.kind().isOfFaults()
                        && warning.kind() != Warning.Kind.FEW_ANSWERS)
                .forEach(warning -> story.add(Texts.sentence(warning.text())));
        return story;
    }

    private static List<BlameText.Piece> blame(Judged judged) {
        return judged.blame() == null ? List.of() : BlameText.pieces(judged.blame());
    }

    /**
     * A step for a change of the violation's probability, at its event or at the last examined
     * moment before it.
     */
    private static Step turn(Turn turn) {
        return Step.of(turn.before().atNanos(), -1, turn.text(), List.of());
    }

    private static Timeline timeline(
            Judged judged, @Nullable Focus focus, @Nullable TimeSpan mainSpan) {
        Run run = judged.run();
        Highlights highlights = CloseUp.highlights(judged.dossier(), focus);
        TimeSpan span = focus != null
                ? CloseUp.span(focus, run.simulatedNanos())
                : mainSpan == null ? null : mainSpan.widened(0, run.simulatedNanos());
        if (span == null || span.lengthNanos() == 0) {
            return Timeline.of(judged, highlights, span, "");
        }
        String heading = focus != null
                ? (focus.isError(judged)
                                ? "The moment of the violation, "
                                : "The decisive moment, ")
                        + span.text()
                : "The same moment here, " + span.text();
        return Timeline.of(judged, highlights, span, heading);
    }
}
