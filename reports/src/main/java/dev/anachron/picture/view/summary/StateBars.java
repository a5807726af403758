package dev.anachron.picture.view.summary;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.picture.view.summary.FilmRecords.Held;
import dev.anachron.picture.view.summary.PictureSubject.Feat;
import dev.anachron.player.Film;
import dev.anachron.player.Recording.Stop;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.report.text.Texts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Draws what lies on the lanes of a {@link LanePicture} within each panel: bars with text for
 * values, leaderships, locks and transactions, stripes for stops and partitions, and notes on
 * failed requests.
 */
final class StateBars {

    private final FilmRecords records;
    private final KeyEvents keyEvents;
    private final Canvas canvas;
    private final BrokenTimeAxis axis;
    private final Lanes lanes;
    private final double halfHeight;
    private final List<MissingCopy> missing;

    /** Maps each party to the stretches of its lane that are covered. */
    private final Map<Integer, List<Box>> covered = new TreeMap<>();

    /** Whether a party leads or has the lock, only believes so, or just has a value. */
    private enum Standing {
        NONE,
        HAS,
        LEADS,
        BELIEVES;

        Style style() {
            return this == LEADS ? Styles.LEADS : this == BELIEVES ? Styles.BELIEVES : Styles.HAS;
        }
    }

    /**
     * What a bar shows.
     *
     * @param lock whether the bar shows a client's lock, not the reign of a node
     * @param feat the action of which the value tells; null for none
     * @param lack the change that a node lacks, or has only in its log; often empty
     */
    private record State(
            Standing standing,
            String value,
            boolean lock,
            @Nullable Feat feat,
            String lack) {
        static State of(Standing standing, String value, String lack) {
            return new State(standing, value, /* lock= */ false, /* feat= */ null, lack);
        }
    }

    StateBars(
            KeyEvents keyEvents,
            Canvas canvas,
            BrokenTimeAxis axis,
            Lanes lanes,
            double halfHeight) {
        this.records = keyEvents.records();
        this.keyEvents = keyEvents;
        this.canvas = canvas;
        this.axis = axis;
        this.lanes = lanes;
        this.halfHeight = halfHeight;
        this.missing = MissingCopy.of(keyEvents);
    }

    void draw() {
        for (int panel = 0; panel < axis.panels().size(); panel++) {
            double from = axis.left().get(panel);
            drawCuts(panel);
            for (int party : lanes.byParty().keySet()) {
                canvas.line(Styles.LANE, Segment.level(from, from + axis.width(), lanes.y(party)));
                drawBars(panel, party);
                drawTransactions(panel, party);
                drawStops(panel, party);
                drawRestarts(panel, party);
                drawGivingUp(panel, party);
            }
        }
    }

    /** Draws the cut network while it lasts. */
    private void drawCuts(int panel) {
        Panel shown = axis.panels().get(panel);
        for (Film.Fault fault : lanes.cuts()) {
            if (fault.atNanos() < shown.toNanos() && fault.untilNanos() > shown.fromNanos()) {
                double from = axis.x(panel, fault.atNanos());
                double to = axis.x(panel, fault.untilNanos());
                Ruler.drawStripes(canvas, Segment.level(from, to, lanes.cutY()), "");
                canvas.keepClear(new Box(from, lanes.cutY(), to - from, 0).grown(0, 4));
            }
        }
    }

    /** The parties whose lanes have a bar or stripes. */
    Set<Integer> parties() {
        return covered.keySet();
    }

    /**
     * How far from the middle of a lane an arrow ends: at the edge of a bar, or else on the line.
     */
    double edge(int party, double x) {
        return covered.getOrDefault(party, List.of()).stream()
                        .anyMatch(bar -> bar.x() - 1 <= x && x <= bar.x() + bar.width() + 1)
                ? halfHeight
                : 0;
    }

