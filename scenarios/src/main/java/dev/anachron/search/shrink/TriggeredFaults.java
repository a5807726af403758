package dev.anachron.search.shrink;

import static dev.anachron.search.shrink.WrittenFault.Trigger.END;
import static dev.anachron.search.shrink.WrittenFault.Trigger.START;

import dev.anachron.scenario.Setup.PlannedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The step of shrinking for scenarios with faults that wait for events, such as {@code when: vote}.
 *
 * <p>Such a scenario often needs a fault or its clients only because they shift the random choices.
 * So this step tries each removal with many seeds, whereas most steps keep the seed.
 */
record TriggeredFaults(Trying trying) {

    /** How many pairs of a removal and a seed are tried before the search gives up. */
    private static final int ATTEMPTS = 240;

    /** The ways to simplify one fault, in the order in which they are tried. */
    private static final List<UnaryOperator<WrittenFault>> SIMPLIFICATIONS = List.of(
            fault -> fault.without(END),
            fault -> fault.withoutDelay(END),
            fault -> fault.atFirstOccurrence(END),
            fault -> fault.withoutDelay(START),
            fault -> fault.atFirstOccurrence(START),
            WrittenFault::withoutMoment,
            fault -> fault.without(START),
            fault -> fault.inShortForm(START),
            fault -> fault.inShortForm(END));

    void reduce() {
        if (trying.setup().faults().stream().anyMatch(PlannedFault::isTriggered)) {
            removeFaults();
            simplifyFaults();
            removeClients();
        }
    }

    private void removeFaults() {
        while (trying.adoptFirstFailing(withOneFaultLess(trying.smallest()))) {
            trying.removeUnneededFaults();
        }
    }

    /** The candidates that lack one fault, the last fault first: all with seed 1, then seed 2. */
    private static List<Candidate> withOneFaultLess(Candidate whole) {
        List<WrittenFault> faults = whole.faults();
        if (faults.size() < 2) {
            return List.of();
        }
        List<Candidate> candidates = new ArrayList<>();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Candidate seeded = whole.withSeed(1 + attempt / faults.size());
            List<WrittenFault> others = new ArrayList<>(faults);
            WrittenFault removed = others.remove(faults.size() - 1 - attempt % faults.size());
            candidates.add(seeded.withFaults(others));
            List<WrittenFault> sooner = startingSooner(others, removed);
            if (!sooner.equals(others)) {
                candidates.add(seeded.withFaults(sooner));
            }
        }
        return List.copyOf(candidates);
    }

    /**
     * Lets the faults that started after a removed one wait for one event less, since the removed
     * fault may have caused one of the events that they count.
     */
    private static List<WrittenFault> startingSooner(
            List<WrittenFault> faults, WrittenFault removed) {
        return faults.stream()
                .map(fault -> fault.startingOccurrence() > removed.startingOccurrence()
                        ? fault.startingOneOccurrenceSooner()
                        : fault)
                .toList();
    }

    private void simplifyFaults() {
        for (int index = 0; index < trying.smallest().faults().size(); index++) {
            for (UnaryOperator<WrittenFault> simplification : SIMPLIFICATIONS) {
                Candidate current = trying.smallest();
                List<WrittenFault> simpler = new ArrayList<>(current.faults());
                simpler.set(index, simplification.apply(simpler.get(index)));
                if (!simpler.equals(current.faults())) {
                    trying.adoptIfFailing(current.withFaults(simpler));
                }
            }
        }
    }

    /** Removes all clients at once, unless they have a script, whose steps are removed singly. */
    private void removeClients() {
        Candidate current = trying.smallest();
        if (current.steps().isEmpty() && !trying.setup().clients().isEmpty()) {
            Candidate withoutClients = current.without("clients");
            trying.adoptFirstFailing(IntStream.rangeClosed(1, ATTEMPTS)
                    .mapToObj(withoutClients::withSeed)
                    .toList());
        }
    }
}
