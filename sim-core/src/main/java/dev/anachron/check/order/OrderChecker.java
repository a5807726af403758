package dev.anachron.check.order;

import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.ambiguous.SessionSearch;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.UnansweredChanges;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.subject.Promise;

import java.util.function.Function;

/**
 * The base class of checkers that judge the order of operations on all objects together, from their
 * {@link Dependencies}. A subclass decides on given dependencies. This class chooses whether those
 * come from the store's versions or from the answers alone.
 */
public abstract class OrderChecker extends AbstractChecker {
    private final Asked requiredOrder;

    protected OrderChecker(Promise promise, Asked requiredOrder, String definition) {
        super(promise, definition);
        this.requiredOrder = requiredOrder;
    }

    /** The verdict on a history in which no read returned a value that was never written. */
    public abstract Verdict decide(Dependencies dependencies);

    /**
     * Whether the checker needs to know what each client had heard of, which takes {@link Clocks}.
     */
    public boolean needsClocks() {
        return true;
    }

    /** This checker with a budget for long runs whose scenario does not ask for its model. */
    public OrderChecker brief() {
        return this;
    }

    /** The verdict on any history. */
    public Verdict check(Dependencies dependencies) {
        Verdict thinAir = ConstrainingReads.thinAir(dependencies);
        if (thinAir != null) {
            return thinAir;
        } else if (needsClocks() && Clocks.tooLarge(dependencies)) {
            return Verdict.unknown("Undecided: with " + dependencies.sessions()
                    + (dependencies.clientOrder().anyOpen() ? " connections" : " clients")
                    + ", it takes too much memory to work out what each had heard of.");
        }
        return settled(dependencies, decide(dependencies));
    }

    /**
     * Tries to settle a verdict that is open because some answers do not tell which change was
     * seen. Returns the first verdict if that fails.
     */
    public abstract Verdict settled(Dependencies dependencies, Verdict first);

    /** Which order of changes the model asks for. */
    public enum Asked {
        /** Any order that explains the answers. */
        ANY,
        /** The store's order, if it is known, and it must explain the answers. */
        EXPLAINING,
        /** The store's order, if it is known. */
        STORED
    }

    /**
     * The verdict on a run. What a counter returned depends on all changes before, and the store
     * may have lost or repeated some. So the store's order proves that a model holds only if it
     * gives every answer. Otherwise the answers decide.
     */
    @Override
    public Verdict check(Dossier run) {
        Dependencies deps = Dependencies.of(run);
        if (requiredOrder == Asked.STORED) {
            return byVersionsAndAnswers(deps, this::check);
        }
        Verdict asStored = check(deps);
        if (!deps.sumsByStore()) {
            return unlessAnswersDiffer(deps, asStored);
        }
        boolean decides = asStored.status() == Status.VALID
                ? deps.storeGivesSums()
                : asStored.status() == Status.INVALID && requiredOrder == Asked.EXPLAINING;
        return decides ? unlessAnswersDiffer(deps, asStored) : check(deps.byAnswers());
    }

    /**
     * The verdict by a run's versions, unless the answers alone show a breach: a version does not
     * tell that a set has lost an item. So versions that do not give the answers prove nothing,
     * either.
     */
    public static Verdict byVersionsAndAnswers(
            Dependencies deps, Function<Dependencies, Verdict> judge) {
        Verdict first = judge.apply(deps);
        if (first.status() == Status.INVALID || !deps.answersTellMore()) {
            return first;
        }
        Verdict byAnswers = judge.apply(deps.byAnswers());
        boolean unproven = first.status() == Status.VALID
                && byAnswers.status() == Status.UNKNOWN
                && deps.sumsByStore()
                && !deps.storeGivesSums();
        return unproven || SessionSearch.contests(byAnswers) ? byAnswers : first;
    }

    /**
     * Judges again by the answers alone if versions only guessed which change was seen, since a
     * guess proves no violation.
     */
    private Verdict unlessAnswersDiffer(Dependencies deps, Verdict asStored) {
        if (requiredOrder != Asked.ANY || !deps.sourcesByStore()) {
            return asStored;
        }
        Verdict byAnswers = check(deps.byAnswers());
        boolean stands = byAnswers.status() == Status.UNKNOWN && asStored.status() == Status.VALID;
        return stands || byAnswers.status() == asStored.status() ? asStored : byAnswers;
    }

    /** The verdict on a run without a search, which stays open if only a search can decide. */
    public Verdict atOnce(Dossier run) {
        Dependencies deps = Dependencies.of(run);
        return needsClocks() && Clocks.tooLarge(deps) ? Verdict.unknown("") : decide(deps);
    }

    /**
     * Judges all shards together, because the model covers all objects. A guess may settle an open
     * verdict.
     */
    @Override
    public Verdict judge(Dossier run) {
        Verdict verdict = check(run);
        if (verdict.status() != Status.UNKNOWN || !Dependencies.isByStore(run)) {
            return verdict;
        }
        Dossier guessed = run.answer(UnansweredChanges.GUESSED);
        Verdict withGuess = guessed.equals(run) ? verdict : atOnce(guessed);
        return withGuess.status() == Status.VALID ? withGuess : verdict;
    }
}
