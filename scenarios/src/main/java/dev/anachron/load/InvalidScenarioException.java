package dev.anachron.load;

import dev.anachron.load.yaml.Problem;
import dev.anachron.load.yaml.Problems;

import java.util.List;
import java.util.stream.Collectors;

/** A scenario cannot be used. The exception has all problems that were found. */
public final class InvalidScenarioException extends Exception {
    private static final long serialVersionUID = 1L;

    // Exceptions are never serialised here, so the problems need not be either.
    private final transient List<Problem> problems;

    private final transient Topics topics;

    /**
     * The subjects of a scenario's problems, by which examples are chosen.
     *
     * @param protocol the name of its protocol or system; empty if it has none that exists
     * @param topics one for each problem that has a place in the file
     */
    public record Topics(String protocol, List<Topic> topics) {}

    /**
     * The text at one problem.
     *
     * @param path the keys that lead to the problem from the top level
     * @param value the value at that path, if it is a single value
     * @param nearby the keys beside and below that path
     */
    public record Topic(List<String> path, String value, List<String> nearby) {}

    public InvalidScenarioException(List<Problem> problems) {
        this(problems, new Topics("", List.of()));
    }

    InvalidScenarioException(List<Problem> problems, Topics topics) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
        this.topics = topics;
    }

    public static void throwIfAny(Problems problems) throws InvalidScenarioException {
        if (!problems.isEmpty()) {
            throw new InvalidScenarioException(Problems.first(List.copyOf(problems.all())));
        }
    }

    /**
     * The keys that lead from the top level of the file to each problem, as far as they are known.
     */
    public List<List<String>> paths() {
        return topics.topics().stream().map(Topic::path).toList();
    }

    /** The subjects of the problems, as far as they are known. */
    public Topics topics() {
        return topics;
    }

    /** The problems in the order of the file, those of the command line first; never empty. */
    public List<Problem> problems() {
        return problems;
    }
}