    private void box(int party, Style style, double from, double to, String title) {
        Box box =
                new Box(from, lanes.y(party) - halfHeight, Math.max(1, to - from), 2 * halfHeight);
        covered.computeIfAbsent(party, _ -> new ArrayList<>()).add(box);
        canvas.box(style, box, title);
        canvas.keepClear(box);
    }

    /** Draws the times in which a party is down or paused. */
    private void drawStops(int panel, int party) {
        Panel shown = axis.panels().get(panel);
        for (Stop stop : records.stops(party)) {
            if (overlaps(stop, shown.fromNanos(), shown.toNanos())) {
                double from = axis.x(panel, stop.fromNanos());
                double to = axis.x(panel, stop.toNanos());
                Ruler.drawStripes(canvas, Segment.level(from, to, lanes.y(party)), "");
                covered.computeIfAbsent(party, _ -> new ArrayList<>());
                String word = stop.how().words();
                if (to - from > Styles.BOLD.width(word)) {
                    canvas.text(
                            Styles.NOTE, Anchor.MIDDLE, (from + to) / 2, lanes.y(party) - 8, word);
                }
            }
        }
    }

    /** Marks the crashes of the story that are too short for stripes. */
    private void drawRestarts(int panel, int party) {
        keyEvents
                .claims(EventClaim.Processes.class)
                .filter(processes -> processes.change() == ProcessChanged.Change.CRASHED
                        && axis.panel(processes.atNanos()) == panel)
                .filter(processes -> processes.nodes().contains(new NodeId(records.name(party))))
                .filter(processes ->
                        !isStopped(party, processes.atNanos(), processes.atNanos() + 1))
                .forEach(processes -> {
                    double x = axis.x(panel, processes.atNanos());
                    double y = lanes.y(party);
                    Ruler.drawStripes(canvas, Segment.level(x - halfHeight, x + halfHeight, y), "");
                    Label.Reach reach = Label.Reach.NEARBY;
                    canvas.label(Styles.NOTE, Anchor.MIDDLE, x, y - halfHeight, reach, "crash", "");
                });
    }

    /** Writes on a client's line that it got no answer. */
    private void drawGivingUp(int panel, int party) {
        boolean waited = keyEvents.subject().kind() == PictureSubject.Kind.WAITED;
        TextStyle look = waited ? Styles.ERROR_NOTE : Styles.NOTE;
        double y = lanes.y(party) + 4.5;
        keyEvents.calls().stream()
                .filter(operation -> operation.client() == party
                        && !operation.ok()
                        && !operation.isTransaction())
                .filter(operation -> axis.panel(operation.returnedNanos()) == panel)
                .limit(1)
                .forEach(operation -> {
                    if (operation.refused()) {
                        double x = axis.x(panel, operation.returnedNanos()) - 8;
                        canvas.text(look, Anchor.END, x, y, "refused");
                    } else {
                        canvas.text(look, Anchor.MIDDLE, axis.middle(panel), y, "no result");
                    }
                });
    }

    private void drawBars(int panel, int party) {
        Panel shown = axis.panels().get(panel);
        List<Held> held = records.held(party, keyEvents.key(), shown.fromNanos(), shown.toNanos());
        List<Long> changeNanos = new ArrayList<>(stateChanges(shown, party, held));
        // Neighbouring stretches with the same state share one bar.
        for (int i = 0, next = 1; next < changeNanos.size(); i = next++) {
            long from = changeNanos.get(i);
            State state = state(party, held, from, changeNanos.get(next));
            boolean stopped = isStopped(party, from, changeNanos.get(next));
            while (next + 1 < changeNanos.size()
                    && stopped == isStopped(party, changeNanos.get(next), changeNanos.get(next + 1))
                    && state.equals(
                            state(party, held, changeNanos.get(next), changeNanos.get(next + 1)))) {
                next++;
            }
            if (state.standing() != Standing.NONE) {
                drawBar(state, panel, party, from, changeNanos.get(next));
            }
        }
    }

