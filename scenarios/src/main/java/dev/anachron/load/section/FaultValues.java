package dev.anachron.load.section;

import dev.anachron.base.Enumerations;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.Filter;
import dev.anachron.fault.link.Intercept;
import dev.anachron.fault.link.LinkFault;
import dev.anachron.fault.link.Replay;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.FaultLine.Part;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.SetupValue;
import dev.anachron.scenario.SetupValue.Rank;
import dev.anachron.trace.FaultType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Puts the faults of a scenario's file into words for the description of its set-up, such as
 * "crash", "of n1", "at 2 s" and "for 1 s". Each part is a {@link SetupValue}, so that variants can
 * be compared part by part.
 */
final class FaultValues {
    private static final int NAMES_AT_MOST = 5;

    private final List<SetupValue> values = new ArrayList<>();
    private String party = ""; // names the fault whose parts are being added

    private FaultValues() {}

    /**
     * @param planned the faults as they were read: the written ones, then those that a nemesis drew
     */
    static List<SetupValue> of(Mapping written, List<PlannedFault> planned) {
        FaultValues all = new FaultValues();
        List<Mapping> faults = written.maps("faults");
        IntStream.range(0, Math.min(faults.size(), planned.size()))
                .boxed()
                .sorted(Comparator.comparingLong(i -> planned.get(i).atNanos()))
                .forEach(i -> all.fault(i, faults.get(i), planned.get(i)));
        if (written.value("nemesis") instanceof Mapping nemesis) {
            all.party = "nemesis";
            all.add(Part.KIND, "random faults");
            Tree kinds = nemesis.value("kinds");
            all.add(
                    Part.DETAILS,
                    details(kinds instanceof Mapping ? Tree.keysOf(kinds) : texts(kinds)));
        }
        return all.values;
    }

    private void fault(int index, Mapping written, PlannedFault planned) {
        party = "fault " + index;
        written.entries().stream()
                .filter(entry -> !FaultsReader.TIMES.contains(entry.key()))
                .forEach(entry -> kind(entry, planned.fault()));
        String at = SimTime.span(planned.atNanos());
        if (planned.when() != null) {
            String earliest = planned.atNanos() == 0 ? "" : " after " + at;
            add(Part.BEGINNING, "upon " + planned.when().text() + earliest);
        } else if (goesOn(planned)) {
            add(Part.BEGINNING, planned.atNanos() == 0 ? "throughout" : "from " + at + " on");
        } else {
            add(Part.BEGINNING, planned.atNanos() == 0 ? "at the start" : "at " + at);
        }
        if (planned.forNanos() != SimTime.NEVER) {
            add(Part.LENGTH, "for " + SimTime.span(planned.forNanos()));
        }
        if (planned.everyNanos() != SimTime.NEVER) {
            add(Part.REPETITION, "anew every " + SimTime.span(planned.everyNanos()));
        }
        if (planned.until() != null) {
            add(Part.END, "until " + planned.until().text());
        }
    }

    /**
     * Whether a fault acts until the run ends. A reader takes a crash or the jump of a clock for an
     * event.
     */
    private static boolean goesOn(PlannedFault planned) {
        return planned.forNanos() == SimTime.NEVER
                && planned.until() == null
                && planned.fault().type().course() == FaultType.Course.CONTINUOUS;
    }

    private void kind(Entry kind, Fault fault) {
        FaultType type = fault.type();
        add(Part.KIND, borrowsType(fault) ? kind.key() : type.noun());
        String relation = type.preposition() + " ";
        if (kind.value() instanceof Mapping keys) {
            String ends = targets("from ", keys.value("from")) + targets("to ", keys.value("to"));
            add(Part.TARGETS, (targets(relation, keys.value("on")) + ends).strip());
            List<Entry> settings = keys.without(List.of("on", "from", "to")).entries();
            add(Part.DETAILS, details(settings.stream().map(FaultValues::text).toList()));
        } else if (type == FaultType.PARTITION) {
            add(Part.TARGETS, sides(kind.value()));
        } else {
            add(Part.TARGETS, targets(relation, kind.value()).strip());
        }
    }

    /** Whether the fault has the type of another kind, so that only its key tells them apart. */
    private static boolean borrowsType(Fault fault) {
        return fault instanceof Intercept || fault instanceof LinkFault(Filter _, Replay _);
    }

    /** A partition is a list of groups, or a shape by its name. */
    private static String sides(Tree partition) {
        List<String> sides =
                Tree.itemsOf(partition).stream().map(FaultValues::names).toList();
        if (!(partition instanceof Tree.Items)) {
            return details(sides);
        }
        return sides.size() > 2
                ? "into " + String.join(" | ", sides)
                : "of " + String.join(" from ", sides);
    }

    private static String targets(String preposition, @Nullable Tree targets) {
        String names = targets == null ? "" : names(targets);
        return names.isEmpty() ? "" : preposition + names + " ";
    }

    private static String names(Tree targets) {
        List<String> names = texts(targets);
        return names.size() > NAMES_AT_MOST
                ? Enumerations.first(3, names)
                : Enumerations.all(names);
    }

    private static List<String> texts(@Nullable Tree list) {
        return Tree.itemsOf(list).stream().map(FaultValues::text).toList();
    }

    private static String details(List<String> all) {
        return all.isEmpty() ? "" : "(" + String.join(", ", all) + ")";
    }

    private static String text(Entry entry) {
        String value = text(entry.value());
        return value.equals("true") ? entry.key() : (entry.key() + " " + value).strip();
    }

    private static String text(Tree tree) {
        if (tree instanceof Mapping keys) {
            return keys.entries().stream().map(FaultValues::text).collect(Collectors.joining(" "));
        }
        return tree instanceof Tree.Items ? names(tree) : Tree.textOf(tree).replace("..", "–");
    }

    private void add(Part part, String words) {
        if (!words.isEmpty()) {
            values.add(new SetupValue(Rank.FAULT, party, part.name(), words));
        }
    }
}
