package dev.anachron.picture.view.timeline;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.invariant.Roles;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.Judged;
import dev.anachron.report.messages.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Draws the operation timeline: fault windows, leaders, and a lane for each client with a bar from
 * invocation to return. There are two forms: the whole run, where all bars of one kind are one
 * path, and an enlarged part, where each bar has its text.
 */
public final class OperationTimeline {
    static final double WIDTH = 1120;
    static final double LEFT = 72;
    static final double RIGHT = 1104;

    private static final double FAULT_ROW = 18;
    private static final double LEADER_ROW = 20;

    private static final double GAP = 10;
    private static final double AXIS = 26;
    private static final int LANES_AT_MOST = 12;
    private static final int TICKS_AT_MOST = 11;

    private final Highlights highlights;
    private final TimeScale scale;
    private final Canvas canvas = new Canvas();
    private final FaultRows faults;
    private final List<LeaderSpan> leaders;
    private final String epochWord;
    private final List<NodeId> leaderNodes;
    private final List<HoldSpan> holds;
    private final List<String> locks;
    private final SortedMap<NodeId, List<Operation>> lanes;
    private final int hiddenClients;

    private OperationTimeline(Judged judged, TimeSpan span, Highlights highlights) {
        Run run = judged.run();
        this.highlights = highlights;
        this.scale = new TimeScale(span, LEFT, RIGHT);
        this.faults = FaultRows.of(run.faults(), scale);
        this.epochWord = Roles.era(run.trace());
        this.leaders = LeaderSpan.of(judged.dossier().timeline(), run.simulatedNanos()).stream()
                .filter(leader -> span.meets(leader.span()))
                .toList();
        this.leaderNodes =
                leaders.stream().map(LeaderSpan::node).distinct().sorted().toList();
        List<HoldSpan> held = HoldSpan.of(run.trace(), run.simulatedNanos());
        this.locks = held.stream().map(HoldSpan::lock).distinct().sorted().toList();
        this.holds = held.stream().filter(hold -> span.meets(hold.span())).toList();
        SortedMap<NodeId, List<Operation>> all = highlights.recorded()
                ? RecordedLanes.of(asRecorded(judged), span, highlights)
                : lanes(run, span);
        this.lanes = highlights.recorded() ? all : chosen(all, highlights);
        this.hiddenClients = all.size() - lanes.size();
    }

    /**
     * The whole run.
     *
     * @param focus the part in a frame; null for none
     */
    public static Drawing overview(Judged judged, Highlights highlights, @Nullable TimeSpan focus) {
        TimeSpan all = new TimeSpan(0, Math.max(1, judged.simulatedNanos()));
        return new OperationTimeline(judged, all, highlights).draw(false, focus);
    }

    /** An enlarged part of the run, in which each operation is legible. */
    public static Drawing closeUp(Judged judged, Highlights highlights, TimeSpan span) {
        return new OperationTimeline(judged, span, highlights).draw(true, null);
    }

    private static History asRecorded(Judged judged) {
        return judged.history()
                .with(judged.operations().stream()
                        .map(judged.dossier()::asRecorded)
                        .toList());
    }

    /**
     * The lanes of all clients, including those without operations, so that two pictures can be
     * compared.
     */
    private static SortedMap<NodeId, List<Operation>> lanes(Run run, TimeSpan span) {
        SortedMap<NodeId, List<Operation>> lanes = new TreeMap<>();
        for (Operation operation : run.history().operations()) {
            List<Operation> lane =
                    lanes.computeIfAbsent(operation.client().owner(), _ -> new ArrayList<>());
            if (span.meets(operation.invokedNanos(), operation.returnedNanos())) {
                lane.add(operation);
            }
        }
        return lanes;
    }

    /** If there are too many clients, those with highlighted operations come before the others. */
    private static SortedMap<NodeId, List<Operation>> chosen(
            SortedMap<NodeId, List<Operation>> all, Highlights highlights) {
        SortedMap<NodeId, List<Operation>> chosen = new TreeMap<>();
        all.entrySet().stream()
                .sorted(Comparator.comparing(lane -> lane.getValue().stream()
                        .noneMatch(operation -> highlights.labels().containsKey(operation.id())
                                || highlights.marked().contains(operation.id()))))
                .limit(LANES_AT_MOST)
                .forEach(lane -> chosen.put(lane.getKey(), lane.getValue()));
        return chosen;
    }

    private Drawing draw(boolean isCloseUp, @Nullable TimeSpan focus) {
        double top = faults.count() * FAULT_ROW + 4;
        double locksTop = top + leaderNodes.size() * LEADER_ROW;
        double lanesTop = locksTop + locks.size() * LEADER_ROW + GAP;
        CloseLanes close = new CloseLanes(canvas, scale, highlights);
        double bottom =
                lanesTop + (isCloseUp ? close.height(lanes) : lanes.size() * WholeLanes.HEIGHT);

        if (hiddenClients > 0) {
            canvas.text(
                    Styles.TICK,
                    Anchor.END,
                    LEFT - 10,
                    bottom + 19,
                    "+ " + hiddenClients + " clients");
        }
        drawFaults(bottom);
        drawAxis(top, bottom);
        drawLeaders(top);
        drawHolds(locksTop);
        if (focus != null) {
            double y = lanesTop - 5;
            Box frame = scale.box(focus.fromNanos(), focus.toNanos(), 6, y, bottom - lanesTop + 5);
            canvas.box(Styles.FOCUS, frame, "Enlarged below: " + highlights.text(focus));
        }
        if (isCloseUp) {
            close.draw(lanes, lanesTop);
        } else {
            new WholeLanes(canvas, scale, highlights).draw(lanes, lanesTop);
        }
        return canvas.drawing(Styles.PICTURE, WIDTH, bottom + AXIS, "", label(isCloseUp));
    }

