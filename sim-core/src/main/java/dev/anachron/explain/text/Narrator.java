package dev.anachron.explain.text;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.history.Operation;
import dev.anachron.trace.CriticalPaths;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the claims of one story into words. No other code words a story, and no code reads these
 * sentences.
 */
public final class Narrator {
    private final Notation notation;

    /**
     * A narrator tells one story about this run. Each notation is explained where it first occurs.
     */
    public Narrator(Dossier run) {
        this.notation = new Notation(run);
    }

    /** A sentence for each claim, with its moment, its operation and the parties that it names. */
    public List<Evidence> sentences(List<? extends Claim> claims) {
        return claims.stream().map(this::sentence).toList();
    }

    /** Turns one claim into a sentence. */
    public Evidence sentence(Claim claim) {
        notation.beginSentence();
        String text = (ShortAnswer.concludes(claim) ? "So " : "") + words(claim);
        Operation operation = switch (claim) {
            case Claim.OfOperation about -> about.operation();
            case Conclusion.Lost lost -> lost.change().operation();
            default -> null;
        };
        return new Evidence(
                operation == null ? -1 : operation.id(), claim.atNanos(), text, notation.named());
    }

    String words(Claim claim) {
        return switch (claim) {
            case EventClaim event -> new EventSentences(notation).sentence(event);
            case CoordinationClaim coordination ->
                new CoordinationSentences(notation).sentence(coordination);
            case GeneralsClaim generals -> new GeneralsSentences(notation).sentence(generals);
            case NodeClaim node -> new NodeSentences(notation).sentence(node);
            case ReplicationClaim copy -> new CopySentences(notation).sentence(copy);
            case Path path -> new PathSentences(notation).sentence(path);
            case ConsensusClaim consensus -> new ConsensusSentences(notation).sentence(consensus);
            case TransactionClaim transaction ->
                new TransactionSentences(notation).sentence(transaction);
            case OutageClaim outage -> new OutageSentences(notation).sentence(outage) + ".";
            case Conclusion conclusion -> new ConclusionSentences(notation).sentence(conclusion);
        };
    }

    /**
     * Whether the sentence of a claim names a log entry by its number, such as {@code 9@1}, a
     * notation that only the full story explains.
     */
    boolean namesEntry(Claim claim) {
        notation.beginSentence();
        words(claim);
        return notation.namedEntry();
    }

    /** Some claims as one paragraph. */
    public String paragraph(List<? extends Claim> claims) {
        return claims.stream()
                .map(claim -> sentence(claim).text())
                .collect(Collectors.joining(" "));
    }

    /**
     * Short wordings of a story's cause, the fullest first.
     *
     * @param blamed whether a fault of a type may be named
     * @param withRules whether a wording may add the rule by which a node acted
     */
    public Stream<Cause> causes(Claims story, Predicate<FaultType> blamed, boolean withRules) {
        return new CauseSentences(this, story, blamed).wordings(withRules);
    }

    /** Whether the wordings of {@link #causes} say what a fault did. */
    public boolean causesNameFault(Claims story, Predicate<FaultType> blamed) {
        return new CauseSentences(this, story, blamed).nameFault();
    }

    /** A part of a critical path, beginning with its length. */
    public String part(CriticalPaths.Part part) {
        return new OutageSentences(notation).part(part);
    }
}
