package dev.anachron.run.replay;

import dev.anachron.check.Verdict;
import dev.anachron.report.Judged;
import dev.anachron.result.StoredResult;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What became of the failures of a stored run: its violated promises, and its unmet expectations about numbers.
 *
 * @param still the failures of both runs, with the main one first
 * @param gone the failures of the stored run only
 * @param undecided the failures of the stored run that the new run could not judge
 * @param added the failures of the new run that the stored run does not list
 */
public record FailureStatus(
        List<String> still, List<String> gone, List<String> undecided, List<String> added) {
    static FailureStatus of(StoredResult.Variant stored, List<String> unmet, Judged now) {
        Map<String, Verdict.Status> status = new LinkedHashMap<>();
        Stream.concat(
                        now.mostTelling().filter(now.findings()::contains).stream(),
                        now.findings().stream())
                .forEach(finding -> status.put(finding.checker(), finding.status()));
        Set<String> before = new LinkedHashSet<>();
        stored.verdicts().forEach((checker, verdict) -> {
            if (verdict.equals(Verdict.Status.INVALID.text())) {
                before.add(checker);
                status.putIfAbsent(checker, Verdict.Status.UNKNOWN);
            }
        });
        for (Judged.Met outcome : now.expectations()) {
            String measure = outcome.expectation().subject();
            if (!now.verdicts().containsKey(measure)) {
                String name = "the expectation on " + measure;
                status.put(
                        name,
                        outcome.met()
                                ? Verdict.Status.VALID
                                : outcome.refuted()
                                        ? Verdict.Status.INVALID
                                        : Verdict.Status.UNKNOWN);
                if (unmet.contains(measure)) {
                    before.add(name);
                }
            }
        }
        return new FailureStatus(
                names(status, Verdict.Status.INVALID, before::contains),
                names(status, Verdict.Status.VALID, before::contains),
                names(status, Verdict.Status.UNKNOWN, before::contains),
                names(status, Verdict.Status.INVALID, name -> !before.contains(name)));
    }

    private static List<String> names(
            Map<String, Verdict.Status> all, Verdict.Status status, Predicate<String> wanted) {
        return all.keySet().stream()
                .filter(name -> all.get(name) == status)
                .filter(wanted)
                .toList();
    }
}
