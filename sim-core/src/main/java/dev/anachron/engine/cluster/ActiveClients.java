package dev.anachron.engine.cluster;

import dev.anachron.base.NodeId;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The clients that send requests, and their numbers. These decide a client's first node, its values
 * and its processes, so an idle client must not take one.
 */
final class ActiveClients {
    private final List<ClientPlan> all = new ArrayList<>();
    private final Map<NodeId, Integer> places = new LinkedHashMap<>();
    private final List<Integer> workloadNumbers;

    ActiveClients(Setup setup) {
        setup.clients().stream().filter(setup::works).forEach(this::add);
        this.workloadNumbers = ClientNumbers.of(List.copyOf(places.keySet()));
        if (setup.endsWithReads()) {
            addFinalReaders(setup.clients());
        }
    }

    /**
     * Adds the idle clients that the final reads need, since no other client sees one of their
     * nodes.
     */
    private void addFinalReaders(List<ClientPlan> clients) {
        Set<NodeId> seen = new LinkedHashSet<>();
        all.stream()
                .filter(plan -> !plan.hasSession())
                .forEach(plan -> seen.addAll(plan.settings().sees()));
        for (ClientPlan plan : clients) {
            if (!places.containsKey(plan.settings().id())
                    && seen.addAll(plan.settings().sees())) {
                add(plan);
            }
        }
    }

    private void add(ClientPlan plan) {
        places.put(plan.settings().id(), all.size());
        all.add(plan);
    }

    List<ClientPlan> all() {
        return all;
    }

    /** A client's place among the active ones, from 0. Idle clients come after them. */
    int place(ClientPlan plan) {
        return places.getOrDefault(plan.settings().id(), all.size());
    }

    /** The {@linkplain ClientNumbers number} of a client that has a workload. */
    int workloadNumber(ClientPlan plan) {
        return workloadNumbers.get(place(plan));
    }
}
