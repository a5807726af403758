package dev.anachron.load.section;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.load.measured.RoundTrips;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.network.Topology;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the regions of a network, and turns the latencies between them ({@code between:} and
 * {@code remote:}) into latencies of single links.
 */
final class RegionsReader {
    private static final Latency STOPGAP = Latency.constant(1_000_000);

    private final Problems problems;
    private final Parties parties;
    private final @Nullable Tree tree;
    private final SortedMap<String, List<String>> regions;

    RegionsReader(Problems problems, Parties parties, @Nullable Tree tree) {
        this.problems = problems;
        this.parties = parties;
        this.tree = tree;
        this.regions = read();
    }

    /** The direction from one region to another. */
    private record Way(String from, String to) {}

    SortedMap<String, List<String>> regions() {
        return regions;
    }

    private SortedMap<String, List<String>> read() {
        SortedMap<String, List<String>> read = new TreeMap<>();
        Set<String> placed = new TreeSet<>();
        List<Entry> entries = Fields.entries(
                tree, "'regions'", "a map such as { eu: [n1, n2], us: [n3] }", problems);
        for (Entry entry : entries) {
            Fields.key(entry, NameFormats::title, problems);
            List<String> here = new ArrayList<>();
            for (Fields.Word word : Fields.words(entry.value(), problems)) {
                List<String> members = parties.members(word.text());
                if (!parties.all().containsAll(members)) {
                    if (parties.certain()) {
                        problems.unknown(word.place(), "party", word.text(), parties.all());
                    }
                } else if (placed.addAll(members)) {
                    here.addAll(members);
                } else {
                    problems.add(word.place(), "'" + word.text() + "' is in a region already");
                }
            }
            if (Tree.itemsOf(entry.value()).isEmpty() || entry.value().isNothing()) {
                problems.add(
                        entry.place(),
                        "the region '" + entry.key()
                                + "' is empty; expected at least one node or client");
            }
            read.put(entry.key(), List.copyOf(here));
        }
        return read;
    }

    /** The latency between parties in different regions. */
    Map<Topology.Link, Latency> between(@Nullable Tree given) {
        if (given == null || !haveRegions("between", given)) {
            return Map.of();
        }
        Map<Way, Latency> ways =
                given instanceof Tree.Mapping mapping ? pairs(mapping) : preset(given);
        Map<Topology.Link, Latency> links = new LinkedHashMap<>();
        ways.forEach((way, latency) -> links(way).forEach(link -> links.put(link, latency)));
        return Collections.unmodifiableMap(links);
    }

    /** Adds the latency under {@code remote:} to every link that leaves a region. */
    Topology remote(@Nullable Tree given, Topology topology) {
        if (given == null || !haveRegions("remote", given)) {
            return topology;
        }
        Latency extra = LatencyReader.read(given, STOPGAP, problems);
        Map<Topology.Link, Latency> links = new LinkedHashMap<>(topology.links());
        Map<Topology.Link, Map<String, Latency>> types = new LinkedHashMap<>(topology.linkTypes());
        for (Topology.Link link : allWays().flatMap(way -> links(way).stream()).toList()) {
            links.put(link, Latency.sum(List.of(extra, topology.latency(link))));
            Map<String, Latency> here = new TreeMap<>();
            topology.types(link)
                    .forEach((type, usual) -> here.put(type, Latency.sum(List.of(extra, usual))));
            types.put(link, here);
        }
        return new Topology(topology.standard(), links, topology.fifo(), topology.types(), types);
    }

    private Stream<Way> allWays() {
        return regions.keySet().stream()
                .flatMap(from -> regions.keySet().stream()
                        .filter(to -> !to.equals(from))
                        .map(to -> new Way(from, to)));
    }

    private List<Topology.Link> links(Way way) {
        return Topology.links(members(way.from()), members(way.to()));
    }

    private boolean haveRegions(String key, Tree given) {
        if (regions.isEmpty()) {
            problems.add(
                    given.place(),
                    "'" + key + "' needs regions; expected for example"
                            + " regions: { eu: [n1, n2], us: [n3] }");
        }
        return !regions.isEmpty();
    }

    private List<NodeId> members(String region) {
        return Parties.ids(regions.getOrDefault(region, List.of()));
    }

    private Map<Way, Latency> pairs(Tree.Mapping given) {
        List<String> names = List.copyOf(regions.keySet());
        LinkNames reader = new LinkNames(problems, "region", names, true);
        Map<Way, Latency> ways = new LinkedHashMap<>();
        int before = problems.count();
        for (Entry entry : given.entries()) {
            Latency latency = LatencyReader.read(entry.value(), STOPGAP, problems);
            for (LinkNames.Ends ends : reader.read(entry.place(), entry.key())) {
                put(ways, new Way(ends.from(), ends.to()), latency, entry.place());
                if (ends.bothWays()) {
                    put(ways, new Way(ends.to(), ends.from()), latency, entry.place());
                }
            }
        }
        if (problems.count() == before) {
            allWays()
                    .filter(way -> !ways.containsKey(way))
                    .findFirst()
                    .ifPresent(way -> problems.add(
                            given.place(),
                            "nothing is said of the way from '" + way.from() + "' to '" + way.to()
                                    + "'; expected every pair of regions"));
        }
        return ways;
    }

    private void put(Map<Way, Latency> ways, Way way, Latency latency, SourcePosition place) {
        if (ways.put(way, latency) != null) {
            problems.add(
                    place,
                    "the way from '" + way.from() + "' to '" + way.to() + "' is given twice");
        }
    }

    private Map<Way, Latency> preset(Tree given) {
        String name = Fields.name(given, "set of round trips", RoundTrips.NAMES, problems);
        if (name == null) {
            return Map.of();
        }
        RoundTrips measured = RoundTrips.named(name);
        Map<Way, Latency> ways = new LinkedHashMap<>();
        for (String region : regions.keySet()) {
            problems.checkName(placeOf(region), "region of " + name, region, measured.regions());
        }
        allWays()
                .filter(way -> measured.regions().containsAll(List.of(way.from(), way.to())))
                .forEach(way -> ways.put(
                        way, Latency.constant(measured.oneWayNanos(way.from(), way.to()))));
        return Collections.unmodifiableMap(ways);
    }

    private SourcePosition placeOf(String region) {
        Entry entry = tree instanceof Tree.Mapping mapping ? mapping.find(region) : null;
        return entry == null ? SourcePosition.option("") : entry.place();
    }
}
