package dev.anachron.scenario;

import dev.anachron.base.Counts;
import dev.anachron.base.Enumerations;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.SetupValue.Rank;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the faults of a scenario's variants for headings and legends: "crash of leader at 2s for
 * 4s". It separates the faults that all variants share from those of one variant; a control is a
 * variant without faults. Targets are named as in the scenario's file, so the words are true for
 * every seed.
 */
public final class FaultLine {
    /** A longer text is replaced by a summary. */
    private static final int MAX_LENGTH = 130;

    private static final int KINDS_AT_MOST = 4;
    private static final String NONE = "no faults";

    /**
     * The parts of a fault's words, in their order. Each is the key of a value with the rank
     * {@link Rank#FAULT}.
     */
    public enum Part {
        KIND,
        TARGETS,
        DETAILS,
        BEGINNING,
        LENGTH,
        REPETITION,
        END
    }

    private record Words(Map<Part, String> parts) {
        String kind() {
            return text(part -> part == Part.KIND);
        }

        String text(Predicate<Part> wanted) {
            return Stream.of(Part.values())
                    .filter(wanted.and(parts::containsKey))
                    .map(parts::get)
                    .collect(Collectors.joining(" "));
        }
    }

    private FaultLine() {}

    /** The faults that all variants have, except for controls. */
    public static String ofAll(List<Variant> all) {
        return text(sharedFaults(all));
    }

    /**
     * "no faults" if only controls run, although the scenario has faults: their results are still
     * divided into phases by those faults.
     */
    public static String ofControls(List<Variant> running, List<Variant> whole) {
        Predicate<Variant> isControl = variant -> faults(variant).isEmpty();
        return running.stream().allMatch(isControl) && !whole.stream().allMatch(isControl)
                ? NONE
                : "";
    }

    /** The faults of a variant that another one lacks. */
    public static String of(Variant variant, List<Variant> all) {
        if (faults(variant).isEmpty()) {
            // Say "no faults" if that sets this variant apart from the first one, or from all
            // others.
            long controlCount =
                    all.stream().filter(other -> faults(other).isEmpty()).count();
            boolean notable = controlCount < all.size()
                    && (controlCount == 1
                            || !faults(all.getFirst()).isEmpty()
                            || !sharedFaults(all).isEmpty());
            return notable ? NONE : "";
        }
        return text(ownFaults(variant, all));
    }

    /**
     * The faults of a variant for a legend, whose later lines say only how they differ from the
     * first line.
     */
    public static String inLegend(Variant variant, List<Variant> all) {
        List<Words> ofFirst = ownFaults(all.getFirst(), all);
        List<Words> own = ownFaults(variant, all);
        if (variant.name().equals(all.getFirst().name())
                || ofFirst.isEmpty()
                || faults(variant).isEmpty()) {
            return of(variant, all);
        } else if (own.isEmpty()) {
            return "without " + text(ofFirst);
        } else if (!own.containsAll(ofFirst)) {
            return of(variant, all);
        }
        own.removeAll(ofFirst);
        return own.isEmpty() ? "" : "also " + text(own);
    }

    /**
     * The faults that all variants have. Controls are ignored if at least two variants have faults.
     */
    private static List<Words> sharedFaults(List<Variant> all) {
        List<Variant> withFaults =
                all.stream().filter(variant -> !faults(variant).isEmpty()).toList();
        List<Variant> sharing = withFaults.size() > 1 ? withFaults : all;
        List<Words> shared =
                new ArrayList<>(sharing.isEmpty() ? List.of() : faults(sharing.getFirst()));
        sharing.forEach(variant -> shared.retainAll(faults(variant)));
        return shared;
    }

    private static List<Words> ownFaults(Variant variant, List<Variant> all) {
        List<Words> own = new ArrayList<>(faults(variant));
        own.removeAll(sharedFaults(all));
        return own;
    }

    private static List<Words> faults(Variant variant) {
        Map<String, Map<Part, String>> byFault = new LinkedHashMap<>();
        for (SetupValue value : variant.values()) {
            if (value.rank() == Rank.FAULT) {
                byFault.computeIfAbsent(value.party(), _ -> new LinkedHashMap<>())
                        .put(Part.valueOf(value.key()), value.value());
            }
        }
        return byFault.values().stream().map(Words::new).toList();
    }

    /** The longest form that is short enough: whole, without details, or as a number of faults. */
    private static String text(List<Words> faults) {
        String whole = listed(faults, part -> true);
        String brief = listed(faults, part -> part != Part.DETAILS);
        if (whole.length() <= MAX_LENGTH) {
            return whole;
        } else if (brief.length() <= MAX_LENGTH || faults.size() == 1) {
            return brief;
        }
        List<String> kinds = faults.stream().map(Words::kind).distinct().toList();
        return Counts.of(faults.size(), "fault") + " (" + Enumerations.first(KINDS_AT_MOST, kinds)
                + ")";
    }

    /** A fault that comes again is named once, with all its times. */
    private static String listed(List<Words> faults, Predicate<Part> wanted) {
        Predicate<Part> isTime = part -> part.compareTo(Part.BEGINNING) >= 0;
        Map<String, String> times = new LinkedHashMap<>();
        for (Words fault : faults) {
            times.merge(
                    fault.text(wanted.and(isTime.negate())),
                    fault.text(isTime),
                    (earlier, later) -> earlier + " and " + later);
        }
        return times.entrySet().stream()
                .map(entry -> (entry.getKey() + " " + entry.getValue()).strip())
                .collect(Collectors.joining(" · "));
    }

    /** One line of both; either may be empty. */
    public static String joined(String settings, String faults) {
        return settings + (settings.isEmpty() || faults.isEmpty() ? "" : " · ") + faults;
    }
}
