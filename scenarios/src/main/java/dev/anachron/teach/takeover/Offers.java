package dev.anachron.teach.takeover;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.engine.RunSoFar;
import dev.anachron.engine.RunSoFar.ActiveFault;
import dev.anachron.engine.RunSoFar.Party;
import dev.anachron.fault.clock.ClockFault;
import dev.anachron.history.Operation;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Trees;
import dev.anachron.network.Envelope;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.text.SourcePosition;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Lists the actions that a reader can take when a run is stopped in the page: start or end a fault,
 * give a client a command, or intercept a message. Each is an {@link Offer} with the scenario line
 * that performs it.
 */
public final class Offers {
    static final Trees TREES = new Trees(SourcePosition.option(""));

    /** The page draws no more clients and messages than these. */
    private static final int CLIENTS_AT_MOST = 8;

    private static final int MESSAGES_AT_MOST = 200;
    private static final String RESTART = "Restart";

    private final TakenOver scenario;
    private final Setup setup;
    private final RunSoFar soFar;
    private final long atNanos;
    private final List<Party> parties = new ArrayList<>();
    private final List<Offer> offers = new ArrayList<>();

    public Offers(TakenOver scenario, RunSoFar soFar, LongConsumer overseer) {
        this.scenario = scenario;
        this.setup = scenario.setup();
        this.soFar = soFar;
        this.atNanos = nextFreeInstant(soFar.run());
        if (atNanos >= Math.min(setup.durationNanos(), setup.finalReads().healNanos())) {
            return;
        }
        int nodeCount = setup.cluster().nodes().size();
        List<Party> nodes = soFar.parties().subList(0, nodeCount);
        List<Party> clients = soFar.parties().stream()
                .skip(nodeCount)
                .sorted(Comparator.comparing(Party::id))
                .limit(CLIENTS_AT_MOST)
                .toList();
        parties.addAll(nodes);
        parties.addAll(clients);
        boolean wallClocks = readsWallClocks(overseer);
        List<ClientCommand> commands = ClientCommand.all(setup);
        soFar.faults().forEach(this::offerEnd);
        nodes.forEach(node -> offerAtNode(node, wallClocks));
        clients.forEach(client -> offerAtClient(client, commands));
        offerAtMessages();
    }

    /**
     * The run's end, or just after it if an event happened then: a new line would act before that
     * event, which the reader has seen.
     */
    private static long nextFreeInstant(Run run) {
        long lastNanos = 0;
        for (TraceEvent event : run.trace().events()) {
            lastNanos = event.atNanos();
        }
        return run.simulatedNanos() + (lastNanos < run.simulatedNanos() ? 0 : SimTime.MICRO);
    }

    /** The moment of all these actions. */
    public long atNanos() {
        return atNanos;
    }

    /** The moment of the offered actions, as a scenario writes it. */
    public String at() {
        return Quantities.durationText(atNanos);
    }

    /** All actions except cuts, whose groups the reader chooses from {@link #links}. */
    public List<Offer> all() {
        return List.copyOf(offers);
    }

    /** For each party, those that its messages still reach. Clients send nothing to each other. */
    public Map<NodeId, List<NodeId>> links() {
        Set<FaultReport.Gripped> cut = soFar.faults().stream()
                .flatMap(fault -> fault.report().links().stream())
                .collect(Collectors.toSet());
        List<NodeId> nodes = setup.cluster().nodes();
        List<NodeId> ids = parties.stream().map(Party::id).toList();
        Map<NodeId, List<NodeId>> links = new LinkedHashMap<>();
        for (NodeId from : ids) {
            List<NodeId> receivers = nodes.contains(from) ? ids : nodes;
            links.put(
                    from,
                    receivers.stream()
                            .filter(to -> !to.equals(from)
                                    && !cut.contains(new FaultReport.Gripped(from, to, true)))
                            .toList());
        }
        return links;
    }