    /** A transaction is a bar as long as it lasts, with what it read and wrote. */
    private void drawTransactions(int panel, int party) {
        Panel shown = axis.panels().get(panel);
        // Of two transactions that would cover each other, the panel has the one that ends nearer
        // to its moment.
        List<Operation> drawn = Overlaps.apart(keyEvents.calls().stream()
                .filter(call -> call.client() == party && call.isTransaction() && shown.meets(call))
                .sorted(Comparator.comparingLong(
                        call -> Math.abs(call.returnedNanos() - shown.atNanos())))
                .map(DrawnOperation::operation)
                .toList());
        for (DrawnOperation call : keyEvents.calls()) {
            if (!drawn.contains(call.operation())) {
                continue;
            }
            double from = axis.x(panel, call.invokedNanos());
            double to = axis.x(panel, call.returnedNanos());
            box(party, Styles.HAS, from, to, CommandWords.brief(call.command()));
            boolean wrong = call.id() == keyEvents.subject().wrong()
                    && keyEvents.subject().kind() == PictureSubject.Kind.MIXED;
            boolean waits = !shown.has(call.returnedNanos());
            List<String> words = waits
                    ? List.of("waits")
                    : call.ok()
                            ? Captions.seen(call)
                            : List.of(call.refused() ? "failed" : "no result");
            TextStyle style = wrong ? Styles.BOLD.and(Styles.ERROR) : Styles.BOLD;
            double y = lanes.y(party) + 4.5;
            String inside = Styles.fitting(words, to - from);
            if (!inside.isEmpty()) {
                canvas.text(style.and(Styles.ON_LIGHT), Anchor.MIDDLE, (from + to) / 2, y, inside);
                continue;
            }
            double right = axis.left().get(panel) + axis.width() - to;
            double left = from - axis.left().get(panel);
            boolean after = right >= left;
            canvas.text(
                    style.and(Styles.ON_GROUND),
                    after ? Anchor.START : Anchor.END,
                    after ? to + 5 : from - 5,
                    y,
                    Styles.fitting(words, Math.max(left, right)));
        }
    }

    private SortedSet<Long> stateChanges(Panel panel, int party, List<Held> held) {
        SortedSet<Long> changeNanos = new TreeSet<>(List.of(panel.fromNanos(), panel.toNanos()));
        held.forEach(
                holding -> changeNanos.addAll(List.of(holding.fromNanos(), holding.toNanos())));
        missing(party)
                .ifPresent(
                        copy -> changeNanos.addAll(List.of(copy.atNanos(), copy.appendedNanos())));
        keyEvents.subject().feats().forEach(feat -> changeNanos.add(feat.atNanos()));
        for (Film.Reign reign : records.reigns(party)) {
            changeNanos.addAll(List.of(reign.fromNanos(), reign.toNanos(), reign.outvotedNanos()));
        }
        records.stops(party)
                .forEach(stop -> changeNanos.addAll(List.of(stop.fromNanos(), stop.toNanos())));
        for (Film.Tenure tenure : records.tenures(party)) {
            changeNanos.addAll(List.of(tenure.fromNanos(), tenure.toNanos()));
        }

        changeNanos.removeIf(at -> !panel.has(at));
        return changeNanos;
    }

    /**
     * Whether the picture has a read and a write, and none of its operations shows where this value
     * comes from.
     */
    private boolean isUnexplained(String value) {
        List<DrawnOperation> calls = keyEvents.calls();
        return calls.stream()
                        .anyMatch(operation ->
                                operation.ok() && operation.command() instanceof Command.Read)
                && calls.stream()
                        .anyMatch(operation -> operation.command() instanceof Command.Write)
                && calls.stream()
                        .map(operation -> operation.command() instanceof Command.Write write
                                ? write.value()
                                : operation.operation().value())
                        .noneMatch(shown -> shown.text().equals(value));
    }

