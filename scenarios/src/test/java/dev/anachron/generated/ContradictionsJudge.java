package dev.anachron.generated;

import dev.anachron.check.Verdict.Status;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.picture.view.chart.availability.AvailabilityChart;
import dev.anachron.picture.view.chart.staleness.StalenessChart;
import dev.anachron.report.Judged;
import dev.anachron.report.story.Stories;
import dev.anachron.subject.Promise;

/** Verdicts, numbers, stories and the titles of charts agree with each other. */
final class ContradictionsJudge implements Judge {
    /** Stories and charts are costly, so they are compared for one in this many scenarios. */
    private static final int EVERY = 3;

    @Override
    public void judge(Result result, Findings findings) {
        Judged judged = result.judged();
        if (result.verdict("durability") != null
                && result.is("durability", Status.INVALID) != (judged.measure("lost-writes") > 0)) {
            findings.defect("durability contradicts lost-writes", result.reason("durability"));
        }
        if (result.run().seed() % EVERY == 2) {
            new Stories(judged)
                    .explained().stream()
                            .filter(finding -> !result.transactions()
                                    || finding.subject() == Promise.DURABILITY)
                            .flatMap(finding -> new Stories(judged).claims(finding).stream())
                            .forEach(claim -> compare(claim, judged, findings));
            charts(judged, findings);
        }
    }

    private static void compare(Claim claim, Judged judged, Findings findings) {
        if (claim instanceof Conclusion.Stale stale
                && stale.operation().isRead()
                && Staleness.of(judged.dossier()).stream()
                        .noneMatch(one -> one.stale()
                                && one.read().equals(stale.operation())
                                && one.staleNanos()
                                        >= one.read().invokedNanos() - stale.sinceNanos())) {
            findings.defect(
                    "a story has more staleness than the numbers",
                    stale.operation().text());
        }
        if (claim instanceof Conclusion.Lost lost
                && lost.change().operation() != null
                && !(judged.measure("lost-writes") > 0)) {
            findings.defect("a story has a loss that the numbers lack", lost.toString());
        }
    }

    private static void charts(Judged judged, Findings findings) {
        String staleness = new StalenessChart().draw(judged).heading().title();
        if (staleness.contains("stale, by up to") != (judged.measure("stale-reads") > 0)) {
            findings.defect("the chart contradicts stale-reads", staleness);
        }
        String availability = new AvailabilityChart().draw(judged).heading().subtitle();
        boolean missed = availability.contains("at worst")
                || availability.matches("(.*: )?[1-9]\\d* of \\d+ steps? failed.*");
        if (missed != (judged.measure("availability") < 1)) {
            findings.defect("the chart contradicts availability", availability);
        }
    }
}
