package dev.anachron.cli.terminal;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.scenario.Distances;
import dev.anachron.scenario.Setup;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Estimates the size of runs before they begin. It refuses none, since busy clients skip requests.
 */
public final class RunSize {
    /** Less than keeping and judging a request takes, so that a run that fits gets no warning. */
    private static final int BYTES_PER_REQUEST = 200;

    private RunSize() {}

    /**
     * The requests of all clients. One that waits for answers is taken to wait for the longest
     * round trip.
     */
    public static double requests(Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        List<NodeId> parties = Stream.concat(
                        nodes.stream(),
                        setup.clients().stream().map(plan -> plan.settings().id()))
                .toList();
        double tripNanos =
                Math.max(1, new Distances(setup, _ -> true).farthestNanos(parties, nodes));
        double requests = setup.script().size();
        for (Setup.ClientPlan plan : setup.clients()) {
            ClientSettings client = plan.settings();
            long nanos = Math.max(
                    0,
                    Math.min(setup.durationNanos(), client.active().untilNanos())
                            - client.active().fromNanos());
            if (client.pace() instanceof ClientSettings.Pace.Rate rate) {
                boolean waits =
                        client.insistence().waits() && !client.insistence().open();
                requests += nanos / (SimTime.SECOND / rate.perSecond() + (waits ? tripNanos : 0));
            } else if (client.pace() instanceof ClientSettings.Pace.Think think) {
                requests += nanos / (think.nanos() + tripNanos);
            }
        }
        return requests;
    }

    /** With one significant digit, as befits an estimate. */
    public static String text(double requests) {
        double unit = Math.pow(10, Math.floor(Math.log10(Math.max(1, requests))));
        return String.format(
                Locale.ROOT, "roughly %,.0f requests", Math.rint(requests / unit) * unit);
    }

    /** Warns if the memory cannot hold this many requests at once. */
    public static void warn(double requests, Terminal terminal) {
        if (requests * BYTES_PER_REQUEST > (double) Runtime.getRuntime().maxMemory()) {
            terminal.remark(
                    "anachron: warning: " + text(requests) + " will probably need "
                            + Terminal.tooMuchMemory()
                            + "; lower 'duration' or 'rate', or give Java more with ANACHRON_JAVA_OPTS=-Xmx…");
        }
    }
}
