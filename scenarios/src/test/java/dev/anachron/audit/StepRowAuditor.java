package dev.anachron.audit;

import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Reason;
import dev.anachron.trace.States;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Reads the table of steps as a reader does, and compares each row with the trace at the time that
 * the row gives.
 */
record StepRowAuditor(Judged judged, Audits audits) {
    private static final Pattern TIME = Pattern.compile("(\\d+)\\.(\\d{3}) s");
    private static final Pattern REASON = Pattern.compile("(\\w+) (refused \\(|waited for )");
    private static final long ROUNDING = SimTime.MILLI / 2;
    private static final String STAR = "★ ";

    private record Row(long atNanos, List<Text> texts) {
        boolean isAt(long nanos) {
            return Math.abs(nanos - atNanos) <= ROUNDING;
        }

        List<String> below(Text heading) {
            return texts.stream()
                    .filter(text -> Math.abs(text.at().x() - heading.at().x()) < 1)
                    .map(Text::words)
                    .toList();
        }
    }

    void audit(Drawing table) {
        List<Text> headings = new ArrayList<>();
        List<Row> rows = new ArrayList<>();
        for (Text text : table.texts()) {
            Matcher time = TIME.matcher(text.words());
            if (text.at().x() == 0 && time.matches()) {
                rows.add(new Row(
                        SimTime.millis(Long.parseLong(time.group(1) + time.group(2))),
                        new ArrayList<>()));
            } else {
                (rows.isEmpty() ? headings : rows.get(rows.size() - 1).texts()).add(text);
            }
        }
        rows.stream()
                .filter(row -> !row.below(headings.get(0)).isEmpty())
                .forEach(row -> audit(row, headings));
    }

    private void audit(Row row, List<Text> headings) {
        String caption = String.join(" ", row.below(row.texts().get(0)));
        String told = SimTime.moment(row.atNanos()) + " " + caption;
        if (caption.contains("In the end")) {
            return;
        }
        List<Operation> steps = judged.run().history().operations().stream()
                .filter(one ->
                        caption.contains(one.client() + ": " + CommandWords.of(one.command()) + " ")
                                && isTimeOf(one, row, caption))
                .toList();
        audits.expect(
                caption.endsWith(" waits.") ? "row, waits" : "row, time", told, !steps.isEmpty());
        if (steps.size() != 1) {
            return;
        }
        Operation step = steps.get(0);
        reason(step, caption);
        repetition(step, caption);
        for (Text heading : headings) {
            NodeId node = judged.variant().setup().cluster().nodes().stream()
                    .filter(one -> one.name().equals(heading.words()))
                    .findFirst()
                    .orElseThrow();
            cell(node, step, row, row.below(heading), told + " " + node + row.below(heading));
        }
    }

    private boolean isTimeOf(Operation step, Row row, String caption) {
        if (caption.endsWith(" waits.")) {
            return row.isAt(step.invokedNanos());
        }
        return step.invokedNanos() <= row.atNanos() + ROUNDING
                && step.returnedNanos() >= row.atNanos() - ROUNDING
                && (!step.ok()
                        || row.isAt(step.returnedNanos())
                        || trace().of(Sent.class)
                                .anyMatch(sent -> row.isAt(sent.atNanos())
                                        && sent.from().equals(step.servedBy())));
    }

    private void cell(NodeId node, Operation step, Row row, List<String> cell, String told) {
        List<Ledger.Book> books = instants(row)
                .mapToObj(nanos -> Ledger.after(trace(), nanos).of(node))
                .toList();
        String text = cell.get(0);
        if (text.equals("down")) {
            audits.expect("cell, down", told, books.stream().anyMatch(book -> !book.up));
            return;
        } else if (text.startsWith(STAR)) {
            audits.expect(
                    "cell, leader",
                    told,
                    books.stream().anyMatch(book -> book.role != null && book.role.leads()));
        }
        if (leadsButKnowsNoLeader(node, step, row)) {
            audits.expect("cell, fenced leader", told, !text.startsWith(STAR));
        }
        String value = text.replace(STAR, "").replaceFirst(".* → ", "");
        if (cell.size() > 1 && cell.get(1).matches("(paused, )?in( log.*|( l?o?)?…)")) {
            audits.expect(
                    "cell, in log",
                    told,
                    books.stream()
                            .flatMap(book -> book.log.values().stream())
                            .anyMatch(entry -> value.contains("…")
                                    || entry.content().text().contains(value)));
        } else if (!value.contains("…")) {
            audits.expect(
                    "cell, value",
                    told,
                    books.stream().anyMatch(book -> book.up)
                            && instants(row)
                                    .mapToObj(nanos -> held(node, step.command().key(), nanos))
                                    .anyMatch(value::equals));
        }
    }

