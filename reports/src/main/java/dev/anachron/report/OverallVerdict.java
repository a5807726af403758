package dev.anachron.report;

import dev.anachron.check.Verdict.Status;
import dev.anachron.subject.Subject;

import java.util.List;

/**
 * The answer of several promises together.
 *
 * @param status the worst of their verdicts; unknown if there are none
 * @param findings the findings with that status
 */
public record OverallVerdict(Status status, List<Judged.Finding> findings) {

    public static OverallVerdict of(List<Judged.Finding> all) {
        Status worst = all.stream()
                .map(Judged.Finding::status)
                .max(Status::compareTo)
                .orElse(Status.UNKNOWN);
        return new OverallVerdict(
                worst, all.stream().filter(finding -> finding.status() == worst).toList());
    }

    public List<Subject> subjects() {
        return findings.stream().map(Judged.Finding::subject).toList();
    }

    public boolean tested() {
        return findings.stream().anyMatch(finding -> finding.verdict().tested());
    }
}
