package dev.anachron.load.section;

import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;

import java.util.stream.Stream;

/** Points out values that mislead the readers of a lesson. Another default would change the hashes of stored runs. */
public final class LessonValues {
    private LessonValues() {}

    public static void notice(Tree.Mapping scenario, Problems problems) {
        Fields.items(scenario.value("questions") == null ? null : scenario.value("clients"))
                .stream()
                .flatMap(client ->
                        Stream.ofNullable(Tree.mappingOf(client, client.place()).value("workload")))
                .filter(workload -> Tree.textOf(workload).equals("register")
                        || Tree.entriesOf(workload).stream()
                                .anyMatch(entry -> entry.key().equals("register")
                                        && !Tree.keysOf(entry.value()).contains("values")))
                .skip(1)
                .findFirst()
                .ifPresent(
                        second -> problems.notice(
                                second.place(),
                                "with several clients, a newer value can be the smaller one; for 1, 2, 3 give each { register: { values: counted } }"));
    }
}
