package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.load.Vocabulary;
import dev.anachron.protocol.Protocols;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Protocol;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Draws the keys {@code cluster} and {@code network}. */
record ClusterGenerator(Draws draws) {
    /** The name of the version to which nodes are upgraded. */
    private static final String VERSION = "new";

    /**
     * The share of scenarios with transactions, in percent: their language is as large as that of
     * all others.
     */
    private static final int TRANSACTIONS = 18;

    /** The protocol or system, with its nodes and shards. */
    Map<String, Object> kind() {
        Map<String, Object> cluster;
        if (draws.percent(14)) {
            String system = draws.oneOf(Vocabulary.SYSTEMS);
            Map<String, Object> options = map();
            Vocabulary.options(system).forEach((option, choices) -> {
                if (draws.percent(50)) {
                    options.put(option, draws.oneOf(choices));
                }
            });
            cluster = map("system", system, "settings", options);
        } else {
            boolean transactions = draws.percent(TRANSACTIONS);
            List<Protocol> protocols = Protocols.ALL.stream()
                    .filter(protocol -> protocol.transactions() == transactions)
                    .toList();
            // A protocol with more settings has more combinations to try.
            Protocol one = draws.oneOf(protocols);
            Protocol other = draws.oneOf(protocols);
            boolean larger = other.settings().size() > one.settings().size() && draws.percent(60);
            cluster = map("protocol", (larger ? other : one).name(), "settings", map());
        }
        return cluster;
    }

    /** The same kind with a number of nodes, which not every protocol accepts. */
    Map<String, Object> sized(Map<String, Object> kind) {
        Map<String, Object> cluster = map();
        cluster.putAll(kind);
        if (draws.percent(22)) {
            cluster.put("nodes", 2 * draws.oneOf(List.of(1, 2, 3, 3)));
            cluster.put("shards", 2);
            if (draws.percent(25)) {
                cluster.put("routers", List.of("r1"));
            }
        } else {
            cluster.put("nodes", draws.oneOf(List.of(1, 2, 2, 3, 3, 3, 3, 4, 4, 5)));
        }
        return cluster;
    }

    /** The same cluster with settings, versions, clocks and disks. */
    Map<String, Object> detailed(Map<String, Object> sized, Parties parties) {
        Map<String, Object> cluster = map();
        cluster.putAll(sized);
        Protocol protocol = parties.cluster().protocol();
        int nodes = parties.cluster().shards().all().get(0).nodes().size();
        Map<String, Object> settings = parties.system().isEmpty() || draws.percent(25)
                ? draws.settings(protocol.settings(), nodes)
                : map();
        if (draws.percent(25)) {
            settings.putAll(draws.shortTimeouts(protocol.settings()));
        }
        ((Map<?, ?>) sized.getOrDefault("settings", Map.of()))
                .forEach((option, choice) -> settings.put(option.toString(), choice));
        Aim aim = parties.aim();
        if (aim != null) {
            aim.adjust(settings);
        }
        cluster.put("settings", settings);
        draws.perhaps(cluster, "clocks", () -> clocks(parties));
        draws.perhaps(
                cluster, "handler-time", () -> draws.percent(30) ? "0ms" : draws.latency(0.01, 2));
        draws.perhaps(cluster, "handler-times", () -> map(message(parties), draws.millis(0.1, 10)));
        draws.perhaps(cluster, "queue", () -> draws.between(1, 4));
        if (Integer.valueOf(4)
                .equals(cluster.get(
                        "queue"))) { // without a draw, so that scenarios keep their numbers
            cluster.put("on-exception", "crash");
        }
        if (Integer.valueOf(3).equals(cluster.get("queue"))
                && "raft".equals(cluster.get("protocol"))
                && !cluster.containsKey("shards")) {
            cluster.put("logs", map(parties.cluster().nodes().get(0).name(), List.of(1, 1, 2)));
        }
        if (draws.percent(20)) {
            cluster.put(
                    "disk",
                    draws.percent(70)
                            ? map("sync", draws.millis(50, 5000))
                            : map("write", draws.latency(0.1, 10)));
        } else if (Boolean.TRUE.equals(settings.get(ParallelFlush.SETTING.name()))) {
            // Uneven flushes let a follower's answer arrive during the leader's.
            cluster.put("disk", map("write", map("exponential", map("mean", draws.millis(1, 15)))));
        }
        draws.perhaps(cluster, "versions", () -> {
            Map<String, Object> version =
                    map("settings", draws.settings(protocol.settings(), nodes));
            if (draws.percent(40)) {
                version.put("nodes", List.of(draws.oneOf(parties.nodes())));
            }
            return map(VERSION, version);
        });
        return cluster;
    }