    /**
     * Whether the node led at the row's time and when it next replied to the step, but named no
     * leader.
     */
    private boolean leadsButKnowsNoLeader(NodeId node, Operation step, Row row) {
        return trace().of(Sent.class)
                .filter(sent -> sent.from().equals(node)
                        && sent.to().equals(step.client())
                        && sent.atNanos() >= row.atNanos() - ROUNDING
                        && isDuring(step, sent.atNanos()))
                .limit(1)
                .filter(sent -> sent.message() instanceof Response.Redirect redirect
                        && redirect.leader() == null)
                .anyMatch(sent -> {
                    Fact.Role role = Ledger.after(trace(), sent.atNanos()).of(node).role;
                    return role != null
                            && role.leads()
                            && role.equals(Ledger.after(trace(), row.atNanos()).of(node).role);
                });
    }

    /** The instants that a time in milliseconds may stand for, as far as they differ. */
    private LongStream instants(Row row) {
        return LongStream.concat(
                        LongStream.of(row.atNanos() - ROUNDING),
                        trace().events().stream()
                                .mapToLong(one -> one.atNanos())
                                .filter(row::isAt))
                .distinct();
    }

    private String held(NodeId node, String key, long atNanos) {
        return judged.run().states().values().stream()
                .filter(one -> one.atNanos() <= atNanos
                        && one.node().equals(node)
                        && one.key().equals(key))
                .reduce((one, later) -> later)
                .map(States.LocalValue::value)
                .filter(value -> !Value.isEmpty(value))
                .map(Value::brief)
                .orElse("–");
    }

    private void reason(Operation step, String caption) {
        Matcher told = REASON.matcher(caption);
        if (told.find() && !step.ok()) {
            boolean waits = told.group(2).startsWith("waited");
            audits.expect(
                    waits ? "row, waited for" : "row, refused",
                    caption,
                    trace().reasons().stream()
                            .anyMatch(one -> one.node().name().equals(told.group(1))
                                    && one.party().equals(step.client())
                                    && one.kind()
                                            == (waits ? Reason.Kind.WAITS : Reason.Kind.REFUSES)
                                    && isDuring(step, one.atNanos())));
        }
    }

    private void repetition(Operation step, String caption) {
        if (!caption.contains(" got it ")) {
            return;
        }
        long got = trace().of(Delivered.class)
                .filter(one -> isDuring(step, one.atNanos())
                        && one.to().equals(step.servedBy())
                        && one.message() instanceof Request request
                        && request.client().equals(step.client())
                        && request.command().equals(step.command()))
                .count();
        audits.expect("row, got it again", caption, got >= 2);
        if (caption.contains("repeated its answer")) {
            long answers = trace().of(Sent.class)
                    .filter(one -> isDuring(step, one.atNanos())
                            && one.from().equals(step.servedBy())
                            && one.to().equals(step.client())
                            && one.message() instanceof Response.Done)
                    .count();
            long executions = trace().of(Noted.class)
                    .filter(one -> isDuring(step, one.atNanos())
                            && one.node().equals(step.servedBy())
                            && one.fact() instanceof Fact.Apply apply
                            && apply.effective()
                            && step.command().equals(apply.command()))
                    .count();
            audits.expect("row, repeated answer", caption, answers >= 2 && executions == 1);
        }
    }

    private static boolean isDuring(Operation step, long nanos) {
        return step.invokedNanos() <= nanos && nanos <= step.returnedNanos();
    }

    private Trace trace() {
        return judged.run().trace();
    }
}
