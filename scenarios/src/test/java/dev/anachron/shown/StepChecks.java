package dev.anachron.shown;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.page.PageView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Arrow;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.CauseNames;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.scenario.AimedSlide.Name;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Told;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Compares the steps of a reveal with the trace, and with the whole picture. */
final class StepChecks {
    private static final String TITLE = "The answer";
    private static final Pattern VERDICT = Pattern.compile(
            ", (stale|went back|but lost|but undone)|^\\(\\d\\)|Left out|under way|" + TITLE);

    private StepChecks() {}

    /** The report with one slide, which reveals the requests of the main variant's diagram. */
    static Report revealing(Report report) {
        Judged main = report.main();
        List<Name> names = DiagramChoice.of(main, report.summary()).stream()
                .filter(Cause.OfRequest.class::isInstance)
                .map(cause -> CauseNames.of(main, cause))
                .limit(4)
                .toList();
        Told told = report.scenario().told();
        List<AimedSlide> slides = new ArrayList<>();
        if (!names.isEmpty()) {
            slides.add(new AimedSlide(
                    TITLE,
                    names,
                    List.of(),
                    "",
                    List.of(main.variant().name()),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    List.of(),
                    true,
                    false));
        }
        slides.addAll(told.slides().subList(0, Math.min(told.slides().size(), 4)));
        Scenario old = report.scenario();
        return new Report(
                new Scenario(
                        old.name(),
                        old.question(),
                        old.story(),
                        old.tags(),
                        old.seed(),
                        old.variants(),
                        new Told(
                                told.answer(),
                                told.about(),
                                told.questions(),
                                told.changed(),
                                told.unanswered(),
                                slides)),
                report.seed(),
                report.version(),
                report.command(),
                report.commandOfAll(),
                report.variants(),
                report.whole(),
                report.sets(),
                report.jars(),
                report.summary(),
                report.derived());
    }

    static void check(Report report, PageView page, List<String> wrong) {
        for (SlideContent content : SlideContent.of(report)) {
            for (int i = 0; content.drawn() && i < content.steps().size(); i++) {
                String name = SlideContent.step(content.file(), i + 1);
                mistakes(
                                content.diagrams(),
                                content.steps().get(i),
                                slide(page, name),
                                slide(page, content.file()))
                        .forEach(what -> wrong.add(name + ": " + what));
            }
        }
    }

    private static Slide slide(PageView page, String name) {
        return page.slides().all().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .slide();
    }

