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
import dev.anachron.report.NodeStatus;
import dev.anachron.report.Steps;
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
 * Makes the film of a run. The first pass over the events finds the moments to show, the second
 * records them.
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
    private final Highlights cues;
    private final ClusterTimeline timeline;
    private final List<Moment> moments;
    private final List<Window> windows;
    private final List<Operation> requests;
    private final Map<Integer, String> failures;
    private final Optional<StoryItem> item;
    private final WordTable words = new WordTable();
    private final List<Party> parties = new ArrayList<>();
    private final Map<NodeId, Integer> places = new LinkedHashMap<>();

    /** Takes all that it needs from the dossier, which only one thread may use. */
    public FilmRecorder(Judged judged, Highlights cues) {
        this.timeline = judged.dossier().timeline();
        this.moments = moments(judged, cues.violations());
        this.windows = windows(judged.run(), moments, cues.events());
        this.requests = OperationRows.shown(judged.run().history(), windows, cues);
        this.failures = Steps.failures(requests, judged.dossier());
        this.item = StoryItem.of(judged, cues.story());
        this.judged = judged;
        this.cues = cues;
    }

    /** The film of a run. */
    public static Recording record(Judged judged, Highlights cues) {
        return new FilmRecorder(judged, cues).record();
    }

    public Recording record() {
        return new Recording(film(), judged.run().history(), words, cues, stops());
    }

    private List<Recording.Stop> stops() {
        List<Integer> faults =
                judged.run().faults().stream().map(FaultReport::number).toList();
        return timeline.stops().stream()
                .filter(stop -> !stop.began().node().isConnection())
                .map(stop -> new Recording.Stop(
                        place(stop.began().node()),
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
        castParties();

        EventRows events = new EventRows(
                words,
                this::place,
                judged.run().faults().stream().map(FaultReport::number).toList());
        events.read(run.trace().events(), windows);
        OperationRows operations = new OperationRows(words, this::place, cues);
        requests.forEach(request -> operations.add(request, failures.get(request.id())));
        NodeStates interior = new NodeStateRecorder(this::place).of(run, windows, words);
        List<Film.Brief> briefs = item.map(
                        item -> item.briefs(interior.holdings(), requests, words))
                .orElse(List.of());
        return new Film(
                judged.variant().name(),
                cues.anchor(),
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
                cues.story(),
                moments,
                log(),
                cues.again(),
                interior,
                briefs);
    }

    private List<Film.Logged> log() {
        RecordingWindows shown = new RecordingWindows(windows);
        return judged.run().trace().log().stream()
                .filter(line -> shown.contain(line.atNanos()))
                .map(line -> new Film.Logged(
                        line.atNanos(), place(line.node()), line.level(), line.text()))
                .toList();
    }

    private void castParties() {
        Setup setup = judged.variant().setup();
        SortedSet<NodeId> clients = new TreeSet<>();
        setup.clients().forEach(client -> clients.add(client.settings().id()));
        clients.addAll(judged.run().history().byClient().keySet());
        setup.cluster().nodes().forEach(node -> cast(node, false));
        clients.forEach(client -> cast(client, true));
    }

    /**
     * The number of a party, which its connections share. Parties that are neither nodes nor clients get theirs when they first
     * appear.
     */
    private int place(NodeId party) {
        return cast(party.owner(), false);
    }

    private int cast(NodeId party, boolean client) {
        return places.computeIfAbsent(party, _ -> {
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
                        fault.parties().stream().map(this::place).distinct().toList(),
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
                        place(span.node()),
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
                        place(hold.client()),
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
