package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.check.invariant.Roles;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.view.timeline.HoldSpan;
import dev.anachron.picture.view.timeline.LeaderSpan;
import dev.anachron.player.Film.Fault;
import dev.anachron.player.Film.Moment;
import dev.anachron.player.Film.Party;
import dev.anachron.player.Film.Reign;
import dev.anachron.player.Film.Tenure;
import dev.anachron.player.Film.Window;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.report.script.Steps;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Makes the {@link Film} of a judged run for the page's player. The constructor chooses the
 * windows, the stretches of the run to include; {@link #record()} then collects their events,
 * operations and node states.
 */
public final class FilmRecorder {
    static final List<String> KINDS = List.of(
            "sent",
            "delivered",
            "dropped",
            "timer",
            "saved",
            "noted",
            "invoked",
            "completed",
            "process",
            "clock",
            "fault-began",
            "fault-ended");

    private final Judged judged;
    private final Highlights highlights;
    private final ClusterTimeline timeline;
    private final List<Moment> moments;
    private final List<Window> windows;
    private final List<Operation> requests;
    private final Map<Integer, String> failures;
    private final Optional<StoryItem> item;
    private final WordTable words = new WordTable();
    private final List<Party> parties = new ArrayList<>();
    private final Map<NodeId, Integer> partyNumbers = new LinkedHashMap<>();

    /** Reads the dossier here and not later, since only one thread may use a dossier. */
    public FilmRecorder(Judged judged, Highlights highlights) {
        this.timeline = judged.dossier().timeline();
        this.moments = moments(judged, highlights.violations());
        this.windows = windows(judged.run(), moments, highlights.events());
        this.requests = OperationRows.shown(judged.run().history(), windows, highlights);
        this.failures = Steps.failures(requests, judged.dossier());
        this.item = StoryItem.of(judged, highlights.story());
        this.judged = judged;
        this.highlights = highlights;
    }

    /** The film of a run. */
    public static Recording record(Judged judged, Highlights highlights) {
        return new FilmRecorder(judged, highlights).record();
    }

    public Recording record() {
        return new Recording(film(), judged.run().history(), words, highlights, stops());
    }

    private List<Recording.Stop> stops() {
        List<Integer> faults =
                judged.run().faults().stream().map(FaultReport::number).toList();
        return timeline.stops().stream()
                .filter(stop -> !stop.began().node().isConnection())
                .map(stop -> new Recording.Stop(
                        partyNumber(stop.began().node()),
                        stop.fromNanos(),
                        stop.toNanos(),
                        NodeStatus.of(stop),
                        faults.indexOf(stop.began().fault())))
                .toList();
    }

    /** The windows that the film will have, for code that watches the nodes in the meantime. */
    public static RecordingWindows windows(Judged judged, List<Moment> violations, long events) {
        return new RecordingWindows(windows(judged.run(), moments(judged, violations), events));
    }

    private static List<Window> windows(Run run, List<Moment> moments, long events) {
        return Windows.of(run.trace().events(), run.simulatedNanos(), moments, events);
    }

    private Film film() {
        Run run = judged.run();
        addParties();

        EventRows events = new EventRows(
                words,
                this::partyNumber,
                judged.run().faults().stream().map(FaultReport::number).toList());
        events.read(run.trace().events(), windows);
        OperationRows operations = new OperationRows(words, this::partyNumber, highlights);
        requests.forEach(request -> operations.add(request, failures.get(request.id())));
        NodeStates interior = new NodeStateRecorder(this::partyNumber).of(run, windows, words);
        List<Film.Brief> briefs = item.map(
                        item -> item.briefs(interior.holdings(), requests, words))
                .orElse(List.of());
        return new Film(
                judged.variant().name(),
                highlights.anchor(),
                run.simulatedNanos(),
                windows,
                List.copyOf(parties),
                words.words(),
                KINDS,
                events.events(),
                events.messages(),
                operations.rows(),
                faults(),
                reigns(),
                tenures(),
                highlights.story(),
                moments,
                log(),
                highlights.again(),
                interior,
                briefs);
    }

    private List<Film.Logged> log() {
        RecordingWindows shown = new RecordingWindows(windows);
        return judged.run().trace().log().stream()
                .filter(line -> shown.contain(line.atNanos()))
                .map(line -> new Film.Logged(
                        line.atNanos(), partyNumber(line.node()), line.level(), line.text()))
                .toList();
    }

    private void addParties() {
        Setup setup = judged.variant().setup();
        SortedSet<NodeId> clients = new TreeSet<>();
        setup.clients().forEach(client -> clients.add(client.settings().id()));
        clients.addAll(judged.run().history().byClient().keySet());
        setup.cluster().nodes().forEach(node -> addParty(node, false));
        clients.forEach(client -> addParty(client, true));
    }

    /**
     * A party's index in the film's list; a connection has that of its owner. Parties that are
     * neither nodes nor clients get theirs when they first appear.
     */
    private int partyNumber(NodeId party) {
        return addParty(party.owner(), false);
    }

    private int addParty(NodeId party, boolean client) {
        return partyNumbers.computeIfAbsent(party, _ -> {
            Setup.Cluster cluster = judged.variant().setup().cluster();
            Shards.Shard shard = cluster.shards().home(party);
            String region = cluster.regions().of(party);
            parties.add(new Party(
                    party.name(),
                    client,
                    shard == null ? "" : shard.name(),
                    region == null ? "" : region));
            return parties.size() - 1;
        });
    }

    /**
     * Faults in the order of their first strikes. This is the scenario's order only without a
     * nemesis and recurring faults.
     */
    private List<Fault> faults() {
        return judged.run().faults().stream()
                .map(fault -> new Fault(
                        fault.atNanos(),
                        fault.untilNanos(),
                        fault.label(),
                        fault.type(),
                        splits(fault),
                        fault.parties().stream()
                                .map(this::partyNumber)
                                .distinct()
                                .toList(),
                        fault.hadEffect(),
                        number(fault)))
                .toList();
    }

    private boolean splits(FaultReport fault) {
        List<Setup.PlannedFault> planned = judged.variant().setup().faults();
        return fault.planned() < planned.size()
                && planned.get(fault.planned()).fault().splits();
    }

    private int number(FaultReport fault) {
        int written = judged.variant().setup().faults().size();
        return judged.variant().drawn().isNothing() && fault.number() < written
                ? fault.number() + 1
                : 0;
    }

    private List<Reign> reigns() {
        String era = Roles.era(judged.run().trace());
        return LeaderSpan.of(timeline, judged.run().simulatedNanos()).stream()
                .map(span -> new Reign(
                        partyNumber(span.node()),
                        span.span().fromNanos(),
                        span.span().toNanos(),
                        Math.min(span.outvotedNanos(), span.span().toNanos()),
                        era + " " + span.epoch()))
                .toList();
    }

    private List<Tenure> tenures() {
        return HoldSpan.of(judged.run().trace(), judged.run().simulatedNanos()).stream()
                .map(hold -> new Tenure(
                        hold.lock(),
                        partyNumber(hold.client()),
                        hold.token(),
                        hold.span().fromNanos(),
                        hold.span().toNanos()))
                .toList();
    }

    private static List<Moment> moments(Judged judged, List<Moment> violations) {
        List<Moment> moments = new ArrayList<>(violations);
        judged.run().faults().forEach(fault -> {
            moments.add(new Moment(fault.atNanos(), "fault", "begins: " + fault.label()));
            if (fault.untilNanos() < judged.run().simulatedNanos()) {
                moments.add(new Moment(fault.untilNanos(), "heal", "ends: " + fault.label()));
            }
        });
        judged.dossier().timeline().rolesAsNoted().stream()
                .filter(RoleSpan::leads)
                .forEach(led -> moments.add(new Moment(
                        led.fromNanos(),
                        "leader",
                        led.node() + " is " + Roles.told(led.role()),
                        led.node().name())));
        moments.sort(Comparator.comparingLong(Moment::atNanos));
        return List.copyOf(moments);
    }
}
