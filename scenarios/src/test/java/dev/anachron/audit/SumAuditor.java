package dev.anachron.audit;

import dev.anachron.answer.ResultSentences;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recounts "too high by 2" and "too low by at least 2" for counters that only get additions. */
record SumAuditor(Judged judged, Audits audits) {
    private static final Pattern DISTANCE =
            Pattern.compile("too (high|low) by (at least )?([\\d,]+)");

    void audit() {
        List<History> counters = judged.run().history().byKey().values().stream()
                .filter(key -> key.operations().stream().anyMatch(one -> delta(one) != 0))
                .toList();
        if (counters.stream()
                .flatMap(key -> key.operations().stream())
                .anyMatch(one -> !one.isRead() && !(one.command() instanceof Command.Add))) {
            return;
        }
        for (Measure measure : List.of(Measures.SURPLUS_ADDITIONS, Measures.LOST_ADDITIONS)) {
            if (Findings.number(judged, measure) > 0) {
                audit(ResultSentences.clause(judged, measure), counters);
            }
        }
    }

    private void audit(String clause, List<History> counters) {
        Matcher told = DISTANCE.matcher(clause);
        if (!told.find()) {
            return;
        }
        int sign = told.group(1).equals("high") ? 1 : -1;
        long distance = 0;
        boolean open = false;
        for (History counter : counters) {
            long worst = 0;
            for (Operation read : lastReads(counter)) {
                long beyond = sign * sum(read);
                for (Operation one : counter.operations()) {
                    if (one.ok() && one.precedes(read)) {
                        beyond -= sign * delta(one);
                    } else if (one.outcome() != Outcome.FAIL && !read.precedes(one)) {
                        beyond -= Math.max(0, sign * delta(one));
                        open |= delta(one) != 0;
                    }
                }
                worst = Math.max(worst, beyond);
            }
            distance += worst;
        }
        audits.expect(
                open ? "sum, at least" : "sum, exactly",
                clause,
                open == (told.group(2) != null)
                        && distance == Long.parseLong(told.group(3).replace(",", "")));
    }

    private List<Operation> lastReads(History counter) {
        List<Operation> reads = counter.operations().stream()
                .filter(one -> one.ok() && one.isRead())
                .toList();
        List<Operation> finals =
                reads.stream().filter(judged.run().history()::isFinal).toList();
        return finals.isEmpty()
                ? reads.subList(Math.max(0, reads.size() - 1), reads.size())
                : finals;
    }

    private static long delta(Operation one) {
        return one.command() instanceof Command.Add add ? add.delta() : 0;
    }

    private static long sum(Operation read) {
        return Value.siblings(read.value()).stream()
                .map(Value::text)
                .filter(text -> text.matches("-?\\d+"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }
}