    private State state(int party, List<Held> held, long fromNanos, long toNanos) {
        long at = fromNanos + (toNanos - fromNanos) / 2;
        Feat feat = keyEvents.subject().feats().stream()
                .filter(decision -> !decision.decided().isEmpty() && decision.atNanos() <= at)
                .filter(decision -> decision.node().equals(records.name(party)))
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (feat != null) {
            return new State(Standing.HAS, feat.decided(), /* lock= */ false, feat, "");
        }
        Optional<Held> now = held.stream()
                .filter(holding -> holding.fromNanos() <= at && holding.toNanos() > at)
                .findFirst();
        String value = now.map(keyEvents::item).orElse("");
        // In a story about clients that compete for a lock, the service's own leader would be taken
        // for its holder.
        boolean aboutLock = !keyEvents.calls().isEmpty()
                && keyEvents.calls().stream().allMatch(DrawnOperation::locks)
                && keyEvents.subject().feats().stream()
                        .allMatch(decision -> records.isClient(records.party(decision.node())));
        for (Film.Reign reign : aboutLock ? List.<Film.Reign>of() : records.reigns(party)) {
            if (reign.fromNanos() <= at && reign.toNanos() > at) {
                Standing standing =
                        reign.outvotedNanos() <= at ? Standing.BELIEVES : Standing.LEADS;
                return State.of(standing, isUnexplained(value) ? "" : value, "");
            }
        }
        if (records.isClient(party)) {
            return keyEvents
                    .claims(CoordinationClaim.OldCopy.class)
                    .filter(old -> records.party(old.operation().client()) == party
                            && axis.panel(old.atNanos()) == axis.panel(at))
                    .findFirst()
                    .map(old -> old.operation().value().text() + " in its own copy")
                    .map(own -> State.of(Standing.HAS, own, ""))
                    .orElse(new State(
                            lockStanding(party, at), "", /* lock= */ true, /* feat= */ null, ""));
        }
        if (!value.isEmpty()) {
            String lack = missing(party)
                    .filter(copy -> at >= copy.appendedNanos())
                    .filter(copy ->
                            now.orElseThrow().version().precedes(copy.change().version()))
                    .map(copy -> copy.text(at))
                    .orElse("");
            boolean shown = missing(party).isPresent() || wasAsked(party, at);
            return State.of(shown ? Standing.HAS : Standing.NONE, value, lack);
        }
        return missing(party)
                .filter(copy -> copy.holdsAt(records, keyEvents.key(), at))
                .map(copy -> State.of(Standing.HAS, "", copy.text(at)))
                .orElse(State.of(Standing.NONE, "", ""));
    }

    private Optional<MissingCopy> missing(int party) {
        return missing.stream().filter(copy -> copy.party() == party).findFirst();
    }

    /**
     * Whether a node's value is worth showing. If there are leaders, only that of a node which
     * served a drawn request is, since followers always lag.
     */
    private boolean wasAsked(int party, long atNanos) {
        int panel = axis.panel(atNanos);
        return records.film().reigns().isEmpty()
                || keyEvents
                        .wrong()
                        .filter(operation -> keyEvents.subject().kind() == PictureSubject.Kind.LOST
                                && operation.servedBy() == party)
                        .isPresent()
                || keyEvents.calls().stream()
                        .filter(operation -> operation.servedBy() == party)
                        .anyMatch(operation ->
                                panel >= 0 && axis.panels().get(panel).meets(operation));
    }

    /** Whether a client has a lock, or goes on as if it had. */
    private Standing lockStanding(int party, long atNanos) {
        List<Film.Tenure> past = records.tenures(party).stream()
                .filter(tenure -> tenure.fromNanos() <= atNanos)
                .toList();
        if (past.isEmpty()) {
            return Standing.NONE;
        }
        Film.Tenure last = past.getLast();
        boolean late = keyEvents
                .wrong()
                .filter(operation ->
                        operation.client() == party && operation.returnedNanos() >= atNanos)
                .filter(operation -> keyEvents.subject().kind() == PictureSubject.Kind.LATE)
                .filter(operation -> records.tenures(party).stream()
                        .noneMatch(other -> other.fromNanos() > last.fromNanos()
                                && other.fromNanos() < operation.invokedNanos()))
                .isPresent();
        return last.toNanos() > atNanos ? Standing.LEADS : late ? Standing.BELIEVES : Standing.NONE;
    }

