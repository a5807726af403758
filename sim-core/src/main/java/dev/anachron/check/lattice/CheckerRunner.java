package dev.anachron.check.lattice;

import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.inference.SeenInOrder;
import dev.anachron.check.sequential.Sequential;
import dev.anachron.check.session.Occasions;
import dev.anachron.check.session.TestedGuarantees;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges one run with several checkers, and saves work with the {@link Lattice}: a model holds if a
 * stronger one does, and is broken if a weaker one is. Sequential consistency comes last, since its
 * search can be long and is often not needed.
 */
public final class CheckerRunner {

    /**
     * The models that only the answer to a read can break. The others also restrict the order of
     * changes, which need not show in any answer.
     */
    private static final List<Promise> READ_ONLY_MODELS = List.of(
            Promise.CAUSAL, Promise.PRAM, Promise.MONOTONIC_READS, Promise.READ_YOUR_WRITES);

    /**
     * The checkers that run first: they take little time, and their violation decides the models
     * that take long.
     */
    private static final List<Promise> RUN_FIRST =
            List.of(Promise.LINEARIZABLE, Promise.READ_YOUR_WRITES, Promise.MONOTONIC_READS);

    private static final long LONG_RUN_COST = 5_000_000;

    /**
     * A lower limit if a client's operations overlap: they need a search, which is not worth it
     * just to explain a known verdict.
     */
    private static final long LONG_COST_IF_OPEN = LONG_RUN_COST / 10;

    private static final Dossier.Question<Long> CLIENT_COUNT =
            run -> run.history().operations().stream()
                    .map(Operation::client)
                    .distinct()
                    .count();

    /** What the verdicts are for, which decides how many of them need a proof of their own. */
    private enum Purpose {
        /** A reader gets the reason of each verdict. */
        READING,
        /** A hunt tells violations apart by their proofs. */
        HUNTING,
        /** Statistics need only the proofs of the promises that are asked for. */
        COUNTING
    }

    private final Dossier run;
    private final Collection<? extends Subject> asked;
    private final Purpose purpose;

    /**
     * Whether the searches for an order would take long. Their cost is clients times operations.
     */
    private final boolean isLong;

    private final Map<Promise, Verdict> verdicts = new LinkedHashMap<>();

    /** The models that are known to hold, each with the reason. */
    private final Map<Promise, String> implied = new LinkedHashMap<>();

    private boolean inStoreOrder;

    private CheckerRunner(Dossier run, Collection<? extends Subject> asked, Purpose purpose) {
        this.run = run;
        this.asked = asked;
        this.purpose = purpose;
        this.isLong = run.answer(CLIENT_COUNT) * run.history().operations().size() > LONG_RUN_COST;
    }

    /** The verdicts of the checkers, in the same order. All of them are asked for. */
    public static Map<Promise, Verdict> judge(List<Checker> checkers, Dossier run) {
        return withReasons(
                checkers, run, checkers.stream().map(Checker::promise).toList());
    }

    /**
     * Judges for a reader, who gets each checker's own reason unless the run is long.
     *
     * @param asked the promises that deserve a long search
     */
    public static Map<Promise, Verdict> withReasons(
            List<Checker> checkers, Dossier run, Collection<? extends Subject> asked) {
        return new CheckerRunner(run, asked, Purpose.READING).judgeAll(checkers);
    }

    /**
     * Finds the same verdicts for statistics, which need only the reasons of the promises that are
     * asked for.
     */
    public static Map<Promise, Verdict> judge(
            List<Checker> checkers, Dossier run, Collection<? extends Subject> asked) {
        return new CheckerRunner(run, asked, Purpose.COUNTING).judgeAll(checkers);
    }

    /**
     * Finds the same verdicts for a hunt, which needs the proofs of violations, but no reason why a
     * promise holds.
     */
    public static Map<Promise, Verdict> forHunt(List<Checker> checkers, Dossier run) {
        return new CheckerRunner(run, List.of(), Purpose.HUNTING).judgeAll(checkers);
    }

