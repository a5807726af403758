package dev.anachron.load.stored;

import static dev.anachron.load.stored.StoredScenario.text;
import static dev.anachron.load.stored.StoredScenario.variant;

import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.document.ScenarioReader.Plan;
import dev.anachron.load.section.MissingLatencies;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Trees;
import dev.anachron.network.Topology.Link;
import dev.anachron.scenario.Setup;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes out the latencies of parties without a region. Before format 5, their links could be left
 * out, and then had the network's latency.
 */
final class StoredLinks {
    private StoredLinks() {}

    static Mapping written(Mapping stored) {
        ScenarioReader head = new ScenarioReader(stored, new Problems());
        Mapping root = stored;
        for (Plan plan : head.plans()) {
            Mapping wanted = links(variant(stored, plan), head.seed());
            Mapping inherited = variant(root, plan).section("network").section("links");
            if (!text(wanted).equals(text(inherited))) {
                Entry change = new Trees(stored.place()).entry("network.links", wanted);
                root = StoredScenario.changed(root, plan, change);
            }
        }
        return root;
    }

    private static Mapping links(Mapping variant, long seed) {
        Mapping network = variant.section("network");
        Mapping links = network.section("links");
        if (network.value("regions") == null) {
            return links;
        }
        Setup setup = StoredVariant.setup(variant, seed);
        if (setup == null) {
            return links;
        }
        Tree latency = Objects.requireNonNullElse(
                network.value("latency"), new Trees(variant.place()).of("1ms"));
        for (Link link : MissingLatencies.of(network, setup)) {
            String name = name(link, links);
            links = links.with(name, links.section(name).with("latency", latency));
        }
        return links;
    }

    /** The key for a link. It may have one already, for its loss or bandwidth. */
    private static String name(Link link, Mapping links) {
        return Stream.of(
                        link.from() + "-" + link.to(),
                        link.to() + "-" + link.from(),
                        link.toString())
                .filter(name -> links.find(name) != null)
                .findFirst()
                .orElse(link.from() + "->" + link.to());
    }
}
