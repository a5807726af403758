package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.systems.ConsistencyKeys;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.text.SourcePosition;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.cart.CartWorkload;
import dev.anachron.workload.counter.CounterWorkload;
import dev.anachron.workload.text.TextWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the quorum store's level {@code session} for a counter, set or text whose changes can
 * overwrite each other. A version that is newer than the session's token may then lack the
 * session's own change.
 */
public final class SessionUpdates {
    /** A step that builds on the old value, or a workload that does so repeatedly. */
    private record Update(ClientSettings client, ConsistencyLevel level, boolean repeats) {}

    private final Setup setup;
    private final Map<String, List<Update>> updates = new LinkedHashMap<>();

    /** For each object, the first place that asks for the level. */
    private final Map<String, SourcePosition> sessionReads = new LinkedHashMap<>();

    private SessionUpdates(Setup setup) {
        this.setup = setup;
    }

    /** Checks a variant whose set-up was read without a problem. */
    public static void refuse(Mapping variant, Setup setup, Problems problems) {
        if (!(setup.cluster().protocol() instanceof QuorumProtocol)) {
            return;
        }
        SessionUpdates objects = new SessionUpdates(setup);
        Map<NodeId, ClientSettings> clients = new LinkedHashMap<>();
        for (ClientPlan plan : setup.clients()) {
            clients.put(plan.settings().id(), plan.settings());
            objects.addWorkload(plan, variant);
        }
        for (ScriptStep step : setup.script()) {
            objects.addStep(step, Objects.requireNonNull(clients.get(step.client())), variant);
        }
        objects.sessionReads.forEach((key, place) -> {
            if (objects.canOverwriteEachOther(key)) {
                problems.add(
                        place,
                        "'session' cannot keep its guarantee, since changes of '" + key
                                + "' can overwrite each other; expected writes at level 'serial', a"
                                + " single client with 'arrivals: closed', or level 'quorum' with the"
                                + " setting 'updates: merge'");
            }
        });
    }

    private void addWorkload(ClientPlan plan, Mapping variant) {
        WorkloadKind kind = plan.workload();
        if (kind == null) {
            return;
        }
        Workload workload = kind.factory().apply(plan.workloadSettings(), 1);
        String key = updatedKey(workload);
        if (key == null) {
            return;
        }
        ClientSettings client = plan.settings();
        if (workload.mayChange(key)) {
            add(key, new Update(client, client.levels().writes(), true));
        }
        if (plan.workloadSettings().share("reads") > 0 && hasSession(client)) {
            sessionReads.computeIfAbsent(key, _ -> placeOfLevel(client, variant));
        }
    }

    private static @Nullable String updatedKey(Workload workload) {
        return switch (workload) {
            case CounterWorkload _ -> CounterWorkload.KEY;
            case CartWorkload _ -> CartWorkload.KEY;
            case TextWorkload _ -> TextWorkload.KEY;
            default -> null;
        };
    }

    private void addStep(ScriptStep step, ClientSettings client, Mapping variant) {
        Command command = step.command();
        ConsistencyLevel level = Objects.requireNonNullElse(
                step.level(),
                command.readsOnly() ? client.levels().reads() : client.levels().writes());
        if (level.equals(ConsistencyLevel.SESSION)) {
            sessionReads.computeIfAbsent(
                    command.key(),
                    _ -> step.level() == null
                            ? placeOfLevel(client, variant)
                            : placeOfSteps(variant));
        } else if (command instanceof Command.Add
                || command instanceof Command.Insert
                || command instanceof Command.Remove
                || command instanceof Command.Append) {
            add(command.key(), new Update(client, level, false));
        }
    }

    private void add(String key, Update update) {
        updates.computeIfAbsent(key, _ -> new ArrayList<>()).add(update);
    }

    private boolean canOverwriteEachOther(String key) {
        List<Update> all = updates.getOrDefault(key, List.of());
        boolean areSeveral = all.size() > 1 || all.stream().anyMatch(Update::repeats);
        if (!areSeveral
                || all.stream().allMatch(update -> update.level.equals(ConsistencyLevel.SERIAL))) {
            return false;
        }
        ClientSettings client = all.getFirst().client;
        boolean areInTurn = all.stream().allMatch(update -> update.client.equals(client))
                && client.insistence().waits()
                && !client.insistence().open();
        return !areInTurn || !(hasSession(client) || quorumsOverlap(key, all));
    }

    /** Whether each update reads from a replica that has the update before it. */
    private boolean quorumsOverlap(String key, List<Update> all) {
        Deployment deployment =
                setup.cluster().deployment(setup.cluster().shards().of(key));
        return leastQuorum(deployment, all, true) + leastQuorum(deployment, all, false)
                > QuorumProtocol.replicaCount(deployment);
    }

    private static int leastQuorum(Deployment deployment, List<Update> all, boolean reads) {
        return all.stream()
                .mapToInt(update -> QuorumProtocol.quorumSize(deployment, update.level, reads)
                        .orElse(0))
                .min()
                .orElse(0);
    }

    private static boolean hasSession(ClientSettings client) {
        return client.levels().reads().equals(ConsistencyLevel.SESSION);
    }

    private SourcePosition placeOfLevel(ClientSettings client, Mapping variant) {
        for (Mapping written : variant.maps("clients")) {
            Tree level = written.value(ConsistencyKeys.KEY);
            if (level != null && isMember(client.id(), written.text("name"))) {
                return level.place();
            }
        }
        return variant.place();
    }

    private boolean isMember(NodeId client, String name) {
        return setup.measuring().clients(name).test(client);
    }

    private static SourcePosition placeOfSteps(Mapping variant) {
        return variant.maps("script").stream()
                .filter(step -> step.text(ConsistencyKeys.KEY).equals("session"))
                .map(Mapping::place)
                .findFirst()
                .orElse(variant.place());
    }
}
