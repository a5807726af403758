package dev.anachron.audit;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.words.MeasureSentences;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.contrast.ComparedSubject;
import dev.anachron.report.contrast.Failure;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cure's card has the numbers of its own run, and does not look free after a long outage. */
public record CureAuditor(Report report, Audits audits) {
    private static final Pattern STALE = Pattern.compile("([1-9][\\d,]*) stale read");

    public void audit() {
        Failure.of(report)
                .ifPresent(failure ->
                        report.variants().stream().filter(failure::isCuredBy).forEach(this::audit));
    }

    private void audit(Judged cure) {
        VariantHeadline card = VariantHeadline.ofCard(cure, report);
        String told = cure.variant().name() + ": " + card.text();
        if (card.but().contains("an outage of")) {
            audits.expect(
                    "cure, outage",
                    told,
                    LongestOutage.isLong(cure)
                            && card.but()
                                    .contains(MeasureSentences.number(
                                            Findings.number(cure, Measures.OUTAGE), "ms")));
        }
        if (card.good() && card.but().isEmpty()) {
            audits.expect(
                    "cure, free",
                    told,
                    !(Findings.number(cure, Measures.LOST_WRITES) > 0
                                    && Findings.is(cure, Promise.DURABILITY, Status.INVALID))
                            && (!LongestOutage.isLong(cure)
                                    || ComparedSubject.shown(report, cure)
                                            .subject()
                                            .whole()
                                            .isIn(Family.AVAILABILITY)));
        }
        Matcher stale = STALE.matcher(card.but());
        if (stale.find()) {
            audits.expect(
                    "cure, stale reads",
                    told,
                    Findings.number(cure, Measures.STALE_READS)
                            == Long.parseLong(stale.group(1).replace(",", "")));
        }
    }
}