    private String label(boolean isCloseUp) {
        if (highlights.recorded()) {
            return "The operations from " + highlights.text(scale.span());
        }
        long stale = lanes.values().stream()
                .flatMap(List::stream)
                .filter(operation -> highlights.stale().contains(operation.id()))
                .count();
        return String.format(
                Locale.ROOT,
                "%s of %d operations by %d clients, from %s; %s",
                isCloseUp ? "Close view" : "Timeline",
                lanes.values().stream().mapToInt(List::size).sum(),
                lanes.size(),
                scale.span().text(),
                stale + (stale == 1 ? " was stale" : " were stale"));
    }

    private void drawFaults(double bottom) {
        for (FaultRows.Placed placed : faults.placed()) {
            FaultReport fault = placed.fault();
            double y = placed.row() * FAULT_ROW;
            String span = highlights.moment(fault.atNanos()) + " to "
                    + highlights.moment(fault.untilNanos());
            Box window = scale.box(fault.atNanos(), fault.untilNanos(), 1.5, y, bottom - y);
            canvas.box(Styles.FAULT, window, fault.label() + ", " + span);
            canvas.text(Styles.FAULT_LABEL, placed.labelX(), y + 13, placed.label());
        }
    }

    private void drawAxis(double top, double bottom) {
        List<Segment> lines = new ArrayList<>();
        for (long tick : scale.ticks(TICKS_AT_MOST)) {
            double x = scale.x(tick);
            lines.add(new Segment(x, top, x, bottom + 4));
            String label =
                    highlights.timed() ? scale.label(tick, TICKS_AT_MOST) : highlights.moment(tick);
            canvas.optionalText(Styles.TICK, Anchor.MIDDLE, x, bottom + 19, label);
        }
        canvas.add(new Mark.Lines(Styles.GRID, lines));
    }

    private void drawLeaders(double top) {
        for (int row = 0; row < leaderNodes.size(); row++) {
            String name = leaderNodes.get(row).name();
            boolean hasRoom = fits(name + " leads", LEFT - 10);
            drawName(canvas, name + (hasRoom ? " leads" : ""), top + row * LEADER_ROW + 14);
        }
        for (LeaderSpan leader : leaders) {
            double y = top + leaderNodes.indexOf(leader.node()) * LEADER_ROW;
            Box bar = bar(leader.span(), 2, y);
            String text = epochWord + " " + leader.epoch();
            String title = leader.node() + " " + NodeStatus.OUTVOTED.words() + " " + text;
            canvas.box(Styles.REIGN, bar, title + ", from " + leader.span().text());
            drawOutvoted(leader, y);
            if (fits(text, bar.width())) {
                // "believes it leads" may be there
                canvas.optionalText(Styles.REIGN_LABEL, Anchor.START, bar.x() + 4, y + 14, text);
            }
        }
    }

    /** Draws a row for each lock with its holders. */
    private void drawHolds(double top) {
        for (int row = 0; row < locks.size(); row++) {
            drawName(canvas, locks.get(row), top + row * LEADER_ROW + 14);
        }
        for (HoldSpan hold : holds) {
            double y = top + locks.indexOf(hold.lock()) * LEADER_ROW;
            Box bar = bar(hold.span(), 2, y);
            canvas.box(Styles.REIGN, bar, hold.text());
            String name = hold.client().name();
            String full = name + ", token " + hold.token();
            String label = fits(full, bar.width()) ? full : name;
            if (fits(label, bar.width())) {
                canvas.text(Styles.REIGN_LABEL, bar.x() + 4, y + 14, label);
            }
        }
    }

    /** Writes the name of a row or lane to the left of it. */
    static void drawName(Canvas canvas, String name, double y) {
        canvas.text(Styles.LANE, Anchor.END, LEFT - 10, y, name);
    }

    private Box bar(TimeSpan span, double leastWidth, double y) {
        return scale.box(span.fromNanos(), span.toNanos(), leastWidth, y + 2, LEADER_ROW - 4);
    }

    private static boolean fits(String label, double width) {
        return Styles.LANE.width(label) + 6 < width;
    }

    /**
     * Draws the time in which a node believed that it led although another one led a later term.
     */
    private void drawOutvoted(LeaderSpan leader, double y) {
        long since = leader.outvotedNanos();
        if (since >= leader.span().toNanos() || since > scale.span().toNanos()) {
            return;
        }
        Box bar = bar(new TimeSpan(since, leader.span().toNanos()), 1.5, y);
        String title = leader.node() + " was voted out at " + SimTime.moment(since)
                + " and did not know it until " + SimTime.moment(leader.span().toNanos());
        canvas.box(Styles.OUTVOTED, bar, title);
        if (bar.width() > 150) {
            TextStyle look = Styles.REIGN_LABEL.and(Styles.UNAWARE);
            canvas.text(look, bar.x() + 6, y + 14, NodeStatus.OUTVOTED.words());
        }
    }
}
