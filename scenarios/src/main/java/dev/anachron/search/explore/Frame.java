package dev.anachron.search.explore;

import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultKind.Shape;
import dev.anachron.fault.Faults;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Cuts a scenario off where the state search begins, and later extends it by the steps of a
 * counterexample. Handlers and disks take no time in it.
 *
 * @param draft the scenario without later parts
 * @param faults the scenario's faults as written
 * @param ofNodes the faults that do not concern links
 * @param seed the scenario's seed
 * @param endNanos the moment at which the search begins
 */
record Frame(
        EditableScenario draft,
        List<String> faults,
        List<String> ofNodes,
        long seed,
        long endNanos) {
    private static final Set<Shape> LINK_SHAPES = Set.of(Shape.LINKS, Shape.GROUPS);

    static Frame of(String yaml, long endNanos) {
        EditableScenario draft = EditableScenario.of(yaml)
                .with("cluster.handler-time", "0ms")
                .without("cluster.handler-times")
                .with("cluster.disk", "{ sync: 1h }") // as a process sees it: writes take no time
                .without("expect")
                .without("published");
        Scenario scenario = scenario(draft);
        // The scenario of a finding has other latencies, which must not change the timeouts.
        Setup.Cluster cluster = setup(scenario).cluster();
        for (Setting timeout : DefaultTimeouts.changed(cluster)) {
            draft = draft.with(
                    "cluster.settings." + timeout.name(),
                    DefaultTimeouts.text(timeout, cluster.settings()));
        }
        if (endNanos == 0) {
            return new Frame(nodesAlone(draft, scenario), List.of(), List.of(), scenario.seed(), 0);
        }
        List<String> faults = new ArrayList<>();
        List<String> ofNodes = new ArrayList<>();
        int next = 0;
        for (int i = 1; i <= draft.size("faults"); i++) {
            String item = "faults." + i;
            if (draft.keys(item).isEmpty()) {
                continue; // 'none' in place of a fault
            }
            PlannedFault planned = setup(scenario).faults().get(next++);
            if (planned.atNanos() >= endNanos) {
                continue;
            }
            if (planned.isTriggered()) {
                throw new UnexplorableException(
                        "fault " + i
                                + " waits for an event, and could do so beyond the start of the search; expected 'at' and 'for' in its place");
            }
            boolean outlasts =
                    planned.fault().lasts() && planned.forNanos() > endNanos - planned.atNanos();
            String remaining = Quantities.durationText(endNanos - planned.atNanos());
            String fault = (outlasts ? draft.with(item + ".for", remaining) : draft).text(item);
            faults.add(fault);
            if (!LINK_SHAPES.contains(kind(draft.keys(item)).shape())) {
                ofNodes.add(fault);
            }
        }
        return new Frame(draft.without("faults"), faults, ofNodes, scenario.seed(), endNanos);
    }

    /** The nodes without clients and faults. */
    private static EditableScenario nodesAlone(EditableScenario draft, Scenario scenario) {
        EditableScenario nodes = draft.without("faults").without("script");
        for (Setup.ClientPlan client : setup(scenario).clients()) {
            nodes = nodes.withoutParty(client.settings().id().name());
        }
        return nodes.without("clients");
    }

    private static FaultKind kind(List<String> keys) {
        return Faults.ALL.stream()
                .filter(kind -> keys.contains(kind.name()))
                .findFirst()
                .orElseThrow();
    }

    /** The set-up until this moment. */
    Setup setup() {
        return setup(scenario(with(faults))).lasting(endNanos);
    }

    private EditableScenario with(List<String> some) {
        return some.isEmpty() ? draft : draft.with("faults", some.toString());
    }

    /**
     * The scenario of a whole run.
     *
     * @param links the latency of each message
     * @param later the events after this moment, as faults
     */
    EditableScenario continued(String links, List<String> later, long durationNanos) {
        List<String> all = new ArrayList<>(ofNodes);
        all.addAll(later);
        String regions = draft.text("network.regions");
        String network = "{ latency: { in-turn: [never] }, links: " + links
                + (draft.text("network.fifo").isEmpty() ? "" : ", fifo: false")
                + (regions.isEmpty() ? "" : ", regions: " + regions) + " }";
        return with(all)
                .with("network", network)
                .with("duration", Quantities.durationText(durationNanos));
    }

    static Setup setup(Scenario scenario) {
        return scenario.variants().getFirst().setup();
    }

    private static Scenario scenario(EditableScenario draft) {
        return scenario(
                draft.yaml(),
                "without handler times and later faults it is no scenario any more: ");
    }

    /** Loads a scenario, or refuses it with these words before its first problem. */
    static Scenario scenario(String yaml, String refusal) {
        try {
            return ScenarioLoader.load(new Source("what is explored", yaml), Overrides.NONE)
                    .scenario();
        } catch (InvalidScenarioException e) {
            throw new UnexplorableException(refusal + e.problems().getFirst());
        }
    }
}
