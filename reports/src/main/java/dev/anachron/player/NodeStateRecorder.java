package dev.anachron.player;

import dev.anachron.base.NodeId;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.engine.Run;
import dev.anachron.observation.FaultReport;
import dev.anachron.player.Film.Window;
import dev.anachron.player.NodeStates.Grip;
import dev.anachron.trace.Clocks;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.Timestamps;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Records the states of the nodes as a film's {@link NodeStates}. */
record NodeStateRecorder(ToIntFunction<NodeId> place) {

    NodeStates of(Run run, List<Window> windows, WordTable words) {
        Tracks tracks = new Tracks(new RecordingWindows(windows), words);
        Clocks clocks = new Clocks();
        StateRows states = new StateRows(tracks);
        LogRows logs = new LogRows(tracks);
        HoldingRows holdings = new HoldingRows(tracks, run.states().values());
        LeaseRows leases = new LeaseRows(tracks, clocks);
        for (TraceEvent event : run.trace().events().insights()) {
            clocks.take(event);
            states.take(event);
        }
        for (Trace shard : run.trace().byShard()) {
            ClusterTimeline timeline = new ClusterTimeline(shard);
            timeline.replay(shard.events().endNanos(), logs);
            timeline.replay(shard.events().endNanos(), holdings.observer(WriteOrder.of(shard)));
        }
        states.read(run.states());
        leases.read(run.states());
        logs.end();
        List<NodeStates.Steps> fields = states.rows(place);
        List<NodeStates.Log> entries = logs.logs(place);
        List<NodeStates.Steps> marks = logs.marks(place);
        List<NodeStates.Holding> held = holdings.rows(place);
        return new NodeStates(
                fields,
                entries,
                marks,
                held,
                entries(entries, words),
                versions(held, Timestamps.notation(run.trace()), words),
                leases.rows(place),
                ClockRows.of(clocks, place),
                grips(run.faults()),
                TimeoutRows.of(run.states(), tracks, place));
    }

    private static NodeStates.Entries entries(List<NodeStates.Log> logs, WordTable words) {
        Column text = new Column();
        Column id = new Column();
        Column brief = new Column();
        for (long word : distinctWords(logs.stream().map(NodeStates.Log::entry).toList())) {
            EntryLabel label = words.source(word, EntryLabel.class);
            String ownNumber = label.id();
            text.add(word);
            id.add(ownNumber.isEmpty() ? WordTable.NONE : words.number(ownNumber));
            brief.add(words.number(label.brief()));
        }
        return new NodeStates.Entries(text.numbers(), id.numbers(), brief.numbers());
    }

    private static NodeStates.Versions versions(
            List<NodeStates.Holding> holdings, VersionNotation notation, WordTable words) {
        Column text = new Column();
        Column times = new Column();
        Column position = new Column();
        Column epoch = new Column();
        Column count = new Column();
        for (long word :
                distinctWords(holdings.stream().map(NodeStates.Holding::version).toList())) {
            HeldVersions held = words.source(word, HeldVersions.class);
            text.add(word);
            times.add(
                    notation.isTime()
                            ? words.number(held.newestFew().text(notation))
                            : WordTable.NONE);
            position.add(held.newest().position());
            epoch.add(held.newest().epoch());
            count.add(held.count());
        }
        return new NodeStates.Versions(
                text.numbers(),
                times.numbers(),
                position.numbers(),
                epoch.numbers(),
                count.numbers());
    }

    /** The different words in these columns. */
    private static NavigableSet<Long> distinctWords(List<Numbers> columns) {
        NavigableSet<Long> used = new TreeSet<>();
        columns.forEach(column -> column.stream().forEach(used::add));
        used.remove((long) WordTable.NONE);
        return used;
    }

    private List<Grip> grips(List<FaultReport> faults) {
        List<Grip> rows = new ArrayList<>();
        for (int row = 0; row < faults.size(); row++) {
            if (!faults.get(row).links().isEmpty()) {
                rows.add(grip(row, faults.get(row).links()));
            }
        }
        return rows;
    }

    private Grip grip(int fault, List<FaultReport.Gripped> links) {
        Column from = new Column();
        Column to = new Column();
        Column cut = new Column();
        for (FaultReport.Gripped link : links) {
            from.add(place.applyAsInt(link.from()));
            to.add(place.applyAsInt(link.to()));
            cut.add(link.cut() ? 1 : 0);
        }
        return new Grip(fault, from.numbers(), to.numbers(), cut.numbers());
    }
}