    private boolean isStopped(int party, long fromNanos, long toNanos) {
        return records.stops(party).stream().anyMatch(stop -> overlaps(stop, fromNanos, toNanos));
    }

    private static boolean overlaps(Stop stop, long fromNanos, long toNanos) {
        return stop.fromNanos() < toNanos && stop.toNanos() > fromNanos;
    }

    /**
     * Why a node could not give the newer value; empty except for the bar from which it answered.
     */
    private String whyMissing(int party, long fromNanos, long toNanos) {
        return missing(party)
                .filter(copy -> fromNanos < copy.atNanos() && copy.atNanos() <= toNanos)
                .map(copy -> copy.note(keyEvents))
                .orElse("");
    }

    /** Whether the story tells of an answer that the node gave under its lease in this time. */
    private boolean usesLease(int party, long fromNanos, long toNanos) {
        return keyEvents
                .claims(EventClaim.Answered.class)
                .anyMatch(answered -> records.party(answered.server()) == party
                        && fromNanos <= answered.atNanos()
                        && answered.atNanos() < toNanos
                        && answered.served() != null
                        && answered.served().how() instanceof Fact.Served.UnderLease);
    }

    private void drawBar(State state, int panel, int party, long fromNanos, long toNanos) {
        double from = axis.x(panel, fromNanos);
        double to = axis.x(panel, toNanos);
        box(party, state.standing().style(), from, to, "");
        if (isStopped(party, fromNanos, toNanos)) {
            return; // the sign for the fault takes this place
        }
        String value = state.feat() == null ? Captions.brief(state.value()) : state.value();
        boolean wrong = state.feat() != null && !state.feat().wrong().isEmpty();
        TextStyle lettering = Styles.BOLD.and(
                state.standing() == Standing.LEADS
                        ? Styles.ON_DARK
                        : wrong ? Styles.ERROR.and(Styles.ON_LIGHT) : Styles.ON_LIGHT);
        List<String> texts = new ArrayList<>();
        if (usesLease(party, fromNanos, toNanos)) {
            String has = value.isEmpty() ? "" : ", has " + value;
            texts.addAll(List.of("trusts its lease" + has, "trusts its lease", "lease"));
        }
        texts.addAll(texts(state, value, whyMissing(party, fromNanos, toNanos)));
        double y = lanes.y(party) + 4.5;
        for (String text : texts) {
            double spare = to - from - lettering.width(text) - 8;
            if (spare > 0 && !text.isEmpty()) {
                Label.Reach reach = Label.Reach.sideways(spare / 2);
                canvas.label(lettering, Anchor.MIDDLE, (from + to) / 2, y, reach, text);
                break;
            }
        }
    }

    private List<String> texts(State state, String value, String late) {
        String has = value.isEmpty() ? "" : "has " + value;
        String more = late.isEmpty() ? state.lack() : late;
        boolean leads = state.standing() == Standing.LEADS;
        if (state.feat() != null) {
            return List.of("decided " + value, value);
        } else if (state.standing() == Standing.HAS) {
            return value.isEmpty()
                    ? List.of(more, state.lack())
                    : List.of(Texts.joined("; ", has, more), has, value);
        } else if (state.lock() && !keyEvents.key().equals(Command.Acquire.ELECTION)) {
            return leads
                    ? List.of("has the lock", "lock")
                    : List.of("believes it has the lock", "lock is over");
        }
        NodeStatus status = leads ? NodeStatus.LEADS : NodeStatus.OUTVOTED;
        return List.of(Texts.joined(", ", status.words(), has), has, value);
    }
}
