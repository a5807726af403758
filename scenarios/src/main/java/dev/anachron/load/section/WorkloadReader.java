package dev.anachron.load.section;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Settings;
import dev.anachron.workload.WorkloadKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a client's {@code workload: { register: { keys: 1 } }}, or only {@code register}. */
final class WorkloadReader {
    private WorkloadReader() {}

    /** The kind of the workload; null if there is none or it cannot be read. */
    static @Nullable WorkloadKind kind(Fields client, List<WorkloadKind> workloads) {
        Tree tree = client.find("workload");
        Tree.Entry chosen = Tree.choiceOf(tree);
        if (chosen == null) {
            if (tree != null) {
                client.problems()
                        .add(
                                tree.place(),
                                "a workload has one kind; expected for example"
                                        + " workload: { register: { keys: 1 } }");
            }
            return null;
        }
        List<String> names = workloads.stream().map(WorkloadKind::name).toList();
        if (!names.contains(chosen.key())) {
            String hint = "; plain reads and writes are 'register'" + Problems.SEE_REFERENCE;
            client.problems().unknown(chosen.place(), "workload", chosen.key(), names, hint);
            return null;
        }
        return workloads.get(names.indexOf(chosen.key()));
    }

    /** The settings of the client's workload, which is of this kind; none without a kind. */
    static Settings settings(Fields client, @Nullable WorkloadKind kind) {
        if (kind == null) {
            return Settings.of(Map.of());
        }
        SettingsReader reader = new SettingsReader(kind.settings(), ClusterReader.NODES_AT_MOST);
        Tree given = client.mapping().section("workload").value(kind.name());
        Fields fields = Fields.ofOptional(given, "the workload", reader.names(), client.problems());
        return reader.read(fields == null ? Fields.none(client.problems()) : fields);
    }
}
