package dev.anachron.report.measure;

import dev.anachron.check.Measures;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;

import java.util.stream.Stream;

/**
 * Decides whether a variant's table shows availability and outages. That depends on whether its
 * clients have a workload, and on what its question asks.
 */
public final class OfferedLoad {
    /** Longer scripts without notes are not shown. */
    public static final int SHORT_SCRIPT_AT_MOST = 20;

    private OfferedLoad() {}

    public static boolean hasWorkload(Judged judged) {
        return judged.setup().clients().stream().anyMatch(client -> client.workload() != null);
    }

    /** Whether a table shows each step of the script. */
    public static boolean hasShortScript(Setup setup) {
        return !setup.script().isEmpty() && setup.script().size() <= SHORT_SCRIPT_AT_MOST;
    }

    /**
     * A share of the time says little about a few scripted steps, so it is shown only to those who
     * ask for it.
     */
    public static boolean showsAvailability(Judged judged) {
        return !hasShortScript(judged.setup())
                || hasWorkload(judged)
                || asked(judged).anyMatch(Measures.AVAILABILITY::equals);
    }

    /**
     * The length of an outage is a guess between a few scripted steps, so it too is shown only to
     * those who ask for it.
     */
    public static boolean showsOutages(Judged judged) {
        return showsAvailability(judged) || asksAboutAvailability(judged);
    }

    public static boolean asksAboutAvailability(Judged judged) {
        return asked(judged).anyMatch(subject -> subject.isIn(Family.AVAILABILITY));
    }

    /** The measures and promises that the question or an expectation names. */
    public static Stream<Subject> asked(Judged judged) {
        return Stream.concat(
                Stream.of(judged.asked()),
                judged.variant().expectations().stream().map(Expectation::subject));
    }
}