    private Map<Promise, Verdict> judgeAll(List<Checker> checkers) {
        checkers.forEach(checker -> verdicts.put(checker.promise(), Verdict.unknown("")));
        List<Checker> ranked = checkers.stream()
                .sorted(Comparator.comparingInt(checker -> rank(checker.promise())))
                .toList();
        for (Checker checker : ranked) {
            Promise model = checker.promise();
            String reason = implied.get(model);
            verdicts.put(model, reason == null ? search(checker) : confirm(checker, reason));
            if (reason == null && Lattice.has(model) && holds(model, verdicts)) {
                imply(impliedBy(model, run), model);
            } else if (model.equals(Promise.LINEARIZABLE)
                    && verdicts.containsKey(Promise.SEQUENTIAL)
                    && TestedGuarantees.readKnownObject(run.history())
                    && SeenInOrder.by(run)) {
                inStoreOrder = true;
                implied.put(Promise.SEQUENTIAL, "All operations fit the store's order.");
                imply(Lattice.implied(Promise.SEQUENTIAL), Promise.SEQUENTIAL);
            }
        }
        Map<Promise, Verdict> closed = closed(verdicts);
        if (LevelMap.hasStatus(verdicts, Promise.LINEARIZABLE, Status.UNKNOWN)
                && !answersViolate(checkers)) {
            closed.put(Promise.LINEARIZABLE, verdicts.get(Promise.LINEARIZABLE));
        }
        return closed;
    }

    /**
     * Linearizability is about answers alone, so a weaker model refutes it only if it is violated
     * without versions, too.
     */
    private boolean answersViolate(List<Checker> checkers) {
        Dossier answers = Dossier.of(run.history()
                .with(run.history().operations().stream()
                        .map(operation -> operation.with(Version.NONE))
                        .toList()));
        return checkers.stream()
                .filter(checker ->
                        Lattice.implied(Promise.LINEARIZABLE).contains(checker.promise()))
                .filter(checker -> LevelMap.hasStatus(verdicts, checker.promise(), Status.INVALID))
                .anyMatch(checker -> checker.judge(answers).status() == Status.INVALID);
    }

    private void imply(Collection<Promise> weaker, Promise stronger) {
        weaker.forEach(weakerModel -> implied.putIfAbsent(weakerModel, followsFrom(stronger)));
    }

    private static String followsFrom(Promise stronger) {
        return "It follows from " + stronger.key() + ", which holds.";
    }

    /**
     * Runs a checker. If a weaker model is broken and a proof is needless or slow, it returns
     * unknown, which {@link #closed} replaces.
     */
    private Verdict search(Checker checker) {
        if (!(checker instanceof OrderChecker order)) {
            return checker.judge(run);
        }
        boolean brief = isLong && !asked.contains(order.promise());
        // While linearizability is undecided, the proofs of weaker models may still decide it.
        boolean needless = purpose == Purpose.COUNTING
                && !asked.contains(order.promise())
                && LevelMap.hasStatus(verdicts, Promise.LINEARIZABLE, Status.INVALID);
        if ((brief
                        || needless
                        || order instanceof Sequential
                        || hasManyChains(order, LONG_RUN_COST))
                && Lattice.MAP.followsFromWeaker(verdicts, order.promise())) {
            return Verdict.unknown("");
        }
        return (brief ? order.brief() : order).judge(run);
    }

    /**
     * Whether the checker's vector clocks would be too large. They have an entry for each
     * connection and each change of unknown outcome.
     */
    private boolean hasManyChains(OrderChecker order, long limit) {
        Dependencies dependencies = Dependencies.of(run);
        return order.needsClocks()
                && dependencies.clientOrder().anyOpen()
                && (long) dependencies.size() * dependencies.chains().length > limit;
    }

    /**
     * The verdict on a model that is known to hold. It counts as tested only if the history had a
     * chance to break this very model.
     */
    private Verdict confirm(Checker checker, String reason) {
        Promise model = checker.promise();
        boolean needsReason = purpose == Purpose.READING || asked.contains(model);
        if ((needsReason || !Occasions.areCertain(model, run)) && !takesTooLong(checker)) {
            Verdict verdict = ownVerdict(checker);
            if (verdict.status() != Status.UNKNOWN || !Occasions.areKnown(model)) {
                return verdict;
            }
        }
        return Occasions.exist(model, run) ? Verdict.valid(reason) : Verdict.untested(reason);
    }

    private boolean takesTooLong(Checker checker) {
        return checker instanceof OrderChecker order
                && (isLong || hasManyChains(order, LONG_COST_IF_OPEN));
    }

    /** A run that is linearizable, or fits the store's order, needs no search for an order. */
    private Verdict ownVerdict(Checker checker) {
        if (checker instanceof OrderChecker order && holds(Promise.LINEARIZABLE, verdicts)) {
            return order instanceof Sequential ? Sequential.ofLinearizable(run) : order.atOnce(run);
        } else if (checker instanceof OrderChecker order && inStoreOrder) {
            Verdict verdict = order.atOnce(run);
            return verdict.status() == Status.VALID ? verdict : Verdict.unknown("");
        }
        return search(checker);
    }