    private Object clocks(Parties parties) {
        Map<String, Object> clocks = map("all", map("uncertainty", draws.millis(1, 20)));
        if (draws.percent(70)) {
            String sign = draws.oneOf("", "-");
            clocks.put(
                    draws.oneOf(parties.nodes()),
                    draws.percent(60)
                            ? map("offset", sign + draws.millis(1, 2000))
                            : map("drift", sign + draws.scaled(100, 200_000) + "ppm"));
        }
        return clocks;
    }

    /**
     * The links.
     *
     * @param lossy whether they may lose messages during the whole run
     */
    Map<String, Object> network(Parties parties, boolean lossy) {
        Map<String, Object> network = map("latency", draws.latency(0.3, 12));
        boolean regional = !parties.cluster().regions().nodes().isEmpty();
        if (regional) {
            Map<String, List<String>> regions = new TreeMap<>();
            parties.cluster()
                    .regions()
                    .nodes()
                    .forEach((region, nodes) -> regions.put(
                            region, nodes.stream().map(String::valueOf).toList()));
            regions.computeIfPresent("eu", (region, nodes) -> withClients(nodes, parties));
            network.put("regions", regions);
            network.put("between", map("eu-us", draws.latency(5, 40)));
        } else if (parties.nodes().size() > 1 && draws.percent(10)) {
            network.putAll(regions(parties));
        }
        draws.perhaps(network, "types", () -> map(message(parties), draws.latency(1, 100)));
        draws.perhaps(
                network,
                "links",
                () -> map(
                        link(parties),
                        draws.percent(60) || !lossy
                                ? draws.latency(1, 100)
                                : map(
                                        "loss",
                                        draws.share(),
                                        "bandwidth",
                                        draws.scaled(5, 500) + "KB/s")));
        if (lossy) {
            draws.perhaps(network, "loss", () -> draws.between(1, 20) + "%");
        }
        draws.perhaps(network, "fifo", () -> draws.percent(70));
        Draws.rarely(network, "retransmit", "50ms");
        return network;
    }

    /** Two regions with the latencies between them. */
    Map<String, Object> regions(Parties parties) {
        List<String> nodes = draws.shuffled(parties.nodes());
        int split = draws.between(1, Math.max(1, nodes.size() - 1));
        Map<String, Object> network = map(
                "regions",
                map(
                        "eu",
                        withClients(nodes.subList(0, split), parties),
                        "us",
                        nodes.subList(split, nodes.size())));
        network.put("between", map("eu-us", draws.latency(5, 40)));
        draws.perhaps(network, "remote", () -> draws.latency(1, 10));
        return network;
    }

    /** Every party needs a region. */
    private static List<String> withClients(List<String> nodes, Parties parties) {
        return Stream.concat(
                        nodes.stream(),
                        parties.all().stream().filter(party -> !parties.nodes().contains(party)))
                .toList();
    }

    String link(Parties parties) {
        List<String> ends = draws.shuffled(parties.all());
        return ends.get(0) + draws.oneOf("-", "->") + ends.get(ends.size() - 1);
    }

    String message(Parties parties) {
        return draws.oneOf(Vocabulary.messages(parties.cluster().protocol()));
    }
}
