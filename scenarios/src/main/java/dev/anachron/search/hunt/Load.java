package dev.anachron.search.hunt;

import static dev.anachron.search.hunt.FaultSampler.TREES;

import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.SimTime;
import dev.anachron.client.ReadPolicies;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Rewrites a scenario's clients for a hunt: their number, rate, retries, operations and nodes are
 * drawn, and their consistency levels stay.
 */
final class Load {

    /** The least number of clients: two that contend, and one that observes. */
    private static final int CLIENTS = 3;

    /** The workloads that are tried, in this order, for a client that has none. */
    private static final List<String> WORKLOADS = List.of("lock", "register", "list-append");

    private Load() {}

    /**
     * The scenario with a few clients that all keep asking. A change that the scenario cannot take
     * is left out.
     */
    static EditableScenario prepared(EditableScenario written, Scope scope) {
        EditableScenario draft = written;
        for (int i = 1; i <= written.size("clients"); i++) {
            String client = "clients." + i;
            draft = draft.without(client + ".from").without(client + ".until");
            for (String workload : WORKLOADS) {
                if (draft.at(client + ".workload") == null) {
                    draft = ifValid(draft.with(client + ".workload", TREES.of(workload)), draft);
                }
            }
            for (String workload : draft.keys(client + ".workload")) {
                draft = draft.without(
                        client + ".workload." + workload + "." + Workload.UNTIL.name());
            }
        }
        return scope.keeps(Scope.Part.LOAD) ? draft : ifValid(withFewClients(draft), draft);
    }

    private static EditableScenario ifValid(EditableScenario changed, EditableScenario before) {
        return changed.setup().isPresent() ? changed : before;
    }

    /** Writes groups out as a few single clients, and repeats clients until there are enough. */
    private static EditableScenario withFewClients(EditableScenario draft) {
        List<Tree.Mapping> clients = new ArrayList<>();
        int entries = draft.size("clients");
        for (int i = 1; i <= entries; i++) {
            Tree.Mapping client = client(draft, i);
            String count = draft.text("clients." + i + ".count");
            if (count.isEmpty()) {
                clients.add(client);
            }
            for (int member = 1;
                    !count.isEmpty() && member <= (count.equals("1") ? 1 : 2);
                    member++) {
                clients.add(
                        client.without("count").with(TREES.entry("name", name(client) + member)));
            }
        }
        List<String> taken = new ArrayList<>(clients.stream().map(Load::name).toList());
        boolean inRegions = draft.at("network.regions") != null;
        for (int i = 0; !inRegions && !clients.isEmpty() && clients.size() < CLIENTS; i++) {
            String stem = name(clients.get(i)).replaceFirst("\\d+$", "");
            String name = IntStream.iterate(2, n -> n + 1)
                    .mapToObj(n -> stem + n)
                    .filter(candidate -> !taken.contains(candidate))
                    .findFirst()
                    .orElseThrow();
            taken.add(name);
            clients.add(clients.get(i).with(TREES.entry("name", name)));
        }
        return clients.isEmpty() ? draft : draft.with("clients", TREES.of(clients));
    }

    private static Tree.Mapping client(EditableScenario draft, int number) {
        return (Tree.Mapping) Objects.requireNonNull(draft.at("clients." + number));
    }

    private static String name(Tree.Mapping client) {
        return client.value("name") instanceof Tree.Scalar name ? String.valueOf(name.text()) : "";
    }

