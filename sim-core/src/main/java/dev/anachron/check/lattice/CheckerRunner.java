package dev.anachron.check.lattice;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.SeenInOrder;
import dev.anachron.check.sequential.Sequential;
import dev.anachron.check.session.Sessions;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Judges one run with several checkers, and adds the conclusions of the {@link Lattice}. Sequential
 * consistency comes last: its search can be long, and is not needed if another verdict decides.
 */
public final class CheckerRunner {
    private static final String LINEARIZABLE = "linearizable";
    private static final String SEQUENTIAL = "sequential";

    /**
     * The models that only the answer to a read can break. The others also restrict the order of
     * changes, which need not show in any answer.
     */
    private static final List<String> OF_READS =
            List.of("causal", "pram", "monotonic-reads", "read-your-writes");

    private static final Verdict UNRELATED =
            Verdict.untested("Nothing to judge: no client made both operations that it relates.");

    private static final long LONG = 5_000_000;
    private static final Dossier.Question<Long> CLIENTS = run -> run.history().operations().stream()
            .map(Operation::client)
            .distinct()
            .count();

    private CheckerRunner() {}

    /** The verdicts of the checkers, in the same order. */
    public static Map<String, Verdict> judge(List<Checker> checkers, Dossier run) {
        Map<String, Verdict> verdicts = open(checkers);
        if (isLong(run)) {
            checkers.stream()
                    .filter(one -> one.name().equals(LINEARIZABLE))
                    .forEach(one -> verdicts.put(LINEARIZABLE, one.judge(run)));
            if (verdicts.containsKey(SEQUENTIAL) && !holds(LINEARIZABLE, verdicts)) {
                proveSequential(run, verdicts);
            }
        }
        for (Checker checker : checkers) {
            if (!checker.name().equals(SEQUENTIAL)
                    && !(checker.name().equals(LINEARIZABLE) && isLong(run))) {
                verdicts.put(checker.name(), judge(checker, run, verdicts));
            }
        }
        checkers.stream()
                .filter(one -> one.name().equals(SEQUENTIAL) && !holds(SEQUENTIAL, verdicts))
                .forEach(one -> sequential(one, run, verdicts));
        return closed(verdicts);
    }

    /** The weaker models take a time of clients times operations, which is too much for a reason of their own. */
    private static boolean isLong(Dossier run) {
        return run.answer(CLIENTS) * run.history().operations().size() > LONG;
    }

    /** Does not search for what follows from a stronger model that was judged first. */
    private static Verdict judge(Checker checker, Dossier run, Map<String, Verdict> verdicts) {
        return checker instanceof OrderChecker order
                        && (holds(LINEARIZABLE, verdicts) || holds(SEQUENTIAL, verdicts))
                        && Lattice.implied(LINEARIZABLE).contains(checker.name())
                ? isLong(run) ? Verdict.unknown("") : order.atOnce(run)
                : checker.judge(run);
    }

    /**
     * Judges without checking each model: one that holds because a stronger one does is not checked
     * itself.
     *
     * @param asked the checkers whose own reasons are needed
     */
    public static Map<String, Verdict> judge(
            List<Checker> checkers, Dossier run, Collection<String> asked) {
        Map<String, Verdict> verdicts = open(checkers);
        List<Checker> strongestFirst = new ArrayList<>(checkers);
        strongestFirst.sort(Comparator.comparingInt(checker -> rank(checker.name())));
        Set<String> kept = new LinkedHashSet<>();
        for (Checker checker : strongestFirst) {
            String name = checker.name();
            boolean follows = kept.contains(name) && !asked.contains(name);
            if (!follows && name.equals(SEQUENTIAL)) {
                sequential(checker, run, verdicts);
            } else if (!follows) {
                verdicts.put(name, checker.judge(run));
            } else if (!Sessions.couldBreak(name, run.history())) {
                verdicts.put(name, UNRELATED);
            }
            if (!follows && Lattice.has(name) && holds(name, verdicts)) {
                kept.addAll(following(name, run));
            } else if (name.equals(LINEARIZABLE)
                    && !asked.contains(SEQUENTIAL)
                    && proveSequential(run, verdicts)) {
                kept.add(SEQUENTIAL);
                kept.addAll(Lattice.implied(SEQUENTIAL));
            }
        }
        return closed(verdicts);
    }