    private static List<String> mistakes(
            List<MessageDiagram> diagrams, List<Long> moments, Slide slide, Slide last) {
        Drawing step = slide.drawing();
        Drawing whole = last.drawing();
        long arrived = 0;
        long lost = 0;
        long open = 0;
        long begun = 0;
        long states = 0;
        for (int i = 0; i < diagrams.size(); i++) {
            MessageDiagram diagram = diagrams.get(i);
            long now = moments.get(i);
            for (Arrow arrow : diagram.arrows()) {
                boolean sent = arrow.sent().atNanos() < now;
                arrived += arrow.end() instanceof Delivered came
                                && ((sent && came.arrivedNanos() <= now)
                                        || asks(diagram, arrow, now))
                        ? 1
                        : 0;
                lost += sent && arrow.end() instanceof Dropped gone && gone.atNanos() <= now
                        ? 1
                        : 0;
            }
            for (Operation request : diagram.requests()) {
                begun += request.invokedNanos() <= now ? 1 : 0;
                open += request.invokedNanos() <= now && now < request.returnedNanos() ? 1 : 0;
            }
            DiagramPicture picture = new DiagramPicture(diagram);
            for (NodeId node : diagram.nodes()) {
                states += picture.states(node).headMap(now, true).values().stream()
                        .filter(state -> !state.status().isStopped())
                        .mapToInt(state ->
                                state.objects().isEmpty() ? 1 : picture.keys().size())
                        .sum();
            }
        }
        List<String> wrong = new ArrayList<>();
        same("heads of arrows", count(step, mark -> mark instanceof Mark.Polyline), arrived, wrong);
        same("crosses", count(step, mark -> mark instanceof Mark.Dots), lost, wrong);
        same(
                "bars of requests",
                boxes(
                        step,
                        paint -> paint.pen() == Pen.FULL
                                && List.of(Role.MARK, Role.READ, Role.PLAIN)
                                        .contains(paint.role())),
                begun,
                wrong);
        same(
                "bars of states",
                boxes(
                        step,
                        paint -> paint.role() == Role.FAINT
                                || Role.OF_VALUES.contains(paint.role())),
                states,
                wrong);
        same(
                "open requests",
                step.texts().stream()
                        .filter(one -> one.words().matches(".*(→|:) \\?"))
                        .count(),
                open,
                wrong);
        String words = Shown.words(step);
        if (!slide.source().isEmpty()) {
            same("legends", words.contains("Not to scale.") ? 1 : 0, 1, wrong);
            same("keys to ×", words.contains("× lost.") ? 1 : 0, Math.min(1, lost), wrong);
        }
        same("marks of a violation", count(step, mark -> isViolation(mark.style())), 0, wrong);
        for (Text text : step.texts()) {
            if (VERDICT.matcher(text.words()).find()
                    || isViolation(text.lettering().style())) {
                wrong.add("it tells " + text.words());
            }
        }
        step.texts().stream()
                .filter(one -> slide.picture().texts().stream()
                        .anyMatch(own -> own.words().equals(one.words())))
                .filter(one -> whole.texts().stream()
                        .anyMatch(other -> other.words().equals(one.words())
                                && other.lettering().equals(one.lettering())))
                .filter(one -> whole.texts().stream().noneMatch(other -> isAt(one, other)))
                .forEach(one -> wrong.add("it moves " + one.words()));
        if (!step.description().endsWith("up to an open request.")
                || step.title().equals(TITLE)) {
            wrong.add("its description is " + step.description());
        }
        return wrong;
    }

    /**
     * Whether it is a first message of a client or candidate whose request or election has begun.
     */
    private static boolean asks(MessageDiagram diagram, Arrow arrow, long now) {
        return diagram.exchanges().stream()
                .filter(one -> one.arrows().contains(arrow) && one.cause().fromNanos() <= now)
                .anyMatch(one -> one.request()
                                .map(request -> request.client().owner().equals(arrow.from()))
                                .orElse(true)
                        && one.arrows().stream()
                                .filter(other -> one.request().isEmpty()
                                        || other.from().equals(arrow.from()))
                                .noneMatch(other -> other.sentNanos() < arrow.sentNanos()));
    }

    private static boolean isAt(Text one, Text other) {
        return Math.abs(one.at().x() - other.at().x())
                        + Math.abs(one.at().y() - other.at().y())
                < 0.01;
    }

    private static boolean isViolation(Style style) {
        return style instanceof Paint paint && paint.role() == Role.VIOLATION;
    }

    private static void same(String what, long drawn, long expected, List<String> wrong) {
        if (drawn != expected) {
            wrong.add(drawn + " " + what + " for " + expected);
        }
    }

    private static long count(Drawing drawing, Predicate<Mark.Simple> wanted) {
        return Mark.simple(drawing.marks()).stream().filter(wanted).count();
    }

    /** The lower boxes are the flushes of disks. */
    private static long boxes(Drawing drawing, Predicate<Paint> wanted) {
        double lane = Mark.simple(drawing.marks()).stream()
                .filter(Mark.Boxes.class::isInstance)
                .filter(mark -> mark.style() instanceof Paint paint && paint.role() == Role.MARK)
                .mapToDouble(mark -> ((Mark.Boxes) mark).boxes().get(0).height())
                .findFirst()
                .orElse(0);
        return count(
                drawing,
                mark -> mark instanceof Mark.Boxes some
                        && mark.style() instanceof Paint paint
                        && wanted.test(paint)
                        && some.boxes().get(0).height() > lane - 0.01);
    }
}
