package dev.anachron.real;

import dev.anachron.base.SimTime;
import dev.anachron.client.Guarantee;
import dev.anachron.fault.Cue;
import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.real.system.RealSystem;
import dev.anachron.run.real.RealServers.Plan;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.text.SourcePosition;
import dev.anachron.trace.FaultType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a scenario can run on real servers, and reports each setting, client or fault that
 * has no real counterpart. Unlisted ones are refused.
 */
final class Counterparts {
    private static final int NODES_AT_MOST = 15;
    private static final int CLIENTS_AT_MOST = 99;
    private static final List<String> CLUSTER = List.of("nodes", "settings", "system");
    private static final List<String> NETWORK =
            List.of("between", "clients", "fifo", "latency", "links", "regions", "remote");
    private static final List<String> FAULTS = List.of(
            "crash", "delay", "gc", "jam", "partition", "pause", "restart", "rolling-restart");
    private static final List<Cue> CUES = List.of(Cue.ELECTION, Cue.RESTART);

    private final Plan plan;
    private final RealSystem system;
    private final Problems problems;

    Counterparts(Plan plan, RealSystem system, Problems problems) {
        this.plan = plan;
        this.system = system;
        this.problems = problems;
    }

    /**
     * Whether the fault only decides the first election, whose winner leads the real servers from
     * the start.
     */
    static boolean choosesLeader(PlannedFault planned, Plan plan) {
        return planned.fault().type() == FaultType.TIMEOUT
                && !planned.isTriggered()
                && planned.everyNanos() == SimTime.NEVER
                && planned.atNanos() < plan.electedNanos();
    }

    void check() {
        checkCluster(part(plan.written(), "cluster"));
        Mapping network = part(plan.written(), "network");
        allowOnly(network, "setting of the network", NETWORK);
        Mapping links = part(network, "links");
        links.entries()
                .forEach(link -> allowOnly(
                        part(links, link.key()), "setting of a link", List.of("latency")));
        if (network.find("fifo") != null && !plan.setup().network().topology().fifo()) {
            refuse(place(network, "fifo"), "'fifo: false'", "TCP keeps the order");
        }
        checkClients();
        checkFaults();
    }

    private void checkCluster(Mapping written) {
        Setup.Cluster cluster = plan.setup().cluster();
        allowOnly(written, "setting of the cluster", CLUSTER);
        Mapping settings = part(written, "settings");
        allowOnly(settings, "setting", system.settings(cluster));
        system.objections(cluster.settings())
                .forEach((name, why) -> refuse(place(settings, name), "this '" + name + "'", why));
        checkAtMost(place(written, "nodes"), cluster.nodes().size(), "nodes", NODES_AT_MOST);
    }

    private void checkClients() {
        SourcePosition place = place(plan.written(), "clients");
        checkAtMost(place, plan.setup().clients().size(), "clients", CLIENTS_AT_MOST);
        for (Setup.ClientPlan client : plan.setup().clients()) {
            if (client.settings().rules().guarantee() != Guarantee.NONE) {
                refuse(
                        place,
                        "the session guarantee of " + client.settings().id(),
                        "its servers take no token of a session");
            }
        }
        if (!plan.setup().probing().clients().isEmpty()) {
            refuse(
                    place,
                    "the workload 'probe'",
                    "it looks into the nodes; expected another one, such as register");
        }
    }

    private void checkFaults() {
        List<Mapping> written = items(plan.written().value("faults")).stream()
                .filter(Mapping.class::isInstance)
                .map(Mapping.class::cast)
                .toList();
        for (int i = 0; i < written.size(); i++) {
            PlannedFault planned = plan.setup().faults().get(i);
            if (!choosesLeader(planned, plan)) {
                checkFault(written.get(i), planned);
            }
        }
        Mapping nemesis = part(plan.written(), "nemesis");
        allowOnly(part(nemesis, "kinds"), "fault", FAULTS);
        for (Tree kind : items(nemesis.value("kinds"))) {
            if (kind instanceof Tree.Scalar name) {
                allowOnly(kind.place(), "fault", String.valueOf(name.text()), FAULTS);
            }
        }
    }

    private void checkFault(Mapping written, PlannedFault planned) {
        for (Tree.Entry entry : written.entries()) {
            if (!FaultsReader.TIMES.contains(entry.key())) {
                allowOnly(entry.place(), "fault", entry.key(), FAULTS);
            }
        }
        allowOnly(part(written, "delay"), "condition", List.of("by", "from", "to"));
        allowOnly(part(written, "jam"), "condition", List.of("from", "to"));
        allowOnly(part(written, "gc"), "condition", List.of("on", "every", "pause"));
        allowOnly(part(written, "pause"), "condition", List.of("on"));
        Stream.concat(Stream.ofNullable(planned.when()), Stream.ofNullable(planned.until()))
                .forEach(trigger -> allowOnly(
                        written.place(),
                        "event",
                        trigger.cue().text(),
                        CUES.stream().map(Cue::text).toList()));
    }

    private void checkAtMost(SourcePosition place, int count, String what, int most) {
        if (count > most) {
            problems.add(place, count + " " + what + " on real servers; expected at most " + most);
        }
    }

    private void allowOnly(Mapping written, String what, List<String> possible) {
        written.entries().stream()
                .filter(entry -> !entry.value().isNothing())
                .forEach(entry -> allowOnly(entry.place(), what, entry.key(), possible));
    }

    private void allowOnly(SourcePosition place, String what, String name, List<String> possible) {
        if (!possible.contains(name)) {
            refuse(
                    place,
                    "the " + what + " '" + name + "'",
                    "expected only " + String.join(", ", possible));
        }
    }

    private void refuse(SourcePosition place, String what, String why) {
        problems.add(place, what + " has no counterpart on real " + system.title() + "; " + why);
    }

    private static List<Tree> items(@Nullable Tree tree) {
        return tree == null ? List.of() : Tree.itemsOf(tree);
    }

    private static Mapping part(Mapping tree, String key) {
        return tree.value(key) instanceof Mapping part
                ? part
                : new Mapping(tree.place(), List.of());
    }

    private static SourcePosition place(Mapping tree, String key) {
        Tree.Entry entry = tree.find(key);
        return entry == null ? tree.place() : entry.place();
    }
}
