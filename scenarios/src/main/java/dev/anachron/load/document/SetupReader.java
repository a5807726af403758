package dev.anachron.load.document;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.section.CaptionsReader;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.section.ClientsReader;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.DefaultTimeouts;
import dev.anachron.load.section.ExpectReader;
import dev.anachron.load.section.FaultsReader;
import dev.anachron.load.section.FinalReadsReader;
import dev.anachron.load.section.MeasureReader;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.load.section.Moments;
import dev.anachron.load.section.NetworkReader;
import dev.anachron.load.section.Parties;
import dev.anachron.load.section.PublishedReader;
import dev.anachron.load.section.ScriptReader;
import dev.anachron.load.section.VersionsReader;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.protocol.Protocols;
import dev.anachron.report.NoStorms;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.GrownTimeouts;
import dev.anachron.scenario.Scenario.Published;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.Links;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.subject.Measuring;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the set-up of a variant by calling the reader of each section, such as cluster or faults,
 * and then its expectations and published numbers.
 */
public final class SetupReader {
    private final Catalogues catalogues;
    private final Problems problems;
    private final CaptionsReader captions = new CaptionsReader();
    /** The checkers that apply to clients of this cluster. */
    private List<Checker> fittingCheckers;

    private boolean usesLogs;

    private BiFunction<Tree, Problems, List<PlannedFault>> faultsReader =
            (some, found) -> List.of();

    public SetupReader(Catalogues catalogues, Problems problems) {
        this.catalogues = catalogues;
        this.problems = problems;
        this.fittingCheckers = catalogues.checkers();
    }

    /** The set-up; null if there is a problem. There may also be problems if it is not null. */
    public @Nullable Setup setup(Mapping tree) {
        Fields top = ScenarioReader.top(tree, problems);
        long duration = top.require("duration", "10s", Quantities::positiveDuration, SimTime.NEVER);
        ClusterReader clusterReader = ClusterReader.of(top);
        int before = problems.count();
        List<String> nodes = clusterReader == null ? new ArrayList<>() : clusterReader.nodes();
        Shards shards = clusterReader == null ? Shards.UNDIVIDED : clusterReader.shards(nodes);
        boolean nodesCertain = !nodes.isEmpty() && problems.count() == before;
        ClientsReader clientsReader = new ClientsReader(top.find("clients"), nodes, problems);
        Parties named = new Parties(
                nodes,
                clientsReader.names(),
                clientsReader.groups(),
                nodesCertain && clientsReader.complete(),
                new TreeMap<>(),
                shards);
        NetworkReader networkReader = new NetworkReader(top, named);
        Parties parties = named.withRegions(networkReader.regions());
        Setup.FinalReads finalReads =
                FinalReadsReader.read(top.find(FinalReadsReader.KEY), duration, problems);
        Moments moments = new Moments(duration, finalReads.healNanos());
        Cluster cluster = clusterReader == null
                ? null
                : clusterReader.read(parties, moments, catalogues.protocols());
        if (cluster != null) {
            boolean transactions = cluster.transactions();
            fittingCheckers = catalogues.checkers().stream()
                    .filter(checker -> fitsAnyClients(checker)
                            || Checkers.OF_TRANSACTIONS.contains(checker) == transactions)
                    .toList();
        }
        MessageTypes types = cluster == null
                ? MessageTypes.unknown(problems)
                : MessageTypes.of(cluster.protocol(), problems);
        Links network =
                networkReader.read(types, cluster != null && cluster.protocol().reliesOnOrder());
        List<ClientPlan> clients = clientsReader.read(
                parties, catalogues.workloads(), cluster, Map.of(), top.find("script"));
        List<ScriptStep> script = new ScriptReader(problems, parties, moments, cluster, captions)
                .read(top.find("script"), clients);
        List<String> versions =
                cluster == null ? List.of() : List.copyOf(cluster.versions().keySet());
        faultsReader = (some, found) -> new FaultsReader(
                        found, parties, moments, types, versions, captions)
                .read(some, catalogues.faults());
        Tree written = top.find("faults");
        List<PlannedFault> faults =
                written == null ? List.of() : faultsReader.apply(written, problems);
        if (cluster != null && problems.isEmpty()) {
            cluster.versions()
                    .forEach((name, version) ->
                            checkOperations(name, cluster.as(version), top, parties, moments));
        }
        boolean builtIn = cluster != null
                && Protocols.ALL.stream()
                        .anyMatch(protocol ->
                                protocol.getClass() == cluster.protocol().getClass());
        Measuring measuring = MeasureReader.read(top, parties, duration, builtIn);
        if (cluster == null) {
            return null;
        }
        Setup setup = new Setup(
                duration,
                cluster,
                network,
                clients,
                script,
                faults,
                finalReads,
                measuring,
                GrownTimeouts.NONE);
        usesLogs = setup.usesLogs();
        if (!problems.isEmpty()) { // distances and quorums mean nothing in an invalid scenario
            return setup;
        }
        networkReader.refuseUnplaced(tree.section("network"), setup);
        DefaultTimeouts timeouts = new DefaultTimeouts(setup);
        Cluster fitted = timeouts.fitted(tree.section("cluster"));
        Map<NodeId, String> groups = parties.groupByClient();
        Map<String, Long> grown = timeouts.ofClients(fitted, groups);
        List<ClientPlan> plans = grown.isEmpty()
                ? clients
                : clientsAgain(cluster, grown, top, parties, new Problems());
        return setup.with(fitted, plans, timeouts.grown(fitted, plans, groups));
    }