    private static boolean holds(Promise model, Map<Promise, Verdict> verdicts) {
        return LevelMap.hasStatus(verdicts, model, Status.VALID);
    }

    /**
     * The models that need no check if this one holds. An order that explains the answers need not
     * be the store's, by which the session guarantees are judged.
     */
    private static List<Promise> impliedBy(Promise model, Dossier run) {
        return Lattice.implied(model).stream()
                .filter(weaker -> model.equals(Promise.LINEARIZABLE)
                        || !Lattice.SESSION_GUARANTEES.contains(weaker)
                        || !Dependencies.isByStore(run))
                .toList();
    }

    private static int rank(Promise model) {
        if (RUN_FIRST.contains(model)) {
            return RUN_FIRST.indexOf(model) - RUN_FIRST.size() - 1;
        }
        return model.equals(Promise.SEQUENTIAL) ? Lattice.LEVELS.size() : Lattice.place(model);
    }

    /**
     * The verdicts and what follows from them. A linearizable history keeps every model, even if
     * the store put the changes in another order than the linearization. Otherwise a breach of a
     * weaker model is one of the stronger models too, and a history that keeps a stronger model
     * keeps the weaker ones.
     */
    public static Map<Promise, Verdict> closed(Map<Promise, Verdict> verdicts) {
        Map<Promise, Verdict> closed = new LinkedHashMap<>(verdicts);
        if (holds(Promise.LINEARIZABLE, verdicts)) {
            markWeakerValid(closed, Promise.LINEARIZABLE);
            return inheritTested(closed);
        }
        for (Level level : Lattice.LEVELS) {
            if (closed.containsKey(level.promise())) {
                inheritBreach(closed, level.promise());
            }
        }
        for (Level level : Lattice.LEVELS) {
            if (holds(level.promise(), closed)) {
                markWeakerValid(closed, level.promise());
            }
        }
        return inheritTested(closed);
    }

    /**
     * If a history could have broken a weaker model, it could have broken the stronger ones, too.
     */
    private static Map<Promise, Verdict> inheritTested(Map<Promise, Verdict> verdicts) {
        for (Level level : Lattice.LEVELS) {
            Verdict verdict = verdicts.get(level.promise());
            if (verdict != null && verdict.status() == Status.VALID && !verdict.tested()) {
                Lattice.implied(level.promise()).stream()
                        .filter(READ_ONLY_MODELS::contains)
                        .filter(weaker -> holds(weaker, verdicts)
                                && verdicts.getOrDefault(weaker, verdict).tested())
                        .findFirst()
                        .ifPresent(weaker -> verdicts.put(
                                level.promise(),
                                Verdict.valid("An answer that violates " + weaker.key()
                                        + " would have violated this, too, and none did.")));
            }
        }
        return verdicts;
    }

    private static void inheritBreach(Map<Promise, Verdict> verdicts, Promise model) {
        if (LevelMap.hasStatus(verdicts, model, Status.INVALID)) {
            return;
        }
        for (Level level : Lattice.LEVELS) {
            Verdict broken = verdicts.get(level.promise());
            if (broken != null
                    && broken.status() == Status.INVALID
                    && Lattice.implied(model).contains(level.promise())) {
                verdicts.put(model, LevelMap.includesBroken(level.promise(), broken));
                return;
            }
        }
    }

    private static void markWeakerValid(Map<Promise, Verdict> verdicts, Promise stronger) {
        boolean tested = verdicts.getOrDefault(stronger, Verdict.unknown("")).tested();
        String reason = followsFrom(stronger);
        for (Promise weaker : Lattice.implied(stronger)) {
            Verdict verdict = verdicts.get(weaker);
            if (verdict != null && verdict.status() != Status.VALID) {
                // Reads that differ must not be passed over, even if a late write can explain them.
                String all = verdict.status() == Status.UNKNOWN
                                && !verdict.evidence().isEmpty()
                                && weaker.equals(Promise.CONVERGENCE)
                        ? reason + " Yet " + verdict.evidence().get(0).text() + " and "
                                + verdict.evidence().get(1).text()
                                + "; only a change of unknown outcome can explain that."
                        : reason;
                verdicts.put(weaker, tested ? Verdict.valid(all) : Verdict.untested(all));
            }
        }
    }
}
