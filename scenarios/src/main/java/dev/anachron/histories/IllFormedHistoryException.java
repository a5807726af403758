package dev.anachron.histories;

import dev.anachron.load.yaml.Problem;

import java.util.List;
import java.util.stream.Collectors;

/** A file cannot be checked as a history. The exception has all problems that were found. */
public final class IllFormedHistoryException extends Exception {
    private static final long serialVersionUID = 1L;

    // Exceptions are never serialised here, so the problems need not be either.
    private final transient List<Problem> problems;

    public IllFormedHistoryException(List<Problem> problems) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    /** For a single problem that has no line. */
    public IllFormedHistoryException(String file, String text) {
        this(List.of(new Problem(file, 0, 0, text)));
    }

    /** The problems; never empty. */
    public List<Problem> problems() {
        return problems;
    }
}
