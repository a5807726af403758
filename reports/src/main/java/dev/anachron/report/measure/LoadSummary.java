package dev.anachron.report.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.measure.RequestCount;
import dev.anachron.check.measure.Throughput;
import dev.anachron.check.measure.Utilisation;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words the summary lines on a run's load: how many requests were offered and answered, the
 * throughput, and the busiest processor and disk.
 */
public final class LoadSummary {
    /** More clients, groups and regions than this are not listed one by one. */
    private static final int NAMES_AT_MOST = 30;

    private LoadSummary() {}

    /** {@code 800 offered, 356 skipped, 444 answered from 2 s to 3 s}. */
    public static String requests(Judged judged) {
        return RequestCount.text(judged.dossier())
                + UnmeasuredTime.windowText(judged).map(time -> ", " + time).orElse("");
    }

    /**
     * Throughput and utilisation in one line; empty for a run without a workload, and for the first
     * trials of a probe.
     */
    public static Optional<String> load(Judged judged) {
        Dossier run = judged.dossier();
        if (run.isExcerpt()
                || run.load().loaded().nanos() == 0
                || run.load().clients().values().stream()
                        .allMatch(client -> client.workload().nanos() == 0)) {
            return Optional.empty();
        }
        return Optional.of("throughput " + amount(new Throughput(), run) + ", busiest processor "
                + amount(new Utilisation(false), run) + ", busiest disk "
                + amount(new Utilisation(true), run));
    }

    private static String amount(Measure measure, Dossier run) {
        return MeasureSentences.amount(measure, measure.measurement(run));
    }

    /**
     * The groups, the regions and the clients, or as many of these kinds as are few enough to list.
     */
    public static List<String> names(Judged judged) {
        Setup setup = judged.setup();
        List<String> groups = List.copyOf(setup.measuring().groups().keySet());
        List<String> all = Stream.concat(
                        groups.stream(),
                        setup.clients().stream()
                                .map(client -> client.settings().id().name()))
                .distinct()
                .toList();
        return all.size() <= NAMES_AT_MOST
                ? all
                : groups.size() <= NAMES_AT_MOST ? groups : List.of();
    }
}
