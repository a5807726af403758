package dev.anachron.load;

import java.util.List;
import java.util.stream.Collectors;

/** A scenario cannot be used. It has all problems that were found. */
public final class InvalidScenarioException extends Exception {
    private static final long serialVersionUID = 1L;

    // Exceptions are never serialised here, so the problems need not be either.
    private final transient List<Problem> problems;

    private final transient ProblemTopics topics;

    public InvalidScenarioException(List<Problem> problems) {
        this(problems, ProblemTopics.NONE);
    }

    InvalidScenarioException(List<Problem> problems, ProblemTopics topics) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
        this.topics = topics;
    }

    /** The subjects of the problems, as far as they are known. */
    public ProblemTopics topics() {
        return topics;
    }

    /** The problems in the order of the file, those of the command line first; never empty. */
    public List<Problem> problems() {
        return problems;
    }
}