    /** The scenario with clients that are as quick as the time scales. */
    static EditableScenario drawn(
            EditableScenario frame,
            Setup calm,
            HuntedScenario hunted,
            TimeScales scales,
            boolean keepsRetries,
            RandomStream random) {
        int count = frame.size("clients");
        if (hunted.scope.keeps(Scope.Part.LOAD) || count != calm.clients().size() || count == 0) {
            return frame;
        }
        // Clients that outpace the disks would keep a correct cluster from serving.
        long stepNanos = Math.max(
                scales.latencyNanos(), calm.cluster().work().diskWrite().typicalNanos());
        long gapNanos =
                Math.max(3 * stepNanos, scales.gapNanos() * random.pick(List.of(5, 15, 40)) / 10);
        long retryNanos = Times.rounded(Math.max(
                12 * stepNanos,
                hunted.longestTimeoutNanos() * random.pick(List.of(1, 3, 10)) / 10));
        String reads = random.pick(List.of("20%", "50%", "50%", "80%"));
        boolean oneKey = random.chance(0.7)
                && !calm.cluster().shards().divided()
                && !calm.cluster().transactions();
        OtherOperation other = hunted.operations.isEmpty() || random.chance(0.6)
                ? null
                : random.chance(0.6)
                        ? hunted.operations.getFirst()
                        : random.pick(hunted.operations);
        List<Tree> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Tree.Mapping client = client(frame, i + 1);
            ClientPlan plan = calm.clients().get(i);
            if (plan.workload() != null && !plan.hasSession()) {
                long hastyNanos = Times.rounded(8 * stepNanos);
                long timeoutNanos =
                        Times.rounded(retryNanos * (calm.cluster().nodes().size() + 2));
                if (keepsRetries) {
                    client = paced(client, plan, gapNanos);
                } else if (i > 0 && random.chance(0.15)) {
                    // A client that gives up soon piles operations up at a node that cannot commit
                    // them.
                    client = paced(client, plan, Math.min(gapNanos, 2 * hastyNanos));
                    client = retrying(client, plan, hastyNanos * 9 / 10, hastyNanos);
                } else if (i > 0 && random.chance(0.1)) {
                    // This client asks again while its first attempt is under way.
                    client = paced(client, plan, gapNanos);
                    client = retrying(
                            client, plan, Times.rounded(hastyNanos / 2), hastyNanos * 11 / 10);
                } else {
                    client =
                            retrying(paced(client, plan, gapNanos), plan, retryNanos, timeoutNanos);
                }
                client = other == null
                        ? withWorkload(client, plan, reads, oneKey)
                        : withOperations(client, plan, other, reads);
                client = routed(client, calm.cluster(), i, hunted.stated && random.chance(0.4));
            }
            clients.add(client);
        }
        return frame.with("clients", TREES.of(clients));
    }

    /** The scenario with clients whose operations of this kind overlap. */
    static EditableScenario contending(HuntedScenario hunted, OtherOperation kind) {
        List<Tree> clients = new ArrayList<>();
        for (int i = 0; i < hunted.draft.size("clients"); i++) {
            Tree.Mapping client = client(hunted.draft, i + 1)
                    .without("rate")
                    .without("arrivals")
                    .without("waits")
                    .with(TREES.entry("think", Times.text(hunted.longestTimeoutNanos() / 20)));
            clients.add(routed(
                    withOperations(client, hunted.calm.clients().get(i), kind, "30%"),
                    hunted.calm.cluster(),
                    i,
                    false));
        }
        return hunted.draft.with("clients", TREES.of(clients));
    }

    private static Tree.Mapping withOperations(
            Tree.Mapping client, ClientPlan plan, OtherOperation kind, String reads) {
        double given = plan.workloadSettings().share("reads");
        return client.with(TREES.entry(
                "workload", kind.workload(given == 0 ? "0%" : given == 1 ? "100%" : reads)));
    }

    /** Sets a client's rate. One that waited for each answer still does. */
    private static Tree.Mapping paced(Tree.Mapping client, ClientPlan plan, long gapNanos) {
        double perSecond = (double) SimTime.SECOND / gapNanos;
        return (plan.settings().insistence().open()
                        ? client
                        : client.with(TREES.entry("arrivals", "closed")))
                .without("think")
                .without("waits")
                .with(TREES.entry(
                        "rate",
                        Digits.text(Math.max(0.01, perSecond), perSecond < 3 ? 2 : 0) + "/s"));
    }

    /**
     * Sets a client's retry time and timeout. One that never retried still does not, since the
     * protocol may rely on that.
     */
    private static Tree.Mapping retrying(
            Tree.Mapping client, ClientPlan plan, long retryNanos, long timeoutNanos) {
        // An explicit 'retry' would let it repeat changes, too.
        Tree.Mapping same =
                plan.settings().insistence().repeatsChanges() || !ExpectedLiveness.retries(plan)
                        ? client
                        : client.with(TREES.entry("repeats", "reads"));
        return same.without("backoff")
                .with(TREES.entry(
                        "retry",
                        Quantities.durationText(
                                ExpectedLiveness.retries(plan) ? retryNanos : timeoutNanos)))
                .with(TREES.entry("timeout", Quantities.durationText(timeoutNanos)));
    }

    /**
     * Sets a client's share of reads, and perhaps a single key. One that only reads or only writes
     * stays so.
     */
    private static Tree.Mapping withWorkload(
            Tree.Mapping client, ClientPlan plan, String reads, boolean oneKey) {
        Settings given = plan.workloadSettings();
        Tree.Mapping changed = client;
        if (declares(plan, "reads", Setting.Kind.SHARE)
                && given.share("reads") > 0
                && given.share("reads") < 1) {
            changed = withSetting(changed, plan, "reads", reads);
        }
        return oneKey && declares(plan, "keys", Setting.Kind.NUMBER) && given.number("keys") > 1
                ? withSetting(changed, plan, "keys", "1")
                : changed;
    }

    private static boolean declares(ClientPlan plan, String name, Setting.Kind kind) {
        WorkloadKind workload = plan.workload();
        return workload != null
                && workload.settings().stream()
                        .anyMatch(setting -> setting.name().equals(name) && setting.kind() == kind);
    }

    private static Tree.Mapping withSetting(
            Tree.Mapping client, ClientPlan plan, String name, String value) {
        String workload = Objects.requireNonNull(plan.workload()).name();
        Tree.Mapping settings = client.value("workload") instanceof Tree.Mapping outer
                        && outer.value(workload) instanceof Tree.Mapping inner
                ? inner
                : TREES.map();
        return client.with(TREES.entry(
                "workload", TREES.map(workload, settings.with(TREES.entry(name, value)))));
    }

    /**
     * Sets whom a client asks. If every node takes writes, each client gets another order of nodes,
     * or all would ask the first.
     */
    private static Tree.Mapping routed(
            Tree.Mapping client, Cluster cluster, int index, boolean roams) {
        Tree.Mapping routed = roams && client.find("routing") == null
                ? client.with(TREES.entry("routing", ReadPolicies.ROAMING.name()))
                : client;
        if (client.find("sees") != null
                || cluster.shards().divided()
                || !cluster.service(cluster.shards().all().getFirst()).writesAnywhere()) {
            return routed;
        }
        List<NodeId> nodes = new ArrayList<>(cluster.nodes());
        Collections.rotate(nodes, -index);
        return routed.with(TREES.entry("sees", nodes));
    }

    /**
     * The scenario with clients that stop at a moment, and later read each of these objects at each
     * node that they see.
     */
    static EditableScenario withFinalReads(
            EditableScenario frame,
            Setup calm,
            Collection<String> keys,
            long stopNanos,
            long readNanos) {
        if (frame.size("clients") != calm.clients().size()
                || !calm.clients().stream()
                        .allMatch(plan ->
                                declares(plan, Workload.UNTIL.name(), Setting.Kind.DURATION))) {
            return frame;
        }
        List<Tree> clients = new ArrayList<>();
        List<Tree> reads = new ArrayList<>();
        Set<NodeId> asked = new TreeSet<>();
        String at = Quantities.durationText(readNanos);
        for (ClientPlan plan : calm.clients()) {
            clients.add(withSetting(
                    client(frame, clients.size() + 1),
                    plan,
                    Workload.UNTIL.name(),
                    Quantities.durationText(stopNanos)));
            NodeId client = plan.settings().id();
            for (NodeId node : plan.settings().sees()) {
                if (asked.add(node)) {
                    keys.forEach(key -> reads.add(
                            TREES.map("at", at, "client", client, "read", key, "asks", node)));
                }
            }
        }
        return reads.isEmpty()
                ? frame
                : frame.with("clients", TREES.of(clients)).with("script", TREES.of(reads));
    }
}