    /**
     * Whether a short trial run finds a node that reads its wall clock. Only then is a jump worth
     * offering, since timers ignore it.
     */
    private boolean readsWallClocks(LongConsumer overseer) {
        ClockFault jump = new ClockFault(
                List.of("all"), new ClockFault.Jump(SimTime.SECOND), ClockFault.Back.STAY);
        Setup trial = setup.with(List.of(new Setup.PlannedFault(0, SimTime.NEVER, jump)));
        return ProbeClient.run(trial, scenario.seed(), 1, overseer)
                .faults()
                .getFirst()
                .hadEffect();
    }

    /**
     * Offers to end an active fault by giving its own line a {@code for}, so that no line refers to
     * another one.
     */
    private void offerEnd(ActiveFault fault) {
        FaultReport report = fault.report();
        String path = "faults." + (report.planned() + 1);
        if ((report.type().takesDown() && !isOnlyCrash(report))
                || !(scenario.at(path) instanceof Tree.Mapping written)) {
            return;
        }
        Setup.PlannedFault planned = setup.faults().get(report.planned());
        if (!planned.fault().lasts()) {
            return;
        }
        long forNanos = atNanos - (planned.isTriggered() ? report.atNanos() : planned.atNanos());
        Tree.Mapping line = (planned.everyNanos() < forNanos ? written : written.without("every"))
                .with(TREES.entry("for", Quantities.durationText(forNanos)));
        if (report.type().takesDown()) {
            NodeId node = report.parties().getFirst();
            offers.add(new Offer(node.name(), 0, RESTART, "", node + ": " + RESTART, path, line));
            return;
        }

        Envelope held = fault.held();
        String label = endingVerb(report.type()) + ": " + report.label();
        offers.add(new Offer("", held == null ? 0 : held.id(), label, "", label, path, line));
    }

    /**
     * Whether this fault alone keeps one node down, so that a restart can be written as the end of
     * the fault.
     */
    private boolean isOnlyCrash(FaultReport crash) {
        long crashes = soFar.faults().stream()
                .map(ActiveFault::report)
                .filter(fault ->
                        fault.type().takesDown() && fault.parties().containsAll(crash.parties()))
                .count();
        return crash.parties().size() == 1 && crashes == 1;
    }

    private static String endingVerb(FaultType type) {
        if (type == FaultType.PARTITION) {
            return "Heal";
        }
        return type.effect() == FaultType.Effect.HOLDS ? "Release" : "End";
    }

    private void offerAtNode(Party node, boolean wallClocks) {
        NodeId id = node.id();
        boolean hasUnflushed = setup.cluster().work().flushEveryNanos() > 0
                && !hasActiveFault(FaultType.POWER_CUT, id);
        if (node.up()) {
            offerFault(id, "Crash", "crash", id);
        }
        if (offers.stream()
                .noneMatch(offer -> offer.endsFault() && offer.party().equals(id.name()))) {
            offerFault(id, RESTART, "restart", id);
        }
        if (node.up() || hasUnflushed) {
            offerFault(id, "Cut the power", "power-cut", id);
        }
        if (!node.up() || node.paused()) {
            return;
        }
        offerFault(id, "Pause", "pause", id);
        if (!node.timer().isEmpty()) {
            offerFault(
                    id,
                    "Fire " + node.timer(),
                    "timeout",
                    TREES.map("on", id, "timer", node.timer()));
        }
        if (wallClocks) {
            offerFault(id, "Clock 1 s ahead", "clock", TREES.map("on", id, "jump", "1s"));
            offerFault(id, "Clock 1 s back", "clock", TREES.map("on", id, "jump", "-1s"));
        }
        if (!hasActiveFault(FaultType.CLOCK, id)) {
            offerFault(id, "Clock fast", "clock", TREES.map("on", id, "drift", "90%"));
            offerFault(id, "Clock slow", "clock", TREES.map("on", id, "drift", "-90%"));
        }
    }

