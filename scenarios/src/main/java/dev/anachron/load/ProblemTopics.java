package dev.anachron.load;

import dev.anachron.load.InvalidScenarioException.Topic;
import dev.anachron.load.InvalidScenarioException.Topics;
import dev.anachron.load.section.Catalogues;
import dev.anachron.load.systems.SystemInPlace;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Protocol;
import dev.anachron.text.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the path of keys and the value at the place of each problem of a scenario, so that the
 * error can show fitting example lines.
 */
final class ProblemTopics {
    private ProblemTopics() {}

    static Topics of(Tree.Mapping root, Catalogues catalogues, List<Problem> problems) {
        List<String> known = Stream.concat(
                        catalogues.protocols().stream().map(Protocol::name),
                        SystemProfile.NAMES.stream())
                .toList();
        Tree.Mapping cluster = root.section("cluster");
        return new Topics(
                Stream.of(SystemInPlace.KEY, "protocol")
                        .map(key -> cluster.text(key))
                        .filter(known::contains)
                        .findFirst()
                        .orElse(""),
                problems.stream()
                        .filter(problem -> problem.line() > 0)
                        .flatMap(problem -> topicAt(root, List.of(), problem.place()).stream())
                        .toList());
    }

    /** Finds the innermost key at this place, since a map begins where its first key does. */
    private static Optional<Topic> topicAt(Tree tree, List<String> path, SourcePosition place) {
        if (tree instanceof Tree.Items list) {
            for (Tree item : list.items()) {
                Optional<Topic> deeper = topicAt(item, path, place);
                if (deeper.isPresent()) {
                    return deeper;
                }
                if (item.place().equals(place)) {
                    return Optional.of(new Topic(path, Tree.textOf(item), Tree.keysOf(item)));
                }
            }
        }
        for (Tree.Entry entry : Tree.entriesOf(tree)) {
            List<String> below = Stream.concat(
                            path.stream(), Stream.of(entry.key().split("[.]", -1)))
                    .toList();
            Optional<Topic> deeper = topicAt(entry.value(), below, place);
            if (deeper.isPresent()) {
                return deeper;
            }
            if (entry.place().equals(place) || entry.value().place().equals(place)) {
                List<String> nearby = new ArrayList<>(Tree.keysOf(tree));
                nearby.addAll(Tree.keysOf(entry.value()));
                return Optional.of(new Topic(below, entry.text(), nearby));
            }
        }
        return Optional.empty();
    }
}