    private List<ClientPlan> clientsAgain(
            Cluster cluster,
            Map<String, Long> timeouts,
            Fields top,
            Parties parties,
            Problems found) {
        return new ClientsReader(top.find("clients"), parties.nodes(), found)
                .read(parties, catalogues.workloads(), cluster, timeouts, top.find("script"));
    }

    /** Whether a checker judges single operations and transactions alike. */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private static boolean fitsAnyClients(Checker checker) {
        return checker == Checkers.DURABILITY
                || checker == Checkers.NO_EXCEPTIONS
                || checker == NoStorms.CHECKER
                || Checkers.STEP_RULES.contains(checker);
    }

    /**
     * Reads the clients and the script again, since each version must serve them as the cluster
     * does.
     */
    private void checkOperations(
            String version, Cluster cluster, Fields top, Parties parties, Moments moments) {
        Problems found = new Problems();
        List<ClientPlan> clients = clientsAgain(cluster, Map.of(), top, parties, found);
        new ScriptReader(found, parties, moments, cluster, new CaptionsReader())
                .read(top.find("script"), clients);
        for (Problem problem : found.all()) {
            VersionsReader.report(version, problem.place(), problem.text(), problems);
        }
    }

    /** Reads other faults for the set-up that was read last; empty if one is invalid. */
    public Optional<List<PlannedFault>> otherFaults(Tree list) {
        Problems found = new Problems();
        List<PlannedFault> faults = faultsReader.apply(list, found);
        return found.isEmpty() ? Optional.of(faults) : Optional.empty();
    }

    /** The notes of the set-up that was read last. */
    public List<Caption> captions() {
        return captions.captions();
    }

    public List<Published> published(Mapping tree) {
        Tree published = tree.value("published");
        return published == null
                ? List.of()
                : PublishedReader.read(published, measures(published), problems);
    }

    public List<Expectation> expectations(Mapping tree) {
        Tree expect = tree.value("expect");
        return expect == null
                ? List.of()
                : new ExpectReader(
                                problems,
                                catalogues.checkers(),
                                fittingCheckers,
                                usesLogs,
                                measures(expect))
                        .read(expect);
    }

    private List<Measure> measures(@Nullable Tree named) {
        return Measures.with(
                catalogues.measures(), Tree.keysOf(named).stream().map(SubjectNames::parse));
    }
}
