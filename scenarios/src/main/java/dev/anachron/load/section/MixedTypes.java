package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.load.yaml.Problems;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Spelling;
import dev.anachron.text.SourcePosition;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a script's steps that use one object as two types, such as a counter and a set, if the
 * store would ignore one of them. Only steps can cause that, since workloads of different types use
 * different keys.
 */
final class MixedTypes {
    /** In the order in which a merging store prefers them. A read and a deletion fit all. */
    private enum Type {
        COUNTER(List.of(Command.Add.class)),
        SET(List.of(Command.Insert.class, Command.Remove.class)),
        TEXT(List.of(Command.Append.class)),
        REGISTER(List.of(
                Command.Write.class, Command.CompareAndSet.class, Command.PutIfAbsent.class));

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<Class<? extends Command>> commands;

        Type(List<Class<? extends Command>> commands) {
            this.commands = commands;
        }

        static Optional<Type> of(Class<? extends Command> command) {
            return Stream.of(values())
                    .filter(type -> type.commands.contains(command))
                    .findFirst();
        }
    }

    private record TypedStep(Type type, String function, SourcePosition place) {}

    /** The type of an object, and the part of the scenario that decides it. */
    private record Decision(Type type, String by) {}

    private final Map<String, List<TypedStep>> steps = new LinkedHashMap<>();

    /** @param place where the object's key is written */
    void add(Command command, SourcePosition place) {
        Type.of(command.getClass())
                .ifPresent(type -> steps.computeIfAbsent(command.key(), key -> new ArrayList<>())
                        .add(new TypedStep(type, command.function(), place)));
    }

    void refuse(Cluster cluster, List<ClientPlan> clients, Problems problems) {
        String objection =
                steps.isEmpty() ? "" : WorkloadSupport.objection(cluster, new Demand.MixedTypes());
        if (objection.isEmpty()) {
            return;
        }
        steps.forEach((key, all) -> {
            Decision first = clients.stream()
                    .flatMap(client -> byWorkload(client, key).stream())
                    .findFirst()
                    .orElseGet(() -> byScript(all));
            for (TypedStep step : all) {
                if (step.type != first.type) {
                    String type = Spelling.of(first.type);
                    String conflict = "'" + step.function + "' needs a " + Spelling.of(step.type)
                            + ", but " + first.by + " makes '" + key + "' a " + type;
                    problems.add(
                            step.place,
                            conflict + ", and " + objection
                                    + "; expected another key, or a command for a " + type
                                    + ", such as 'delete'");
                }
            }
        });
    }

    private static Optional<Decision> byWorkload(ClientPlan client, String key) {
        WorkloadKind kind = client.workload();
        if (kind == null) {
            return Optional.empty();
        }
        Workload workload = kind.factory().apply(client.workloadSettings(), 1);
        return workload.mayChange(key)
                ? Type.of(workload.changes().getFirst())
                        .map(type -> new Decision(
                                type, "the workload of " + client.settings().id()))
                : Optional.empty();
    }

    private static Decision byScript(List<TypedStep> steps) {
        TypedStep step =
                steps.stream().min(Comparator.comparing(TypedStep::type)).orElseThrow();
        return new Decision(
                step.type,
                "the '" + step.function + "'"
                        + (step.place.line() > 0 ? " in line " + step.place.line() : ""));
    }
}