    /** Notes the verdict if a run tests sequential consistency, and its versions prove it. */
    private static boolean proveSequential(Dossier run, Map<String, Verdict> verdicts) {
        if (Sessions.readKnownObject(run.history()) && SeenInOrder.by(run)) {
            verdicts.put(SEQUENTIAL, Verdict.valid("All operations fit the store's order."));
        }
        return holds(SEQUENTIAL, verdicts);
    }

    private static boolean holds(String name, Map<String, Verdict> verdicts) {
        return Lattice.is(verdicts, name, Status.VALID);
    }

    /**
     * The models that need no check if this one holds. An order that explains the answers need not be
     * the store's, by which the session guarantees are judged.
     */
    private static List<String> following(String name, Dossier run) {
        return Lattice.implied(name).stream()
                .filter(weaker -> name.equals(LINEARIZABLE)
                        || !Lattice.SESSION_GUARANTEES.contains(weaker)
                        || !Dependencies.isByStore(run))
                .toList();
    }

    private static Map<String, Verdict> open(List<Checker> checkers) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        checkers.forEach(checker -> verdicts.put(checker.name(), Verdict.unknown("")));
        return verdicts;
    }

    /** Searches for an order only if the other verdicts leave the question open. */
    private static void sequential(Checker checker, Dossier run, Map<String, Verdict> verdicts) {
        if (holds(LINEARIZABLE, verdicts)) {
            verdicts.put(SEQUENTIAL, Sequential.ofLinearizable(run));
        } else if (!Lattice.MAP.followsFromWeaker(verdicts, SEQUENTIAL)) {
            verdicts.put(SEQUENTIAL, checker.judge(run));
        }
    }

    private static int rank(String name) {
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
            keep(closed, LINEARIZABLE);
            return tested(closed);
        }
        for (Level level : Lattice.LEVELS) {
            if (!level.name().equals(LINEARIZABLE) && closed.containsKey(level.name())) {
                violate(closed, level.name());
            }
        }
        for (Level level : Lattice.LEVELS) {
            if (holds(level.name(), closed)) {
                keep(closed, level.name());
            }
        }
        return tested(closed);
    }

    /**
     * If a history could have broken a weaker model, it could have broken the stronger ones, too.
     */
    private static Map<String, Verdict> tested(Map<String, Verdict> verdicts) {
        for (Level level : Lattice.LEVELS) {
            Verdict own = verdicts.get(level.name());
            if (own != null && own.status() == Status.VALID && !own.tested()) {
                Lattice.implied(level.name()).stream()
                        .filter(OF_READS::contains)
                        .filter(weaker -> holds(weaker, verdicts)
                                && verdicts.getOrDefault(weaker, own).tested())
                        .findFirst()
                        .ifPresent(weaker -> verdicts.put(
                                level.name(),
                                Verdict.valid("An answer that breaks " + weaker
                                        + " would have broken this, too, and none did.")));
            }
        }
        return verdicts;
    }

    private static void violate(Map<String, Verdict> verdicts, String name) {
        if (Lattice.is(verdicts, name, Status.INVALID)) {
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

    private static void keep(Map<String, Verdict> verdicts, String stronger) {
        boolean tested = verdicts.getOrDefault(stronger, Verdict.unknown("")).tested();
        String reason = "It follows from " + stronger + ", which holds.";
        for (String weaker : Lattice.implied(stronger)) {
            Verdict own = verdicts.get(weaker);
            if (own != null && own.status() != Status.VALID) {
                // Reads that differ must not be passed over, even if a late write can explain them.
                String all = own.status() == Status.UNKNOWN
                                && !own.evidence().isEmpty()
                                && weaker.equals("convergence")
                        ? reason + " Yet " + own.evidence().get(0).text() + " and "
                                + own.evidence().get(1).text()
                                + "; only a change of unknown outcome can explain that."
                        : reason;
                verdicts.put(weaker, tested ? Verdict.valid(all) : Verdict.untested(all));
            }
        }
    }
}
