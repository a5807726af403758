package dev.anachron.run.bounded;

import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.trace.Aftermath;
import dev.anachron.trace.NodeException;
import dev.anachron.trace.Storm;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;

/**
 * Classifies the failure of a run, so that a search can tell whether another run fails in the same
 * way.
 *
 * @param subject the key of the promise or measure, which can be sent to another machine; for
 *     an exception its type
 * @param line the line of an exception; empty if it is not known, and for other kinds
 * @param proof the kind of evidence
 * @param reason a sentence for people
 */
public record FailureSignature(Kind kind, String subject, String line, Proof proof, String reason)
        implements Serializable {

    /** The kinds of symptoms. */
    public enum Kind {
        /** A checker or a limit found a violation. */
        VIOLATION,
        /** A step broke a rule of the protocol, but no promise broke. */
        RULE,
        /** The facts of a node contradict each other. */
        CONTRADICTION,
        /** Nodes kept themselves busy with messages or timers. */
        STORM,
        /** A healthy cluster did not serve. */
        STALL,
        /** A node of a healthy cluster did not catch up. */
        LAG,
        /** A node threw an exception. */
        EXCEPTION,
        /** The simulation could not go on, so there is no run to show. */
        ABORT
    }

    /** The kinds of evidence. */
    public enum Proof {
        /** A read contradicts a write. */
        ONE_READ,
        /** Reads contradict each other. */
        SEVERAL_READS,
        /** An acknowledged change is missing or wrong. */
        CHANGES,
        /** Nodes broke a rule, whatever clients saw. */
        NODES,
        /** A measure exceeds its bound. */
        NUMBER,
        /** A storm of messages. */
        MESSAGES,
        /** A storm of timers. */
        TIMERS
    }

    /** A symptom that has only one kind of evidence. */
    public FailureSignature(Kind kind, String subject, String reason) {
        this(kind, subject, "", Proof.NODES, reason);
    }

    /** The symptom of a promise that this run broke. */
    public static FailureSignature of(Subject promise, Verdict verdict, Run run) {
        Aftermath end = run.trace().aftermath();
        if (promise.is(Promise.NO_STORMS)) {
            return of(Objects.requireNonNull(end.storm()));
        } else if (promise.is(Promise.NO_EXCEPTIONS)) {
            return of(end.exceptions().getFirst());
        } else if (promise.is(Promise.CONSISTENT_FACTS)) {
            return new FailureSignature(Kind.CONTRADICTION, promise.key(), verdict.reason());
        }
        return new FailureSignature(
                Checkers.isStepRule(promise) ? Kind.RULE : Kind.VIOLATION,
                promise.key(),
                "",
                promise instanceof Promise ? proof(verdict, run) : Proof.NUMBER,
                verdict.reason());
    }

    public static FailureSignature of(NodeException thrown) {
        return new FailureSignature(
                Kind.EXCEPTION, thrown.type(), thrown.line(), Proof.NODES, thrown.sentence());
    }

    static FailureSignature of(Storm storm) {
        return new FailureSignature(
                Kind.STORM,
                Promise.NO_STORMS.key(),
                "",
                storm.kind() == Storm.Kind.TIMERS ? Proof.TIMERS : Proof.MESSAGES,
                storm.sentence());
    }

    public static FailureSignature abort(String reason) {
        return new FailureSignature(Kind.ABORT, "", reason);
    }

    private static Proof proof(Verdict verdict, Run run) {
        List<Operation> operations = verdict.evidence().stream()
                .filter(evidence -> evidence.operation() >= 0)
                .map(evidence -> run.history().operation(evidence.operation()))
                .toList();
        if (operations.isEmpty()) {
            return Proof.NODES;
        }
        // A read with the same answer contradicts no other. It only shows when an overlapping write
        // took effect.
        long reads = operations.stream()
                .filter(Operation::isRead)
                .map(read -> List.of(read.command(), read.value()))
                .distinct()
                .count();
        return reads == 0 ? Proof.CHANGES : reads == 1 ? Proof.ONE_READ : Proof.SEVERAL_READS;
    }

    /** The promise that it breaks; {@link Subject#NONE} if the simulation could not go on. */
    public Subject promise() {
        return kind == Kind.EXCEPTION ? Promise.NO_EXCEPTIONS : SubjectNames.parse(subject);
    }

    /**
     * Whether both are the same failure, perhaps with other values, times or clients. Java omits
     * the stack trace of an exception that hot code throws often, so an unknown line is like any.
     */
    public boolean isLike(FailureSignature other) {
        return kind == other.kind
                && proof == other.proof
                && subject.equals(other.subject)
                && (line.isEmpty() || other.line.isEmpty() || line.equals(other.line));
    }

    /** In a few words: {@code linearizable is violated}. */
    public String title() {
        return switch (kind) {
            case VIOLATION -> subject + " is violated";
            case RULE -> "a step violates the rule " + subject;
            case CONTRADICTION -> "the facts of a node contradict each other";
            case STORM ->
                proof == Proof.TIMERS
                        ? "a node spins in a storm of timers"
                        : "the nodes are caught in a storm of messages";
            case STALL -> "the cluster does not serve again";
            case LAG -> "a node does not catch up";
            case EXCEPTION -> subject + (line.isEmpty() ? "" : " in " + line);
            case ABORT -> "the simulation cannot go on";
        };
    }
}
