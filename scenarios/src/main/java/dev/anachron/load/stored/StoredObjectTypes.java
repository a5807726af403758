package dev.anachron.load.stored;

import dev.anachron.base.Command;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.Spelling;
import dev.anachron.workload.Workload;
import dev.anachron.workload.WorkloadKind;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a step a key of its own if it changes an object as a second type: a write to the counter
 * {@code x} becomes a write to {@code x-register}. Stores that merge their replicas acknowledged
 * such a step and ignored it, so the step must still not change the object.
 */
final class StoredObjectTypes {
    /** If a script changed an object as several types, the first of these counted. */
    private enum Type {
        COUNTER,
        SET,
        TEXT,
        REGISTER
    }

    private static final Map<String, Type> TYPE_BY_COMMAND = Map.of(
            "add", Type.COUNTER,
            "insert", Type.SET,
            "remove", Type.SET,
            "write", Type.REGISTER);

    private static final Map<Class<? extends Command>, Type> TYPE_BY_CHANGE = Map.of(
            Command.Add.class, Type.COUNTER,
            Command.Insert.class, Type.SET,
            Command.Remove.class, Type.SET,
            Command.Append.class, Type.TEXT,
            Command.Write.class, Type.REGISTER,
            Command.CompareAndSet.class, Type.REGISTER,
            Command.PutIfAbsent.class, Type.REGISTER);

    private StoredObjectTypes() {}

    static Mapping separated(Mapping variant, Setup setup, Problems notices) {
        return merges(setup.cluster())
                ? variant.withEachMap("script", step -> withOwnKey(step, setup, notices))
                : variant;
    }

    private static boolean merges(Cluster cluster) {
        return switch (cluster.protocol().name()) {
            case "gossip" -> true;
            case "multi-primary" -> cluster.settings().choice("conflicts").equals("merge");
            case "quorum" -> cluster.settings().choice("updates").equals("merge");
            default -> false;
        };
    }

    private static Mapping withOwnKey(Mapping step, Setup setup, Problems notices) {
        for (Entry command : step.entries()) {
            Type type = TYPE_BY_COMMAND.get(command.key());
            Entry object = Tree.choiceOf(command.mapping());
            if (type != null
                    && object != null
                    && typeOf(object.key(), setup).orElse(type) != type) {
                String key = object.key() + "-" + Spelling.of(type);
                notices.notice(
                        object.place(),
                        "'" + object.key() + "' has another type, so this step changes '" + key
                                + "'");
                Entry renamed = new Entry(object.place(), key, object.value());
                return step.with(
                        command.key(), new Mapping(command.value().place(), List.of(renamed)));
            }
        }
        return step;
    }

    /** An object has the type of the first workload that changes it, or else that of the script. */
    private static Optional<Type> typeOf(String key, Setup setup) {
        return setup.clients().stream()
                .flatMap(client -> typeInWorkload(key, client).stream())
                .findFirst()
                .or(() -> typeInScript(key, setup));
    }

    private static Optional<Type> typeInWorkload(String key, ClientPlan client) {
        WorkloadKind kind = client.workload();
        if (kind == null) {
            return Optional.empty();
        }
        Workload workload = kind.factory().apply(client.workloadSettings(), 1);
        return workload.mayChange(key)
                ? typeChangedBy(workload.changes().getFirst())
                : Optional.empty();
    }

    private static Optional<Type> typeInScript(String key, Setup setup) {
        return setup.script().stream()
                .map(Setup.ScriptStep::command)
                .flatMap(command ->
                        typeChangedBy(command.getClass())
                                .filter(_ -> command.key().equals(key))
                                .stream())
                .min(Comparator.naturalOrder());
    }

    private static Optional<Type> typeChangedBy(Class<? extends Command> change) {
        return Optional.ofNullable(TYPE_BY_CHANGE.get(change));
    }
}
