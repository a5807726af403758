package dev.anachron.teach.course;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.course.LessonScript;
import dev.anachron.page.HighlightSelector;
import dev.anachron.page.LessonLinks;
import dev.anachron.page.LessonView;
import dev.anachron.page.PageView;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.chart.latency.TimeSpentComparison;
import dev.anachron.player.FilmRecorder;
import dev.anachron.player.FilmText;
import dev.anachron.report.content.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds a lesson's page from its script and its runs: the steps as JSON for the page's script, a
 * film of each variant, and the charts.
 */
final class LessonPage {
    private LessonPage() {}

    /** @param curves the answers of experiments, by their names */
    static LessonView of(
            LessonScript script, Report report, Map<String, Figure> curves, LessonLinks links) {
        JsonArray steps = new JsonArray();
        List<String> charts = new ArrayList<>();
        for (LessonScript.LessonStep step : script.steps()) {
            JsonObject stepJson = steps.addObject()
                    .put("film", step.variant())
                    .put("from", step.fromNanos())
                    .put("to", step.toNanos())
                    .put("term", step.term())
                    .put("say", step.say());
            JsonObject picture = stepJson.putObject("plain");
            step.draws().forEach(picture.putArray("draws")::add);
            step.messages().forEach(picture.putObject("messages")::put);
            QuorumDetails.add(picture, step.draws(), report.variants().get(step.variant()));
            step.pointsNanos().forEach(stepJson.putArray("points")::add);
            step.ladder().forEach(stepJson.putArray("ladder")::add);
            if (!step.ask().isEmpty()) {
                stepJson.put("ask", step.ask()).put("answer", step.answer());
                step.choices().forEach(stepJson.putArray("choices")::add);
            }
            (step.timeSpent()
                            ? new TimeSpentComparison().draw(report)
                            : Optional.ofNullable(curves.get(step.experiment())))
                    .ifPresent(figure -> {
                        stepJson.put("chart", charts.size());
                        charts.add(Svg.render(
                                figure.only(step.curves()).compact(), "chart-" + charts.size()));
                    });
        }
        long eventsPerFilm = PageView.eventsOfEach(report.variants().size());
        return new LessonView(
                script.title(),
                steps.pretty(),
                report.variants().stream()
                        .map(judged -> FilmText.of(FilmRecorder.record(
                                        judged,
                                        HighlightSelector.withoutVerdicts(judged, 0, eventsPerFilm))
                                .film()))
                        .toList(),
                charts,
                links);
    }
}