    private boolean hasActiveFault(FaultType type, NodeId node) {
        return soFar.faults().stream()
                .map(ActiveFault::report)
                .anyMatch(fault -> fault.type() == type && fault.parties().contains(node));
    }

    private void offerFault(NodeId party, String label, String kind, Object argument) {
        Tree line = TREES.map("at", at(), kind, argument);
        offers.add(new Offer(party.name(), 0, label, "", party + ": " + label, "faults.+", line));
    }

    private void offerAtClient(Party client, List<ClientCommand> commands) {
        NodeId id = client.id();
        if (client.paused()) {
            return;
        }
        Setup.ClientPlan plan = setup.clients().stream()
                .filter(clientPlan -> clientPlan.settings().id().equals(id))
                .findFirst()
                .orElseThrow();
        for (ClientCommand clientCommand : commands) {
            if (plan.hasSession() || !suitsLock(id, clientCommand.command())) {
                continue;
            }
            for (NodeId node : servers(plan, clientCommand.command())) {
                Tree line = TREES.map("at", at(), "client", id)
                        .with(clientCommand.entry())
                        .with(TREES.entry("asks", node));
                String label = clientCommand.label();
                String summary = id + ": " + label + " at " + node;
                offers.add(new Offer(id.name(), 0, label, node.name(), summary, "script.+", line));
            }
        }
        offerFault(id, "Pause", "pause", id);
        if (hasLock(id) && !hasActiveFault(FaultType.PAUSE, id)) {
            offerFault(
                    id,
                    "Pause just before its next write leaves",
                    "pause",
                    TREES.map("on", id, "within", "handler"));
        }
    }

    /** A client writes under a lock, or gives it back, only while it believes that it has it. */
    private boolean suitsLock(NodeId client, Command command) {
        boolean concerned =
                command.locks() || (command instanceof Command.Write write && write.fenced());
        return !concerned || hasLock(client) != command instanceof Command.Acquire;
    }

    private boolean hasLock(NodeId client) {
        long endsNanos = 0;
        for (Operation operation : soFar.run().history().operations()) {
            if (operation.client().equals(client) && operation.command().locks()) {
                endsNanos = operation.value() instanceof Value.Grant grant
                        ? operation.returnedNanos() + grant.leaseNanos()
                        : 0;
            }
        }
        return atNanos < endsNanos;
    }

    private List<NodeId> servers(Setup.ClientPlan client, Command command) {
        Shards shards = setup.cluster().shards();
        Shards.Shard shard = shards.of(command.key());
        NodeId home = setup.cluster().service(shard).homes().of(command);
        return client.settings().sees().stream()
                .filter(node -> shards.routers().contains(node) || shard.nodes().contains(node))
                .filter(node -> home == null
                        || node.equals(home)
                        || command instanceof Command.Transaction
                        || !client.settings().sees().contains(home))
                .toList();
    }

    /**
     * Offers to lose, hold or duplicate each message in flight. Lines name it by link and type,
     * since its number changes with the settings.
     */
    private void offerAtMessages() {
        Map<String, Integer> countByName = new HashMap<>();
        for (Envelope envelope :
                soFar.inFlight().stream().limit(MESSAGES_AT_MOST).toList()) {
            String type = envelope.message().type();
            NodeId from = envelope.from().owner();
            NodeId to = envelope.to().owner();
            String name = type + " from " + from + " to " + to;
            int nth = countByName.merge(name, 1, Integer::sum);
            Tree.Mapping message =
                    TREES.map("from", from, "to", to, "type", type, "nth", nth == 1 ? null : nth);
            for (String label : List.of("Lose", "Hold", "Duplicate")) {
                Tree argument = message.with(TREES.entry("then", label.toLowerCase(Locale.ROOT)));
                Tree line = TREES.map("at", at(), "intercept", argument);
                offers.add(new Offer(
                        "", envelope.id(), label, "", label + " " + name, "faults.+", line));
            }
        }
    }
}
