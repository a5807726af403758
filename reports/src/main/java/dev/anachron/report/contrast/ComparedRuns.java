package dev.anachron.report.contrast;

import dev.anachron.check.requests.RequestAccount;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.OfferedLoad;

import java.util.List;
import java.util.stream.Stream;

/** Decides whether a run has the table and the chart {@code comparison}. */
public final class ComparedRuns {
    public static final String NEEDS = "two variants, a fault, and reads or writes from a workload";

    private ComparedRuns() {}

    public static boolean areComparable(List<Judged> variants) {
        return variants.size() > 1
                && variants.stream().anyMatch(variant -> !variant.faults().isEmpty())
                && haveLoad(variants);
    }

    public static boolean haveLoad(List<Judged> variants) {
        return variants.stream()
                .filter(OfferedLoad::hasWorkload)
                .anyMatch(variant -> Stream.of(true, false)
                        .anyMatch(reads -> RequestAccount.of(variant.dossier(), reads, "")
                                .requests()
                                .findAny()
                                .isPresent()));
    }
}
