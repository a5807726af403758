package dev.anachron.run.blame;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.engine.Run;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.blame.Missed;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.run.blame.Counterfactual.Answer;
import dev.anachron.run.blame.ForcedDeliveries.MessageOnLink;
import dev.anachron.run.blame.Latecomers.Latecomer;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the messages that would have prevented a violation if they had arrived in time, by
 * repeating the run with them. A run often breaks a promise several times, so the repeated runs end
 * right after the violation that the verdict proves.
 */
public final class Missing {
    /** The events of all repeated runs together. This many take a few seconds. */
    private static final long EVENTS_AT_MOST = 5_000_000;
    /** A set of more messages is no useful explanation. */
    private static final int MESSAGES_AT_MOST = 4;

    private final Counterfactual counterfactual;
    private final Setup setup;
    /**
     * If there are at most this many messages, each is tried alone. Sets of messages have as many
     * tries.
     */
    private final long runBudget;

    private int runs;

    private Missing(Counterfactual counterfactual, Setup setup, Run run) {
        this.counterfactual = counterfactual;
        this.setup = setup;
        double share = (double) setup.durationNanos() / run.simulatedNanos();
        this.runBudget = (long) (EVENTS_AT_MOST / Math.max(1, run.events() * share));
    }

    /**
     * Adds to the blame, if there is any, the messages that would have prevented the main
     * violation.
     */
    public static Judged of(Judged judged) {
        return ViolationRanking.mostTelling(judged)
                .map(finding -> of(judged, finding))
                .orElse(judged);
    }

    /** Adds to the blame the messages that would have prevented this violation. */
    public static Judged of(Judged judged, Finding finding) {
        Blame blame = judged.blame();
        return blame == null ? judged : judged.with(blame.with(missed(judged, finding)));
    }

    private static Missed missed(Judged judged, Finding finding) {
        Run run = judged.run();
        Setup whole = judged.setup();
        Counterfactual counterfactual = Counterfactual.of(finding, judged);
        long provedNanos = Math.min(proofEndNanos(run, finding), whole.durationNanos());
        Setup shortened = whole.lasting(provedNanos);
        boolean breaksEarly = counterfactual.answerFor(shortened) == Answer.BROKEN;
        Missing missing = new Missing(counterfactual, breaksEarly ? shortened : whole, run);
        long endNanos = breaksEarly ? provedNanos : whole.durationNanos();

        List<Latecomer> befallen = Latecomers.befallen(run, endNanos);
        Missed found = missing.searchAmong(befallen);
        if (found.messages().size() == 1) {
            return found;
        }
        Missed slow = missing.searchAmong(Latecomers.slow(run, endNanos));
        int fewest = slow.messages().size();
        int known = found.messages().size();
        boolean better = fewest == 0
                ? known == 0 && (found.candidates() == 0 || slow.preventable())
                : known == 0 || fewest < known;
        return better ? slow : found;
    }

    /** The first moment at which the evidence is complete. */
    private static long proofEndNanos(Run run, Finding finding) {
        long last = 0;
        for (Evidence evidence : finding.verdict().evidence()) {
            long at = evidence.operation() < 0
                    ? evidence.atNanos()
                    : run.history().operation(evidence.operation()).returnedNanos();
            last = Math.max(last, at == SimTime.NEVER ? evidence.atNanos() : at);
        }
        return last + 1;
    }

    private Missed searchAmong(List<Latecomer> all) {
        if (all.isEmpty() || !prevents(all)) {
            return new Missed(List.of(), 0, all.size(), false, runs);
        }
        if (all.size() <= runBudget) {
            List<Latecomer> sufficient = all.parallelStream()
                    .filter(latecomer -> answer(List.of(latecomer)) == Answer.KEPT)
                    .toList();
            runs += all.size();
            if (!sufficient.isEmpty()) {
                // If several messages are possible, the last one is closest to the violation.
                return missed(List.of(sufficient.getLast()), sufficient.size() - 1, all);
            }
        }
        List<Latecomer> fewest = fewest(all);
        return missed(fewest.size() <= MESSAGES_AT_MOST ? fewest : List.of(), 0, all);
    }

    private Missed missed(List<Latecomer> needed, int others, List<Latecomer> all) {
        return new Missed(
                needed.stream().map(Latecomer::message).toList(), others, all.size(), true, runs);
    }

    /**
     * Removes as many messages as possible: first halves, then quarters, and finally single ones.
     */
    private List<Latecomer> fewest(List<Latecomer> all) {
        List<Latecomer> remaining = all;
        long last = runs + runBudget;
        for (int size = (all.size() + 1) / 2; size > 0; size = size == 1 ? 0 : (size + 1) / 2) {
            int from = 0;
            while (from < remaining.size() && remaining.size() > 1 && runs < last) {
                List<Latecomer> fewer = new ArrayList<>(remaining);
                fewer.subList(from, Math.min(remaining.size(), from + size)).clear();
                if (!fewer.isEmpty() && prevents(fewer)) {
                    remaining = fewer;
                } else {
                    from += size;
                }
            }
        }
        return remaining;
    }

    private boolean prevents(List<Latecomer> forced) {
        runs++;
        return answer(forced) == Answer.KEPT;
    }

    private Answer answer(List<Latecomer> forced) {
        SortedMap<MessageOnLink, Long> places = new TreeMap<>();
        forced.forEach(
                latecomer -> places.put(latecomer.place(), latecomer.message().usualNanos()));
        List<PlannedFault> faults = new ArrayList<>(setup.faults());
        faults.add(new PlannedFault(0, SimTime.NEVER, new ForcedDeliveries(places)));
        return counterfactual.answerFor(setup.with(faults));
    }
}
