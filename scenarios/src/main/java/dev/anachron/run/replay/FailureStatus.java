package dev.anachron.run.replay;

import dev.anachron.check.Measure;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.result.StoredResult;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What became of the failures of a stored run: its violated promises, and its unmet expectations
 * about numbers.
 *
 * @param still the failures of both runs, with the main one first
 * @param gone the failures of the stored run only
 * @param undecided the failures of the stored run that the new run could not judge
 * @param added the failures of the new run that the stored run does not list
 */
public record FailureStatus(
        List<String> still, List<String> gone, List<String> undecided, List<String> added) {
    static FailureStatus of(StoredResult.Variant stored, List<String> unmet, Judged now) {
        Map<String, Status> status = new LinkedHashMap<>();
        Stream.concat(
                        ViolationRanking.mostTelling(now).filter(now.findings()::contains).stream(),
                        now.findings().stream())
                .forEach(finding -> status.put(finding.subject().key(), finding.status()));
        Set<String> before = new LinkedHashSet<>();
        stored.verdicts().forEach((checker, verdict) -> {
            if (verdict.equals(Status.INVALID.text())) {
                before.add(checker);
                status.putIfAbsent(checker, Status.UNKNOWN);
            }
        });
        for (Judged.Met outcome : now.expectations()) {
            if (outcome.expectation().subject() instanceof Measure measure) {
                String name = "the expectation on " + measure.key();
                Status missed = outcome.refuted() ? Status.INVALID : Status.UNKNOWN;
                status.put(name, outcome.met() ? Status.VALID : missed);
                if (unmet.contains(measure.key())) {
                    before.add(name);
                }
            }
        }
        return new FailureStatus(
                names(status, Status.INVALID, before::contains),
                names(status, Status.VALID, before::contains),
                names(status, Status.UNKNOWN, before::contains),
                names(status, Status.INVALID, name -> !before.contains(name)));
    }

    private static List<String> names(
            Map<String, Status> all, Status status, Predicate<String> wanted) {
        return all.keySet().stream()
                .filter(name -> all.get(name) == status)
                .filter(wanted)
                .toList();
    }
}
