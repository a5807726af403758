package dev.anachron.cli.search;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.cli.option.ForceArgument;
import dev.anachron.cli.option.PromiseArgument;
import dev.anachron.cli.option.PromiseArgument.Broken;
import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.Loaded;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.render.Pictures;
import dev.anachron.picture.render.Png;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.chart.odds.OddsChart;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.blame.Odds.Turn;
import dev.anachron.result.Content;
import dev.anachron.result.WholeFile;
import dev.anachron.search.odds.ResampledRuns;
import dev.anachron.store.TraceStores;
import dev.anachron.sweep.Share;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code anachron odds}: finds the moments that decided on a violation. */
@Command(
        name = "odds",
        description = "Finds the moments that decided a violation: it repeats the run from many"
                + " moments on, with new random choices.")
public final class OddsCommand extends Subcommand {
    private static final int LINES_AT_MOST = 3;

    @Mixin
    ScenarioArguments arguments;

    @Mixin
    PromiseArgument promise;

    @Option(
            names = "--futures",
            paramLabel = "N",
            defaultValue = "50",
            description = "The number of runs from each moment; 50 by default.")
    int futures;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Where the picture goes, .png or .svg; out/<scenario>/odds-<seed>.png by"
                    + " default.")
    @Nullable
    Path out;

    @Mixin
    ForceArgument force;

    @Override
    public Integer call() throws Exception {
        if (futures < 1) {
            throw usage("--futures is 1 or more");
        }
        Loaded loaded = arguments.load();
        Path usual = Path.of(
                "out", loaded.scenario().name(), "odds-" + loaded.scenario().seed() + ".png");
        Path picture = out == null ? usual : out;
        if (!picture.toString().endsWith(".svg") && !Pictures.canPaint()) {
            picture = Path.of(picture.toString().replaceFirst("(\\.png)?$", ".svg"));
        }
        boolean svg = picture.toString().endsWith(".svg");
        WholeFile file = out == null ? null : force.file(picture, svg ? "<svg" : "\u0089PNG");
        try (TraceStores stores = TraceStores.temporary()) {
            Broken broken = promise.run(arguments, loaded, stores, terminal()).getFirst();
            Judged judged = broken.judged();
            Odds odds = ResampledRuns.of(judged, broken.finding(), futures);
            print(judged, odds);
            Figure figure = new OddsChart().draw(judged.with(odds));
            Content content = svg
                    ? Content.of(Svg.render(figure.drawing(), "odds"))
                    : Content.of(Png.render(figure.drawing()));
            if (file == null) {
                picture = WholeFile.add(picture, content);
            } else {
                file.write(content);
            }
            line("Picture: " + picture);
        }
        return Exit.OK;
    }

    private void print(Judged judged, Odds odds) {
        line("");
        line(terminal().bold(judged.variant().name()) + ": " + odds.promise().key() + " "
                + terminal().bad("violated"));
        Share first = odds.points().getFirst().violated();
        say("  It happened in " + (first.count() == first.of() ? "all " : first.count() + " of ")
                + Counts.of(first.of(), "repetition") + " with other random choices: "
                + percent(first.value()) + " (" + percent(first.low()) + " to "
                + percent(first.high()) + ").");
        odds.turns().forEach(this::print);
    }

    private void print(Turn turn) {
        String from = SimTime.text(turn.before().atNanos());
        if (!turn.exact()) {
            say("  " + from + " to " + SimTime.text(turn.after().atNanos()) + "  " + turn.step());
            return;
        }
        say("  " + from + "  " + turn.step());
        List<String> events = turn.before().events();
        events.stream().limit(LINES_AT_MOST).forEach(event -> say("      " + event));
        if (events.size() > LINES_AT_MOST) {
            line("      and " + (events.size() - LINES_AT_MOST) + " more at this instant");
        }
    }

    private static String percent(double share) {
        return Digits.percent(100 * share, 0) + " %";
    }
}
