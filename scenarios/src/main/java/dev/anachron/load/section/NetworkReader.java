package dev.anachron.load.section;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.FaultWords;
import dev.anachron.load.measured.RoundTrips;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Syntax.Defined;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Links;
import dev.anachron.scenario.Setup.Quality;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads {@code network:}: the latency and loss of all links, and the exceptions by
 * region, client, type of message and single link.
 */
public final class NetworkReader {
    private static final String RETRANSMIT = "retransmit";

    private static final Key TYPES =
            new Key("types", Syntax.mapOf(Defined.LATENCY), "Latencies by type of message.");
    private static final Key LOSS = new Key(
            "loss",
            "The probability that a message is lost, for example 1%. Default: 0%, and for"
                    + " a single link that of the network.");

    /** The keys for a single link. */
    private static final List<Key> LINK = List.of(
            new Key("latency", Defined.LATENCY, "How long a message travels on this link."),
            LOSS,
            new Key("bandwidth", "How much the link carries, for example 1MB/s."),
            new Key("queue", "How much may wait for the bandwidth. Default: 64KB."),
            TYPES);

    public static final List<Key> DECLARED = List.of(
            new Key(
                    "latency",
                    Defined.LATENCY,
                    "How long a message travels, also between clients and nodes. Default: 1ms."),
            new Key("clients", Defined.LATENCY, "Another latency between clients and nodes."),
            new Key(
                    "regions",
                    Syntax.mapOf(Syntax.words()),
                    "The nodes and clients of each region: { eu: [n1, c1], us: [n2] }. With 'between'"
                            + " or 'remote', each needs one.",
                    "{ eu: [n1, c], us: [n2, n3] }"),
            new Key(
                    "between",
                    Syntax.either(Syntax.oneOf(RoundTrips.NAMES), Syntax.mapOf(Defined.LATENCY)),
                    "One-way latencies for every pair of regions in both directions, { eu-us:"
                            + " 40ms, eu->ap: 90ms }, or the name of measured ones."),
            new Key(
                    "remote",
                    Defined.LATENCY,
                    "The additional latency of a message that leaves its region, whatever its"
                            + " type."),
            TYPES,
            new Key(
                    "links",
                    Syntax.mapOf(Syntax.either(Defined.LATENCY, Syntax.keys(LINK))),
                    "Single links: n1->n2 is one way, n1-n2 both. Each has a latency, or a map."),
            LOSS,
            new Key(
                    RETRANSMIT,
                    Syntax.single(),
                    "As in TCP, a message that a 'loss' below 100% took is sent again one round trip after the next one. On an idle"
                            + " link, it takes a round trip plus this time, and the sum doubles. Default: 0s for never, but 200ms for a system.",
                    "200ms"),
            new Key(
                    "fifo",
                    Syntax.flag(),
                    "Whether a link delivers in the order of sending. Default: false, but true"
                            + " for a system, zab and pbft."));

    public static final List<String> KEYS = Key.names(DECLARED);

    public static final List<String> LINK_KEYS = Key.names(LINK);

    private static final Latency STANDARD = Latency.constant(1_000_000);
    private static final long CLIENT_LINKS_AT_MOST = 1_000_000;
    private static final long QUEUE_BYTES = 64_000;

    private final Problems problems;
    private final Parties parties;
    private final Fields fields;
    private final RegionsReader regions;

    public NetworkReader(Fields top, Parties parties) {
        this.problems = top.problems();
        this.parties = parties;
        this.fields = top.section("network", KEYS);
        this.regions = new RegionsReader(problems, parties, fields.find("regions"));
    }

    /**
     * The parties in each region. The regions are needed before the rest of the section is read.
     */
    public SortedMap<String, List<String>> regions() {
        return regions.regions();
    }

    /**
     * The links.
     *
     * @param inOrder whether links keep the order of messages by default
     */
    public Links read(MessageTypes messageTypes, boolean inOrder) {
        Latency standard = LatencyReader.read(fields.find("latency"), STANDARD, problems);
        double loss = fields.share("loss", Quantities::probability, 0.0);
        SingleLinks single = new SingleLinks(loss, messageTypes, types(fields, messageTypes));
        single.latencies.putAll(regions.between(fields.find("between")));
        clients(fields.find("clients"), single);
        links(single);
        boolean fifo = fields.flag("fifo", inOrder);
        Topology topology = regions.remote(
                fields.find("remote"),
                new Topology(standard, single.latencies, fifo, single.standardTypes, single.types));
        return new Links(
                topology,
                loss,
                Collections.unmodifiableMap(single.qualities),
                fields.read(RETRANSMIT, Quantities::duration, 0L));
    }

