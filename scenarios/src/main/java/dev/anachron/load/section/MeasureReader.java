package dev.anachron.load.section;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.SubjectNames;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.subject.Measuring;
import dev.anachron.text.SourcePosition;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads {@code measure:}, the time window and deadline of a run's numbers, and checks the clients
 * in names such as {@code latency.read.p99@europe}.
 */
public final class MeasureReader {
    public static final String KEY = "measure";

    public static final List<Key> DECLARED = List.of(
            new Key(
                    "from",
                    "The start of the measuring window, for example after a warm-up. Default: after an ordinary first election of a built-in protocol, or else 0."),
            new Key("until", "The end of that window. Default: the end of the run."),
            new Key(
                    "deadline",
                    "A request that waits this long counts against availability. Default: 150ms more than"
                            + " network and disks normally need for its answer."));

    private MeasureReader() {}

    public static Measuring read(Fields top, Parties parties, long durationNanos, boolean builtIn) {
        Problems problems = top.problems();
        Fields fields = top.section(KEY, Key.names(DECLARED));
        Interval window = new Interval(
                fields.read("from", Quantities::moment, 0L),
                fields.read("until", Quantities::laterMoment, SimTime.NEVER));
        if (window.nanos() <= 0) {
            fields.refuse(
                    "until", "the window ends before it begins; expected more than its 'from'");
        } else if (window.fromNanos() >= durationNanos) {
            // No refusal, since 'shrink' and 'hunt' shorten runs.
            problems.notice(
                    fields.placeOf("from"),
                    "the run ends at " + SimTime.span(durationNanos) + ", so nothing is measured");
        }
        Set<String> clients = new LinkedHashSet<>(parties.clients());
        SortedMap<String, List<NodeId>> groups = new TreeMap<>();
        parties.regions().forEach((region, members) -> {
            List<String> here = members.stream().filter(clients::contains).toList();
            if (!here.isEmpty() && !clients.contains(region)) {
                groups.put(region, Parties.ids(here));
            }
        });
        parties.groups().forEach((group, members) -> groups.put(group, Parties.ids(members)));
        String about = Tree.textOf(top.find(ToldReader.ABOUT)).strip();
        if (parties.certain()) {
            List<String> known =
                    Stream.concat(groups.keySet().stream(), clients.stream()).toList();
            check(about, top.placeOf(ToldReader.ABOUT), known, problems);
            Stream.of("expect", "published")
                    .flatMap(key -> Tree.entriesOf(top.find(key)).stream())
                    .forEach(entry -> check(entry.key(), entry.place(), known, problems));
        }
        return new Measuring(
                window,
                fields.read("deadline", Quantities::positiveDuration, 0L),
                groups,
                SubjectNames.parse(about),
                builtIn && !fields.has("from"),
                new TreeMap<>());
    }

    private static void check(
            String measure, SourcePosition place, List<String> known, Problems problems) {
        String name = SelectedMeasure.clientsOf(measure);
        if (!name.isEmpty() && !known.contains(name)) {
            problems.unknown(place, "client, group or region with clients", name, known);
        }
    }

    /** Reports a name that is none of these measures and promises. */
    static void unknown(
            SourcePosition place, String what, String name, List<String> known, Problems problems) {
        String whole = SelectedMeasure.wholeOf(name);
        if (known.contains(whole) && !SelectedMeasure.clientsOf(name).isEmpty()) {
            problems.add(
                    place,
                    "'" + whole + "' exists only for all clients together; expected it without @");
        } else {
            problems.unknown(place, what, name, known, Problems.SEE_REFERENCE);
        }
    }
}
