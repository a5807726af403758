package dev.anachron.run.hunt;

import dev.anachron.check.Verdict;
import dev.anachron.trace.NodeException;

import java.io.Serializable;

/**
 * What went wrong in a run.
 *
 * @param subject the name of the promise; for an exception its type
 * @param line the line of an exception; empty if it is not known, and for other kinds
 * @param reason a sentence for people
 */
public record Symptom(Kind kind, String subject, String line, String reason)
        implements Serializable {

    /** The kinds of symptoms. */
    public enum Kind {
        /** A checker or a limit found a violation. */
        VIOLATION,
        /** A healthy cluster did not serve. */
        STALL,
        /** A node of a healthy cluster did not catch up. */
        LAG,
        /** A node threw an exception. */
        EXCEPTION,
        /** The simulation could not go on, so there is no run to show. */
        ABORT
    }

    static Symptom violation(String promise, Verdict verdict) {
        return new Symptom(Kind.VIOLATION, promise, "", verdict.reason());
    }

    static Symptom of(NodeException thrown) {
        return new Symptom(Kind.EXCEPTION, thrown.type(), thrown.line(), thrown.sentence());
    }

    static Symptom abort(String reason) {
        return new Symptom(Kind.ABORT, "", "", reason);
    }

    /** Java omits the stack trace of an exception that hot code throws often, so an unknown line is like any. */
    boolean isLike(Symptom other) {
        return kind == other.kind
                && subject.equals(other.subject)
                && (line.isEmpty() || other.line.isEmpty() || line.equals(other.line));
    }

    /** In a few words: {@code linearizable is violated}. */
    public String title() {
        return switch (kind) {
            case VIOLATION -> subject + " is violated";
            case STALL -> "the cluster does not serve again";
            case LAG -> "a node does not catch up";
            case EXCEPTION -> subject + (line.isEmpty() ? "" : " in " + line);
            case ABORT -> "the simulation cannot go on";
        };
    }
}
