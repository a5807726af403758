package dev.anachron.page;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.text.Texts;
import dev.anachron.report.vacuity.FaultEffects;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A fault and its effects as texts, for a row of the page's table of faults. The badge {@code bite}
 * shows whether the fault had any effect.
 *
 * @param what the fault with its targets, in words
 * @param effects the effects that the fault itself had
 * @param meanwhile events during the fault that it may not have caused
 */
public record FaultView(
        String what, String from, String until, Badge bite, String effects, String meanwhile) {
    private static final String CLOCK_OFF = "clockOffMicros";

    static List<FaultView> of(Run run) {
        List<SortedMap<String, Long>> effects = FaultEffects.of(run);
        return IntStream.range(0, effects.size())
                .mapToObj(i -> of(run, run.faults().get(i), effects.get(i)))
                .toList();
    }

    private static FaultView of(Run run, FaultReport fault, SortedMap<String, Long> effects) {
        SortedMap<String, Long> meanwhile = new TreeMap<>(effects);
        meanwhile.keySet().removeAll(fault.effects().keySet());
        return new FaultView(
                fault.label(),
                SimTime.moment(fault.atNanos()),
                until(run, fault, SimTime.moment(fault.untilNanos())),
                fault.hadEffect() ? Badge.good("took effect") : Badge.bad("touched nothing"),
                words(fault.effects()),
                words(meanwhile));
    }

    static String until(Run run, FaultReport fault, String healed) {
        if (fault.untilNanos() == fault.atNanos()) {
            return "at once";
        }
        return fault.untilNanos() >= run.simulatedNanos() ? "the end" : healed;
    }

    private static String words(SortedMap<String, Long> effects) {
        return effects.entrySet().stream()
                .filter(effect -> effect.getValue() > 0)
                .map(FaultView::words)
                .collect(Collectors.joining(", "));
    }

    private static String words(Map.Entry<String, Long> effect) {
        return effect.getKey().equals(CLOCK_OFF)
                ? "clock off by up to " + SimTime.span(effect.getValue() * SimTime.MICRO)
                : Texts.words(effect.getKey()) + ": " + effect.getValue();
    }
}
