package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.client.Guarantee;
import dev.anachron.client.Markers;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.WhenBehind;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Spelling;
import dev.anachron.workload.WorkloadKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Draws the key {@code clients}. */
record ClientGenerator(Draws draws, Parties parties) {
    /**
     * The clients. Mostly they have the same workload and levels, as the clients of one application
     * do.
     *
     * @param workloads those that the cluster serves; empty for clients that only follow the script
     */
    List<Object> clients(List<WorkloadKind> workloads) {
        Object levels = levels();
        boolean ownLevels = parties.aim() != null || draws.percent(60);
        WorkloadKind usual = workloads.isEmpty() ? null : workloads.get(0);
        Object workload = usual == null ? "" : workload(usual);
        List<Object> clients = new ArrayList<>();
        for (String name : parties.clients()) {
            Map<String, Object> client = map("name", name);
            if (usual != null) {
                client.put(
                        "workload",
                        draws.percent(80) ? workload : workload(draws.oneOf(workloads)));
                if (draws.percent(60)) {
                    client.put("rate", draws.scaled(3, 40) + "/s");
                    draws.perhaps(client, "waits", () -> false);
                    if (!client.containsKey("waits") && draws.percent(40)) {
                        client.put("arrivals", "closed");
                    }
                } else {
                    client.put("think", draws.millis(25, 300));
                }
            }
            if (ownLevels) {
                client.put("consistency", draws.percent(85) ? levels : levels());
            }
            habits(client);
            clients.add(client);
        }
        if (usual != null && draws.percent(3)) {
            clients.add(map("name", "g", "count", 3, "workload", workload, "rate", "5/s"));
        }
        return clients;
    }

    private Object workload(WorkloadKind kind) {
        Map<String, Object> settings =
                draws.settings(kind.settings(), parties.nodes().size());
        return settings.isEmpty() ? kind.name() : map(kind.name(), settings);
    }

    private void habits(Map<String, Object> client) {
        if (draws.percent(30)) {
            client.put(
                    "sees",
                    draws.percent(50)
                            ? draws.shuffled(parties.nodes())
                            : draws.someOf(parties.nodes()));
        }
        if (draws.percent(30)) {
            client.put("routing", draws.oneOf(ReadPolicies.ALL).name());
        }
        draws.perhaps(client, "retry", () -> draws.millis(10, 400));
        draws.perhaps(client, "backoff", () -> draws.millis(20, 500));
        Draws.rarely(client, "repeats", "reads");
        Draws.rarely(client, "speculates", false);
        Draws.rarely(client, "other-regions", false);
        if (draws.percent(35)) {
            client.put("timeout", draws.millis(20, 2000));
        }
        if (draws.percent(40)) {
            draws.perhaps(
                    client,
                    "guarantee",
                    () -> draws.oneOf(List.of(Guarantee.values())).text());
            draws.perhaps(
                    client,
                    "when-behind",
                    () -> Spelling.of(draws.oneOf(List.of(WhenBehind.values()))));
            draws.perhaps(
                    client,
                    "markers",
                    () -> draws.oneOf(List.of(Markers.values())).text());
            draws.perhaps(client, "optimistic", () -> draws.millis(20, 1000));
        }
    }

    private Object levels() {
        Aim aim = parties.aim();
        if (aim != null) {
            return map(
                    "reads",
                    aim.levels().reads().text(),
                    "writes",
                    aim.levels().writes().text());
        }
        List<String> writes = parties.levels("writes");
        String read = level("reads");
        if (writes.contains(read) && draws.percent(50)) {
            return map("reads", read, "writes", read);
        }
        return writes.isEmpty() || draws.percent(50)
                ? map("reads", read)
                : map("reads", read, "writes", draws.oneOf(writes));
    }

    /** A level for {@code reads} or for {@code writes}. */
    String level(String kind) {
        List<String> levels = parties.levels(kind);
        return levels.isEmpty() ? ConsistencyLevel.STRONG.text() : draws.oneOf(levels);
    }
}
