package dev.anachron.load.section;

import dev.anachron.load.yaml.Changes;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives a notice if a scenario with questions has several register clients without
 * {@code values: counted}, since readers would take a smaller value for an older one. Changing the
 * default instead would change the hashes of stored runs.
 */
public final class LessonValues {
    private LessonValues() {}

    public static void notice(Tree.Mapping scenario, Problems problems) {
        List<Tree> uncounted = Fields.readEach(
                Tree.itemsOf(scenario.value("clients")), LessonValues::uncountedRegister);
        if (scenario.value("questions") != null && uncounted.size() > 1) {
            problems.notice(
                    uncounted.get(1).place(),
                    "with several clients, a newer value can be the smaller one; for 1, 2, 3 give each { register: { values: counted } }");
        }
    }

    /**
     * The workload of a client if it is {@code register} without {@code values}; otherwise null.
     */
    private static @Nullable Tree uncountedRegister(Tree client) {
        Tree workload = Changes.child(client, "workload");
        Tree.Entry kind = Tree.choiceOf(workload);
        return kind != null
                        && kind.key().equals("register")
                        && !Tree.keysOf(kind.value()).contains("values")
                ? workload
                : null;
    }
}
