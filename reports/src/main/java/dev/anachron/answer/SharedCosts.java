package dev.anachron.answer;

import dev.anachron.report.Failure;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.Subject;

import java.util.function.Predicate;

/** An answer about a cure hides none of its costs, but says which of them the failure had, too. Each remark is mostly empty. */
final class SharedCosts {
    private SharedCosts() {}

    static String ofHarm(Report report, Subject subject) {
        return remark(
                report, failure -> !CardHarms.isWorse(new Harm(subject), report.main(), failure));
    }

    static String ofOutage(Report report) {
        Judged main = report.main();
        return ResultSentences.reservedOutage(main, report.summary().variant(main))
                .map(cost -> remark(report, failure -> !cost.isWorse(main, failure)))
                .orElse("");
    }

    private static String remark(Report report, Predicate<Judged> shares) {
        return Failure.of(report)
                .filter(failure -> failure.isCuredBy(report.main()))
                .map(Failure::judged)
                .filter(shares)
                .map(failure -> " (‘" + failure.variant().name() + "’ had this problem, too)")
                .orElse("");
    }
}
