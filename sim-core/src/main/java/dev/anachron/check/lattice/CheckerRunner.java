package dev.anachron.check.lattice;

import static dev.anachron.check.lattice.Lattice.LINEARIZABLE;
import static dev.anachron.check.lattice.Lattice.SEQUENTIAL;

import dev.anachron.base.Lists;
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
    private static final List<String> READ_ONLY_MODELS =
            List.of("causal", "pram", "monotonic-reads", "read-your-writes");

    /** The checkers that run first: they take little time, and their violation decides the models that take long. */
    private static final List<String> RUN_FIRST =
            List.of(LINEARIZABLE, "read-your-writes", "monotonic-reads");

    private static final long LONG_RUN_COST = 5_000_000;

    /** A lower limit if a client's operations overlap: they need a search, which is not worth it just to explain a known verdict. */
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
    private final Collection<String> asked;
    private final Purpose purpose;

    /** Whether the searches for an order would take long. Their cost is clients times operations. */
    private final boolean isLong;

    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    /** The models that are known to hold, each with the reason. */
    private final Map<String, String> implied = new LinkedHashMap<>();

    private boolean inStoreOrder;

    private CheckerRunner(Dossier run, Collection<String> asked, Purpose purpose) {
        this.run = run;
        this.asked = asked;
        this.purpose = purpose;
        this.isLong = run.answer(CLIENT_COUNT) * run.history().operations().size() > LONG_RUN_COST;
    }

    /** The verdicts of the checkers, in the same order. All of them are asked for. */
    public static Map<String, Verdict> judge(List<Checker> checkers, Dossier run) {
        return withReasons(checkers, run, Lists.map(checkers, Checker::name));
    }

    /**
     * Judges for a reader, who gets each checker's own reason unless the run is long.
     *
     * @param asked the promises that deserve a long search
     */
    public static Map<String, Verdict> withReasons(
            List<Checker> checkers, Dossier run, Collection<String> asked) {
        return new CheckerRunner(run, asked, Purpose.READING).judgeAll(checkers);
    }

    /** Finds the same verdicts for statistics, which need only the reasons of the promises that are asked for. */
    public static Map<String, Verdict> judge(
            List<Checker> checkers, Dossier run, Collection<String> asked) {
        return new CheckerRunner(run, asked, Purpose.COUNTING).judgeAll(checkers);
    }

    /** Finds the same verdicts for a hunt, which needs the proofs of violations, but no reason why a promise holds. */
    public static Map<String, Verdict> forHunt(List<Checker> checkers, Dossier run) {
        return new CheckerRunner(run, List.of(), Purpose.HUNTING).judgeAll(checkers);
    }

    private Map<String, Verdict> judgeAll(List<Checker> checkers) {
        checkers.forEach(checker -> verdicts.put(checker.name(), Verdict.unknown("")));
        List<Checker> ranked = checkers.stream()
                .sorted(Comparator.comparingInt(checker -> rank(checker.name())))
                .toList();
        for (Checker checker : ranked) {
            String name = checker.name();
            String reason = implied.get(name);
            verdicts.put(name, reason == null ? search(checker) : confirm(checker, reason));
            if (reason == null && Lattice.has(name) && holds(name, verdicts)) {
                imply(impliedBy(name, run), name);
            } else if (name.equals(LINEARIZABLE)
                    && verdicts.containsKey(SEQUENTIAL)
                    && TestedGuarantees.readKnownObject(run.history())
                    && SeenInOrder.by(run)) {
                inStoreOrder = true;
                implied.put(SEQUENTIAL, "All operations fit the store's order.");
                imply(Lattice.implied(SEQUENTIAL), SEQUENTIAL);
            }
        }
        Map<String, Verdict> closed = closed(verdicts);
        if (LevelMap.hasStatus(verdicts, LINEARIZABLE, Status.UNKNOWN)
                && !answersViolate(checkers)) {
            closed.put(LINEARIZABLE, verdicts.get(LINEARIZABLE));
        }
        return closed;
    }

    /** Linearizability is about answers alone, so a weaker model refutes it only if it is violated without versions, too. */
    private boolean answersViolate(List<Checker> checkers) {
        Dossier answers = Dossier.of(run.history()
                .with(Lists.map(
                        run.history().operations(), operation -> operation.with(Version.NONE))));
        return checkers.stream()
                .filter(checker -> Lattice.implied(LINEARIZABLE).contains(checker.name()))
                .filter(checker -> LevelMap.hasStatus(verdicts, checker.name(), Status.INVALID))
                .anyMatch(checker -> checker.judge(answers).status() == Status.INVALID);
    }

    private void imply(Collection<String> weaker, String stronger) {
        weaker.forEach(weakerName -> implied.putIfAbsent(weakerName, followsFrom(stronger)));
    }

    private static String followsFrom(String stronger) {
        return "It follows from " + stronger + ", which holds.";
    }

    /** Runs a checker. If a weaker model is broken and a proof is needless or slow, it returns unknown, which {@link #closed} replaces. */
    private Verdict search(Checker checker) {
        if (!(checker instanceof OrderChecker order)) {
            return checker.judge(run);
        }
        boolean brief = isLong && !asked.contains(order.name());
        // While linearizability is undecided, the proofs of weaker models may still decide it.
        boolean needless = purpose == Purpose.COUNTING
                && !asked.contains(order.name())
                && LevelMap.hasStatus(verdicts, LINEARIZABLE, Status.INVALID);
        if ((brief
                        || needless
                        || order instanceof Sequential
                        || hasManyChains(order, LONG_RUN_COST))
                && Lattice.MAP.followsFromWeaker(verdicts, order.name())) {
            return Verdict.unknown("");
        }
        return (brief ? order.brief() : order).judge(run);
    }

    /** Whether the checker's vector clocks would be too large. They have an entry for each connection and each change of unknown outcome. */
    private boolean hasManyChains(OrderChecker order, long limit) {
        Dependencies dependencies = Dependencies.of(run);
        return order.needsClocks()
                && dependencies.clientOrder().anyOpen()
                && (long) dependencies.size() * dependencies.chains().length > limit;
    }

    /** The verdict on a model that is known to hold. It counts as tested only if the history had a chance to break this very model. */
    private Verdict confirm(Checker checker, String reason) {
        String name = checker.name();
        boolean needsReason = purpose == Purpose.READING || asked.contains(name);
        if ((needsReason || !Occasions.areCertain(name, run)) && !takesTooLong(checker)) {
            Verdict verdict = ownVerdict(checker);
            if (verdict.status() != Status.UNKNOWN || !Occasions.areKnown(name)) {
                return verdict;
            }
        }
        return Occasions.exist(name, run) ? Verdict.valid(reason) : Verdict.untested(reason);
    }

    private boolean takesTooLong(Checker checker) {
        return checker instanceof OrderChecker order
                && (isLong || hasManyChains(order, LONG_COST_IF_OPEN));
    }

    /** A run that is linearizable, or fits the store's order, needs no search for an order. */
    private Verdict ownVerdict(Checker checker) {
        if (checker instanceof OrderChecker order && holds(LINEARIZABLE, verdicts)) {
            return order instanceof Sequential ? Sequential.ofLinearizable(run) : order.atOnce(run);
        } else if (checker instanceof OrderChecker order && inStoreOrder) {
            Verdict verdict = order.atOnce(run);
            return verdict.status() == Status.VALID ? verdict : Verdict.unknown("");
        }
        return search(checker);
    }

    private static boolean holds(String name, Map<String, Verdict> verdicts) {
        return LevelMap.hasStatus(verdicts, name, Status.VALID);
    }

    /**
     * The models that need no check if this one holds. An order that explains the answers need not be
     * the store's, by which the session guarantees are judged.
     */
    private static List<String> impliedBy(String name, Dossier run) {
        return Lattice.implied(name).stream()
                .filter(weaker -> name.equals(LINEARIZABLE)
                        || !Lattice.SESSION_GUARANTEES.contains(weaker)
                        || !Dependencies.isByStore(run))
                .toList();
    }

    private static int rank(String name) {
        if (RUN_FIRST.contains(name)) {
            return RUN_FIRST.indexOf(name) - RUN_FIRST.size() - 1;
        }
        return name.equals(SEQUENTIAL) ? Lattice.LEVELS.size() : Lattice.place(name);
    }

    /**
     * The verdicts and what follows from them. A linearizable history keeps every model, even if the store put the
     * changes in another order than the linearization. Otherwise a breach of a weaker model is one of the stronger
     * models too, and a history that keeps a stronger model keeps the weaker ones.
     */
    public static Map<String, Verdict> closed(Map<String, Verdict> verdicts) {
        Map<String, Verdict> closed = new LinkedHashMap<>(verdicts);
        if (holds(LINEARIZABLE, verdicts)) {
            markWeakerValid(closed, LINEARIZABLE);
            return inheritTested(closed);
        }
        for (Level level : Lattice.LEVELS) {
            if (closed.containsKey(level.name())) {
                inheritBreach(closed, level.name());
            }
        }
        for (Level level : Lattice.LEVELS) {
            if (holds(level.name(), closed)) {
                markWeakerValid(closed, level.name());
            }
        }
        return inheritTested(closed);
    }

    /** If a history could have broken a weaker model, it could have broken the stronger ones, too. */
    private static Map<String, Verdict> inheritTested(Map<String, Verdict> verdicts) {
        for (Level level : Lattice.LEVELS) {
            Verdict verdict = verdicts.get(level.name());
            if (verdict != null && verdict.status() == Status.VALID && !verdict.tested()) {
                Lattice.implied(level.name()).stream()
                        .filter(READ_ONLY_MODELS::contains)
                        .filter(weaker -> holds(weaker, verdicts)
                                && verdicts.getOrDefault(weaker, verdict).tested())
                        .findFirst()
                        .ifPresent(weaker -> verdicts.put(
                                level.name(),
                                Verdict.valid("An answer that violates " + weaker
                                        + " would have violated this, too, and none did.")));
            }
        }
        return verdicts;
    }

    private static void inheritBreach(Map<String, Verdict> verdicts, String name) {
        if (LevelMap.hasStatus(verdicts, name, Status.INVALID)) {
            return;
        }
        for (Level level : Lattice.LEVELS) {
            Verdict broken = verdicts.get(level.name());
            if (broken != null
                    && broken.status() == Status.INVALID
                    && Lattice.implied(name).contains(level.name())) {
                verdicts.put(name, LevelMap.includesBroken(level.name(), broken));
                return;
            }
        }
    }

    private static void markWeakerValid(Map<String, Verdict> verdicts, String stronger) {
        boolean tested = verdicts.getOrDefault(stronger, Verdict.unknown("")).tested();
        String reason = followsFrom(stronger);
        for (String weaker : Lattice.implied(stronger)) {
            Verdict verdict = verdicts.get(weaker);
            if (verdict != null && verdict.status() != Status.VALID) {
                // Reads that differ must not be passed over, even if a late write can explain them.
                String all = verdict.status() == Status.UNKNOWN
                                && !verdict.evidence().isEmpty()
                                && weaker.equals("convergence")
                        ? reason + " Yet " + verdict.evidence().get(0).text() + " and "
                                + verdict.evidence().get(1).text()
                                + "; only a change of unknown outcome can explain that."
                        : reason;
                verdicts.put(weaker, tested ? Verdict.valid(all) : Verdict.untested(all));
            }
        }
    }
}