    /**
     * Refuses a party without a region that lacks a latency to one that it talks to, since it would
     * be close to every region at once.
     */
    public void refuseUnplaced(Tree.Mapping network, Setup setup) {
        List<Topology.Link> missing = MissingLatencies.of(network, setup);
        if (missing.isEmpty()) {
            return;
        }
        Set<NodeId> placed = MissingLatencies.placed(setup);
        List<NodeId> unplaced = missing.stream()
                .flatMap(link -> Stream.of(link.from(), link.to()))
                .filter(party -> !placed.contains(party))
                .distinct()
                .toList();
        Topology.Link first = missing.getFirst();
        fields.refuse(
                "regions",
                FaultWords.parties(unplaced) + (unplaced.size() == 1 ? " is" : " are")
                        + " in no region, so a message from " + first.from() + " to " + first.to()
                        + " would take only "
                        + SimTime.length(setup.network().topology().standard().typicalNanos())
                        + "; expected a region for each node and client, or 'links' to all that it talks to");
    }

    /** The settings of single links. */
    private static final class SingleLinks {
        final double loss;
        final MessageTypes messageTypes;
        final Map<String, Latency> standardTypes;
        final Map<Topology.Link, Latency> latencies = new LinkedHashMap<>();
        final Map<Topology.Link, Map<String, Latency>> types = new LinkedHashMap<>();
        final Map<Topology.Link, Quality> qualities = new LinkedHashMap<>();

        SingleLinks(double loss, MessageTypes messageTypes, Map<String, Latency> standardTypes) {
            this.loss = loss;
            this.messageTypes = messageTypes;
            this.standardTypes = standardTypes;
        }
    }

    private void clients(@Nullable Tree tree, SingleLinks single) {
        if (tree == null) {
            return;
        }
        if ((long) parties.clients().size() * parties.nodes().size() > CLIENT_LINKS_AT_MOST) {
            problems.add(
                    tree.place(),
                    "too many links between clients and nodes for a latency of their own; expected at most "
                            + CLIENT_LINKS_AT_MOST);
            return;
        }
        Latency latency = LatencyReader.read(tree, STANDARD, problems);
        for (Topology.Link link :
                Topology.links(Parties.ids(parties.clients()), Parties.ids(parties.nodes()))) {
            single.latencies.put(link, latency);
            single.latencies.put(link.reversed(), latency);
        }
    }

    private void links(SingleLinks single) {
        LinkNames names = new LinkNames(problems, "party", parties.all(), parties.certain());
        for (Entry entry : fields.entries("links", "a map such as { n1->n2: 20ms }")) {
            Tree value = entry.value();
            Fields link = value instanceof Tree.Mapping && !isLatency(value)
                    ? Fields.of(value, "a link", LINK_KEYS, problems)
                    : null;
            Tree written = link == null ? value : link.find("latency");
            Latency latency = LatencyReader.read(written, STANDARD, problems);
            names.eachLink(entry.place(), entry.key(), name -> {
                if (written != null) {
                    single.latencies.put(name, latency);
                }
                if (link != null) {
                    readLinkSettings(name, link, single);
                }
            });
        }
    }

    /** Whether a map is a latency, not a link's settings. */
    private static boolean isLatency(Tree value) {
        return Tree.keysOf(value).stream().anyMatch(LatencyReader.FORMS::contains);
    }

    private void readLinkSettings(Topology.Link name, Fields link, SingleLinks single) {
        if (link.has("types")) {
            Map<String, Latency> types = new TreeMap<>(single.standardTypes);
            types.putAll(types(link, single.messageTypes));
            single.types.put(name, types);
        }
        boolean limited = link.has("bandwidth");
        if (link.has("queue") && !limited) {
            link.refuse(
                    "queue", "a queue needs a bandwidth; expected for example bandwidth: 1MB/s");
        }
        if (limited || link.has("loss")) {
            Quality quality = new Quality(
                    link.share("loss", Quantities::probability, single.loss),
                    limited ? link.read("bandwidth", Quantities::bandwidth, 1L) : 0,
                    link.read("queue", Quantities::size, QUEUE_BYTES));
            single.qualities.put(name, quality);
        }
    }

    private static Map<String, Latency> types(Fields owner, MessageTypes messageTypes) {
        List<Entry> byType = owner.entries("types", "a map such as { AppendEntries: 5ms }");
        return messageTypes.latencies(byType, STANDARD);
    }
}
