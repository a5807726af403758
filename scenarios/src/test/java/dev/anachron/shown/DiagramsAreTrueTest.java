package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Violation;
import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.page.AnySlide;
import dev.anachron.page.PageView;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.picture.view.messages.DiagramRow;
import dev.anachron.picture.view.messages.DiagramWords;
import dev.anachron.picture.view.messages.LaneState;
import dev.anachron.player.StatesAtMoment;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.Exchange;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.NodeStatus;
import dev.anachron.report.summary.Pictured;
import dev.anachron.report.violation.Proof;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares space-time diagrams with their traces; {@code AllPicturesTest} hands it those of the
 * catalogue. {@code -Danachron.diagrams=300} tries more generated scenarios.
 */
@Tag("long")
public class DiagramsAreTrueTest {
    private static final double HALF = 552;

    static LongStream numbers() {
        return LongStream.rangeClosed(1, Long.getLong("anachron.diagrams", 30));
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void inAGeneratedScenario(long number) {
        try {
            check("number " + number, ScenarioGenerator.numbered(number).load().scenario());
        } catch (InvalidScenarioException refused) {
            Assumptions.abort("the generator also writes invalid scenarios");
        }
    }

    private static void check(String name, Scenario scenario) {
        check(
                name,
                Runs.shown(Runs.report(
                        scenario,
                        Simulation::run,
                        Progress.NONE,
                        judged -> judged,
                        new Runs.Maker("", ""))));
    }

    public static void check(String name, Report report) {
        List<String> wrong = new ArrayList<>();
        for (Judged judged : report.variants()) {
            if (judged.run().messages().sent() > 0) {
                List<Cause> causes = DiagramChoice.of(judged, report.summary());
                MessageDiagram diagram = MessageDiagram.within(
                        MessageDiagram.ARROWS,
                        judged,
                        causes,
                        DiagramChoice.essential(judged, report.summary()));
                Drawing drawing = AnySlide.of(report, "", List.of(diagram)).picture();
                Check check = new Check(judged.variant().name(), diagram, drawing, wrong);
                check.all();
                check.omissions(causes);
                if (report.summary().variant(judged).picture() instanceof Pictured.OfFinding one) {
                    check.proof(one.finding());
                }
            }
        }
        Cure.of(report).ifPresent(pair -> {
            List<MessageDiagram> halves = List.of(pair.failure(), pair.cure());
            new Check("failure", pair.failure(), AnySlide.of(report, "", halves).picture(), wrong)
                    .proof(report.summary()
                            .focus(pair.failure().judged())
                            .orElseThrow()
                            .finding());
            for (MessageDiagram half : halves) {
                Drawing drawing = DiagramRow.alone(
                                new DiagramPicture(half), ValueColours.NONE, "", HALF, 420)
                        .drawing();
                new Check("half " + half.judged().variant().name(), half, drawing, wrong).all();
            }
            new Check(
                            "side by side",
                            pair.failure(),
                            AnySlide.of(report, "", halves).picture(),
                            wrong)
                    .texts();
        });
        Report revealing = StepChecks.revealing(report);
        PageView page = PageView.of(revealing);
        StepChecks.check(revealing, page, wrong);
        ColourChecks.check(page, wrong);
        assertThat(wrong.stream().distinct().limit(8).collect(Collectors.joining(" | ")))
                .as(name)
                .isEmpty();
    }

    /** Collects all that is wrong with one diagram, so that one mistake does not hide another. */
    private record Check(String name, MessageDiagram diagram, Drawing drawing, List<String> wrong) {
        /** An arrow ends at the edge of a lane's bar. */
        private static final double HALF_BAR = 10.5;

        void all() {
            messages();
            lines();
            bars();
            changes();
            texts();
            requests();
        }

        void expect(boolean holds, String kind, Object what) {
            if (!holds) {
                wrong.add(kind + " in " + name + ": " + what);
            }
        }

        /**
         * The proof is whole: each request of the evidence is drawn, and so is the rival of a write
         * under a lock.
         */
        void proof(Judged.Finding finding) {
            Judged judged = diagram.judged();
            Violation violation = new Proof(judged, finding).violation();
            Operation last = new Proof(judged, finding).wrong().orElse(null);
            if (last == null || violation instanceof Violation.Outage) {
                return; // a wait has no proof
            }
            List<Operation> needed = violation instanceof Violation.LostWrite
                    ? List.of(last)
                    : new Proof(judged, finding).operations();
            for (Operation one : needed) {
                boolean inLanes = !one.isRead()
                        && last.isRead()
                        && one.version().equals(last.version())
                        && one.returnedNanos() <= diagram.time().toNanos()
                        && needed.stream()
                                .allMatch(other -> other.equals(one) || one.precedes(other));
                expect(inLanes || diagram.requests().contains(one), "proof lacks", one.text());
            }
            if (violation instanceof Violation.Conflict conflict
                    && conflict.kind() == Violation.Conflict.Kind.UNLOCKED_WRITE) {
                expect(
                        diagram.requests().stream()
                                .anyMatch(one -> !one.client().equals(last.client())),
                        "no rival",
                        last.text());
            }
        }

        /** Each arrow is a message of the trace, once, with its fate. */
        void messages() {
            Map<Long, List<TraceEvent>> events = new TreeMap<>();
            diagram.arrows().forEach(arrow -> events.put(arrow.sent().id(), new ArrayList<>()));
            List<TraceEvent> others = new ArrayList<>();
            for (TraceEvent event : diagram.judged().run().trace().events()) {
                events.getOrDefault(id(event), others).add(event);
                others.clear();
            }
            long lastNanos = 0;
            for (Arrow arrow : diagram.arrows()) {
                List<TraceEvent> own =
                        Objects.requireNonNull(events.get(arrow.sent().id()));
                String line = arrow.sent().line();
                expect(own.indexOf(arrow.sent()) == 0, "not sent", line);
                expect(arrow.sentNanos() >= lastNanos, "out of order", line);
                lastNanos = arrow.sentNanos();
                Arrow.Fate fate = own.stream().anyMatch(Delivered.class::isInstance)
                        ? Arrow.Fate.DELIVERED
                        : own.size() > 1 ? Arrow.Fate.LOST : Arrow.Fate.UNDER_WAY;
                // Of a duplicated message, one copy may be lost.
                expect(
                        arrow.fate() == fate || (own.size() > 2 && arrow.end() instanceof Dropped),
                        "wrong fate",
                        line);
                expect(arrow.end() == null || own.contains(arrow.end()), "wrong end", line);
                expect(Collections.frequency(diagram.arrows(), arrow) == 1, "drawn twice", line);
            }
        }

        private static long id(TraceEvent event) {
            if (event instanceof Sent sent) {
                return sent.id();
            } else if (event instanceof Delivered came) {
                return came.id();
            }
            return event instanceof Dropped lost ? lost.id() : -1;
        }

        /**
         * The lines lead from the sender's lane to the receiver's, and their ends are in the order
         * of time.
         */
        void lines() {
            List<Arrow> arrows = diagram.exchanges().stream()
                    .flatMap(one -> one.arrows().stream())
                    .toList();
            List<Segment> lines = new ArrayList<>();
            List<Segment> solid = new ArrayList<>();
            List<Position> crosses = new ArrayList<>();
            for (Mark mark : drawing.marks()) {
                // Faint lines are lanes, or tie a label to its arrow.
                if (mark instanceof Mark.Lines some
                        && some.style() instanceof Style.Paint paint
                        && paint.role() != Role.FAINT
                        && !some.lines().isEmpty()) {
                    // An arrow is interrupted behind texts.
                    Segment line = Segment.between(
                            some.lines().getFirst().at(0),
                            some.lines().getLast().at(1));
                    lines.addAll(line.y() == line.endY() ? List.of() : List.of(line));
                    solid.addAll(paint.pen() == Pen.DOTTED ? List.of() : List.of(line));
                } else if (mark instanceof Mark.Dots dots) {
                    crosses.addAll(dots.places());
                }
            }
            expect(
                    lines.size() == arrows.size(),
                    "lines",
                    lines.size() + " for " + arrows.size() + " arrows");
            NavigableMap<Long, Double> places = new TreeMap<>();
            for (int i = 0; i < Math.min(lines.size(), arrows.size()); i++) {
                Arrow arrow = arrows.get(i);
                Segment line = lines.get(i);
                String text = arrow.sent().line();
                double fromY = y(arrow.sent().from().owner());
                double toY = y(arrow.sent().to().owner());
                expect(Math.abs(line.y() - fromY) <= HALF_BAR * scale(), "wrong sender", text);
                expect(line.x() <= line.endX(), "backwards", text);
                expect(
                        solid.contains(line) == (arrow.end() instanceof Delivered),
                        "wrong pen",
                        text);
                expect(
                        crosses.contains(new Position(line.endX(), line.endY()))
                                == (arrow.end() instanceof Dropped),
                        "wrong cross",
                        text);
                place(places, arrow.sent().atNanos(), line.x());
                if (arrow.end() instanceof Delivered came) {
                    expect(
                            Math.abs(line.endY() - y(came.to().owner())) <= HALF_BAR * scale(),
                            "wrong receiver",
                            text);
                    place(places, came.arrivedNanos(), line.endX());
                } else {
                    expect(
                            (line.endY() - fromY) * (toY - line.endY()) > 0,
                            "wrong direction",
                            text);
                }
            }
            expect(
                    List.copyOf(places.values())
                            .equals(List.copyOf(new TreeSet<>(places.values()))),
                    "not left to right",
                    places);
        }

        private void place(Map<Long, Double> places, long nanos, double x) {
            expect(places.computeIfAbsent(nanos, first -> x) == x, "two places", nanos);
        }

        /** The factor by which the type has grown, from the name of a lane. */
        private double scale() {
            return drawing.texts().stream()
                            .filter(text ->
                                    text.at().x() == 0 && text.lettering().bold())
                            .mapToDouble(text -> text.lettering().size())
                            .findFirst()
                            .orElseThrow()
                    / 15;
        }

        /** The height of a lane, from its name at the left edge. */
        private double y(NodeId lane) {
            return drawing.texts().stream()
                    .filter(text -> text.at().x() == 0 && shortens(text.words(), lane.name()))
                    .mapToDouble(text -> text.at().y() - 5 * scale())
                    .findFirst()
                    .orElse(Double.NaN);
        }

        private static boolean shortens(String shown, String whole) {
            int cut = shown.indexOf('…');
            return cut < 0
                    ? shown.equals(whole)
                    : whole.startsWith(shown.substring(0, cut).strip());
        }

        /**
         * A bar is true when it begins, in its middle, at its end, and whenever an arrow begins or
         * ends.
         */
        void bars() {
            DiagramPicture picture = new DiagramPicture(diagram);
            TreeSet<Long> moments = new TreeSet<>(List.of(diagram.time().toNanos()));
            diagram.arrows()
                    .forEach(one -> moments.addAll(List.of(one.sentNanos(), one.endNanos())));
            for (NodeId lane : diagram.lanes()) {
                picture.states(lane).keySet().forEach(nanos -> {
                    long next = Objects.requireNonNullElse(
                            picture.states(lane).higherKey(nanos), nanos + 1);
                    moments.addAll(List.of(nanos, (nanos + next) / 2, next - 1));
                });
            }
            List<TraceEvent> changes = diagram.judged().run().trace().events().stream()
                    .filter(event -> event instanceof ProcessChanged
                            || (event instanceof Noted noted && noted.fact() instanceof Fact.Role))
                    .toList();
            for (StatesAtMoment truth : StatesAtMoment.of(
                    watched(diagram.judged(), moments.last()),
                    moments.stream()
                            .filter(nanos ->
                                    0 <= nanos && nanos < diagram.judged().run().simulatedNanos())
                            .toList())) {
                for (NodeId lane : diagram.lanes()) {
                    LaneState state = Objects.requireNonNull(
                                    picture.states(lane).floorEntry(truth.atNanos()))
                            .getValue();
                    String where = lane + " at " + truth.atNanos() + " shows " + state;
                    process(lane, truth.atNanos(), changes, state, where);
                    if (diagram.isNode(lane) && !state.status().isStopped()) {
                        values(lane, truth, state, where);
                    }
                }
            }
        }

        /**
         * The page of a long run has the states of only some stretches, so the truth needs another
         * look.
         */
        private static Run watched(Judged judged, long untilNanos) {
            return judged.run().states().covers(new Interval(0, untilNanos))
                    ? judged.run()
                    : SecondLook.watched(
                            judged.run(), judged.variant().setup(), any -> true, untilNanos);
        }

        /**
         * Different values have different labels, a bar that loses one has words, and a new one has
         * an arrow or a note.
         */
        void changes() {
            DiagramPicture picture = new DiagramPicture(diagram);
            Map<String, List<String>> meanings = new TreeMap<>();
            for (NodeId lane : diagram.nodes()) {
                LaneState before = null;
                for (Map.Entry<Long, LaneState> step : picture.states(lane).entrySet()) {
                    LaneState state = step.getValue();
                    List<String> meant =
                            meanings.computeIfAbsent(state.value(), first -> state.objects());
                    expect(meant.equals(state.objects()), "values look equal", state);
                    if (before != null && !before.status().isStopped()) {
                        expect(
                                !state.wordings(before).isEmpty()
                                        || (before.value().isEmpty()
                                                && before.detail().isEmpty()),
                                "no words",
                                lane + " after " + before);
                        expect(
                                before.objects().containsAll(state.objects())
                                        || state.source() != LaneState.Source.DRAWN
                                        || diagram.arrows().stream()
                                                .anyMatch(one -> (one.to().equals(lane)
                                                                && one.endNanos() <= step.getKey())
                                                        || (one.from().equals(lane)
                                                                && one.sentNanos()
                                                                        == step.getKey())),
                                "no arrow or note",
                                lane + " shows " + state);
                    }
                    before = state;
                }
            }
        }

        private void process(
                NodeId lane, long nanos, List<TraceEvent> changes, LaneState state, String where) {
            String stop = "";
            Fact.Role role = null;
            for (TraceEvent event : changes) {
                if (event.atNanos() > nanos) {
                    break;
                } else if (event instanceof ProcessChanged changed
                        && changed.node().equals(lane)) {
                    stop = switch (changed.change()) {
                        case CRASHED, REFUSED -> "down";
                        case PAUSED -> "paused";
                        case RESTARTED, RESUMED -> "";
                    };
                    role = stop.equals("down") ? null : role;
                } else if (event instanceof Noted noted
                        && noted.node().equals(lane)
                        && noted.fact() instanceof Fact.Role taken) {
                    role = taken;
                }
            }
            expect(
                    (state.status().isStopped() ? state.status().words() : "").equals(stop),
                    "wrong process",
                    where);
            expect(
                    state.leads() == (stop.isEmpty() && role != null && role.leads()),
                    "wrong leader",
                    where);
            expect(
                    state.role().isEmpty()
                            || state.status() == NodeStatus.OUTVOTED
                            || (role != null && state.role().equals(role.role())),
                    "wrong role",
                    where);
        }

        private void values(NodeId lane, StatesAtMoment truth, LaneState state, String where) {
            List<String> keys = diagram.requests().stream()
                    .map(Operation::command)
                    .filter(one -> !one.locks() && !(one instanceof Command.Transaction))
                    .map(Command::key)
                    .distinct()
                    .limit(2)
                    .toList();
            for (String key : keys) {
                StatesAtMoment.Held held =
                        truth.objects().getOrDefault(key, new TreeMap<>()).get(lane);
                if (held != null) {
                    String whole = key + "=" + held.value();
                    List<String> shown = state.objects().stream()
                            .filter(one -> one.startsWith(key + "="))
                            .toList();
                    boolean mayHide = state.hasOthers()
                            && diagram.requests().stream()
                                    .noneMatch(one -> whole.equals(
                                            ValueColours.text(one.command().key(), one.value())));
                    expect(
                            shown.isEmpty()
                                    ? held.value().isEmpty() || mayHide
                                    : shown.equals(List.of(whole)),
                            "wrong value",
                            where + " for " + held.value());
                }
            }
        }

        void texts() {
            List<Text> texts = drawing.texts().stream()
                    .filter(text -> !text.words().isEmpty())
                    .toList();
            for (int i = 0; i < texts.size(); i++) {
                Text text = texts.get(i);
                Box box = text.box().grown(-0.5, -0.5);
                expect(
                        box.x() >= 0
                                && box.y() >= 0
                                && box.right() <= drawing.width()
                                && box.bottom() <= drawing.height(),
                        "off the sheet",
                        text.words());
                for (Text other : texts.subList(0, i)) {
                    expect(
                            !box.overlaps(other.box()),
                            "overlap",
                            text.words() + " / " + other.words());
                }
            }
        }

        /** Each request has a text of its own, in one of the two rows beside its client's lane. */
        void requests() {
            DiagramWords words = new DiagramWords(diagram, List.of(diagram));
            List<Text> free = new ArrayList<>(drawing.texts());
            for (Operation request : diagram.requests()) {
                boolean found = free.stream()
                        .filter(text -> words.of(request).contains(text.words())
                                && Math.abs(text.at().y() - y(request.client().owner()))
                                        < 39 * scale())
                        .min(Comparator.comparingDouble(text -> text.at().x()))
                        .map(free::remove)
                        .orElse(false);
                expect(found, "no label", request.text());
            }
        }

        /**
         * What is missing is said, and a diagram stays too large only if all its nodes took part in
         * the decision.
         */
        void omissions(List<Cause> causes) {
            MessageDiagram whole =
                    MessageDiagram.within(Integer.MAX_VALUE, diagram.judged(), causes, causes);
            String said = diagram.leftOut().text();
            boolean less = diagram.arrows().size() < whole.arrows().size()
                    || diagram.exchanges().size() < whole.exchanges().size()
                    || diagram.nodes().size()
                            < diagram.judged()
                                    .variant()
                                    .setup()
                                    .cluster()
                                    .nodes()
                                    .size();
            String words =
                    drawing.texts().stream().map(Text::words).collect(Collectors.joining(" "));
            expect(
                    !less || (!said.isEmpty() && words.contains("Left out: " + said)),
                    "silent omission",
                    said);
            if (diagram.arrows().size() > MessageDiagram.ARROWS
                    || diagram.lanes().size() > 8) {
                for (NodeId node : diagram.nodes()) {
                    expect(
                            diagram.nodes().size() <= 2 || matters(node),
                            "too large",
                            diagram.arrows().size() + " arrows, "
                                    + diagram.lanes().size() + " lanes, with " + node);
                }
            }
        }

        /** A node without messages costs no arrow, so it may stay while there are lanes for it. */
        private boolean matters(NodeId node) {
            boolean used = false;
            for (Exchange exchange : diagram.exchanges()) {
                for (Arrow arrow : exchange.arrows()) {
                    if (arrow.from().equals(node) || arrow.to().equals(node)) {
                        used = true;
                        if (exchange.decisive().contains(arrow.sent().id())
                                || arrow.fate() != Arrow.Fate.DELIVERED
                                || arrow.effect() != null
                                || (arrow.from().equals(node)
                                        && arrow.handledNanos() <= exchange.decidedNanos())) {
                            return true;
                        }
                    }
                }
            }
            return !used && diagram.lanes().size() <= 8;
        }
    }
}
