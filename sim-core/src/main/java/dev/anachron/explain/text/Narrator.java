package dev.anachron.explain.text;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.CoordinationClaim;
import dev.anachron.explain.Copy;
import dev.anachron.explain.GeneralsClaim;
import dev.anachron.explain.NodeClaim;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.history.Operation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts the claims of one story into words. No other code words a story, and no code reads these sentences. */
public final class Narrator {
    private final Notation notation;

    /** For one story about this run. Each notation is explained where it first occurs. */
    public Narrator(Dossier run) {
        this.notation = new Notation(run);
    }

    /** A sentence for each claim, with its moment, its operation and the parties that it names. */
    public List<Evidence> sentences(List<? extends Claim> claims) {
        return claims.stream().map(this::sentence).toList();
    }

    /** One claim as a sentence. */
    public Evidence sentence(Claim claim) {
        notation.beginSentence();
        String text;
        if (claim instanceof Step step) {
            text = new StepSentences(notation).of(step);
        } else if (claim instanceof CoordinationClaim one) {
            text = new CoordinationSentences(notation).of(one);
        } else if (claim instanceof GeneralsClaim one) {
            text = new GeneralsSentences(notation).of(one);
        } else if (claim instanceof NodeClaim one) {
            text = new NodeSentences(notation).of(one);
        } else if (claim instanceof Copy copy) {
            text = new CopySentences(notation).of(copy);
        } else if (claim instanceof Path path) {
            text = new PathSentences(notation).of(path);
        } else if (claim instanceof ConsensusClaim one) {
            text = new ConsensusSentences(notation).of(one);
        } else if (claim instanceof TransactionClaim one) {
            text = new TransactionSentences(notation).of(one);
        } else if (claim instanceof OutageClaim one) {
            text = new OutageSentences(notation).of(one);
        } else {
            text = new ConclusionSentences(notation).of((Conclusion) claim);
        }
        Operation operation = claim instanceof Claim.OfOperation one
                ? one.operation()
                : claim instanceof Conclusion.Lost lost ? lost.change().operation() : null;
        return new Evidence(
                operation == null ? -1 : operation.id(), claim.atNanos(), text, notation.named());
    }

    /** Claims about stretches of time as clauses, without their times and numbers. */
    public String clauses(List<Path> paths) {
        return new PathSentences(notation).clauses(paths);
    }

    /** What happened to whom in a story, as a clause. */
    public Optional<String> outcome(List<Claim> story) {
        return summaries().flatMap(one -> one.outcome(story).stream()).findFirst();
    }

    /** Why it happened, as a clause that can follow "because". */
    public Optional<String> cause(List<Claim> story) {
        return summaries().flatMap(one -> one.cause(story).stream()).findFirst();
    }

    private Stream<Summary> summaries() {
        return Stream.of(
                new LockSummary(notation),
                new SessionSummary(notation),
                new GeneralsSummary(notation),
                new NodeSummary(notation),
                new EmptyReadSummary(notation),
                new TransactionSummary(notation),
                new OutageSummary(notation),
                new ConsensusSummary(notation),
                new CopySummary(notation),
                new FaultSummary(notation));
    }
}
