package dev.anachron.load.systems;

import dev.anachron.base.Command;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.fault.link.LinkFault;
import dev.anachron.fault.link.Loss;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Difference;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.Quality;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.Spelling;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the lines of a profile whose {@code matters-for} fits a scenario: under each of its keys, the scenario uses one name. */
public final class Omissions {
    private static final Map<Class<? extends Command>, String> COMMANDS = Map.of(
            Command.Add.class, "add",
            Command.Insert.class, "insert",
            Command.Remove.class, "remove",
            Command.Append.class, "append",
            Command.Delete.class, "delete",
            Command.CompareAndSet.class, "cas",
            Command.PutIfAbsent.class, "put-if-absent",
            Command.Transaction.class, "transaction");

    /** Every system with a profile uses TCP. */
    private static final String NO_TCP =
            "'loss' is not packet loss: here a lost message is gone, while the real system's TCP would send it again.";

    private static final String MATTERS_IF = "matters-if";

    private Omissions() {}

    /** What the scenario uses although its system's profile leaves it out, in sentences. */
    public static List<String> of(
            Mapping written, List<String> departures, Setup setup, List<Expectation> expectations) {
        SystemProfile profile = SystemInPlace.profile(written, new Problems());
        if (profile == null) {
            return List.of();
        }
        Set<List<String>> used = new HashSet<>(SystemInPlace.levels(written, profile));
        if (!reads(setup)) {
            used.removeIf(level -> level.get(0).equals("reads"));
        }
        setup.commands()
                .forEach(kind -> used.add(List.of("commands", COMMANDS.getOrDefault(kind, ""))));
        setup.faults().stream()
                .flatMap(planned -> planned.fault().failureModes().stream())
                .forEach(mode -> used.add(List.of("failures", Spelling.of(mode))));
        if (setup.cluster().regions().nodes().values().stream()
                        .filter(nodes -> !nodes.isEmpty())
                        .count()
                > 1) {
            used.add(List.of("network", "regions"));
        }
        if (written.value("cluster") instanceof Mapping cluster && cluster.find("clocks") != null) {
            used.add(List.of("failures", Spelling.of(FailureMode.WRONG_CLOCKS)));
        }
        Stream.concat(
                        Stream.of(setup.measuring().about()),
                        expectations.stream().map(Expectation::subject))
                .forEach(name -> used.add(List.of("measures", SelectedMeasure.wholeOf(name))));
        Stream<String> ofProfile = Stream.of("departures", "left-out")
                .flatMap(part -> Fields.items(profile.tree().value(part)).stream())
                .map(line -> Tree.mappingOf(line, line.place()))
                .filter(line -> line.find("when") == null
                        || departures.contains(Tree.textOf(line.value(SystemProfile.IS))))
                .filter(line -> fits(Tree.entriesOf(line.value("matters-for")), used))
                .map(line -> Tree.textOf(line.value(SystemProfile.IS)).replace('`', '\''));
        return Stream.concat(
                        ofProfile, losesSomeMessages(setup) ? Stream.of(NO_TCP) : Stream.empty())
                .toList();
    }

    /** The lines with {@code matters-if}, which only a run can decide. */
    public static List<Difference> dependingOnTheRun(Mapping written) {
        SystemProfile profile = SystemInPlace.profile(written, new Problems());
        if (profile == null) {
            return List.of();
        }
        return Fields.items(profile.tree().value("left-out")).stream()
                .map(line -> Tree.mappingOf(line, line.place()))
                .filter(line -> line.find(MATTERS_IF) != null)
                .map(line -> new Difference(
                        Spelling.constant(
                                Difference.Occasion.class, Tree.textOf(line.value(MATTERS_IF))),
                        Tree.textOf(line.value(SystemProfile.IS))))
                .toList();
    }

    /** If a link loses everything, TCP does not help either. */
    private static boolean losesSomeMessages(Setup setup) {
        return Stream.of(
                        Stream.of(setup.network().loss()),
                        setup.network().single().values().stream().map(Quality::loss),
                        setup.faults().stream()
                                .map(one -> one.fault() instanceof LinkFault link
                                                && link.effect() instanceof Loss loss
                                        ? loss.share()
                                        : 0.0))
                .flatMap(shares -> shares)
                .anyMatch(share -> share > 0 && share < 1);
    }

    private static boolean reads(Setup setup) {
        return setup.script().stream().anyMatch(step -> step.command().readsOnly())
                || setup.clients().stream()
                        .filter(one -> one.workload() != null)
                        .map(Setup.ClientPlan::workloadSettings)
                        .anyMatch(one -> !one.has("reads") || one.share("reads") > 0);
    }

    private static boolean fits(List<Entry> conditions, Set<List<String>> used) {
        return !conditions.isEmpty()
                && conditions.stream()
                        .allMatch(kind -> Fields.items(kind.value()).stream()
                                .anyMatch(name ->
                                        used.contains(List.of(kind.key(), Tree.textOf(name)))));
    }
}
