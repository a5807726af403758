package dev.anachron.report;

import dev.anachron.check.Limit;
import dev.anachron.check.Measure;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Compares;
import dev.anachron.scenario.Expectation.Near;
import dev.anachron.scenario.Expectation.Relation;

import java.util.List;
import java.util.Optional;

/**
 * Converts an expectation about a number, such as {@code elections: "< 5"}, into a promise (a
 * limit), which is then reported like any other.
 */
public final class Limits {
    private Limits() {}

    /**
     * The promise; empty if the expectation is not about a number. {@code elections: "< 5"} is a
     * promise itself. An expectation of bad values, such as {@code unavailable-for: "> 4s"}, means
     * that the opposite promise should break.
     */
    public static Optional<Limit> of(Expectation expectation) {
        if (!(expectation.subject() instanceof Measure measure)
                || !expectation.demand().aboutNumber()) {
            return Optional.empty();
        }
        String bound = expectation.written().bound();
        if (expectation.demand() instanceof Near near) {
            return Optional.of(new Limit(measure, measure.key() + " " + bound, near::holds));
        }
        Compares demand = (Compares) expectation.demand();
        Relation relation = demand.relation();
        if (relation == Relation.AT_LEAST && demand.bound() == 0 && !measure.moreIsBetter()) {
            return Optional.empty(); // the expectation only asks to show the number
        }
        boolean negated = asksForTheWorse(relation, measure);
        String promise = measure.key() + " " + (negated ? opposite(relation) : relation).sign()
                + " " + bound;
        return Optional.of(new Limit(
                measure, promise, number -> relation.holds(number, demand.bound()) != negated));
    }

    private static boolean asksForTheWorse(Relation relation, Measure measure) {
        boolean asksForMore = relation == Relation.MORE || relation == Relation.AT_LEAST;
        return relation != Relation.EQUAL && asksForMore != measure.moreIsBetter();
    }

    /**
     * The demand that is met when an expectation's bound on bad values is exceeded: {@code > 0} for
     * {@code lost-writes: "= 0"}. Empty if the expectation sets no such bound.
     */
    public static Optional<String> exceeded(Expectation expectation) {
        if (!(expectation.demand() instanceof Compares demand
                && expectation.subject() instanceof Measure measure)) {
            return Optional.empty();
        }
        boolean none = demand.relation() == Relation.EQUAL && demand.bound() == 0;
        Relation relation = none ? Relation.AT_MOST : demand.relation();
        return relation == Relation.EQUAL || asksForTheWorse(relation, measure)
                ? Optional.empty()
                : Optional.of(
                        opposite(relation).sign() + " " + expectation.written().bound());
    }

    private static Relation opposite(Relation relation) {
        return switch (relation) {
            case LESS -> Relation.AT_LEAST;
            case AT_MOST -> Relation.MORE;
            case EQUAL -> Relation.EQUAL;
            case AT_LEAST -> Relation.LESS;
            case MORE -> Relation.AT_MOST;
        };
    }

    /** The promises about numbers in these expectations. */
    public static List<Limit> of(List<Expectation> expectations) {
        return expectations.stream()
                .flatMap(expectation -> of(expectation).stream())
                .toList();
    }

    /**
     * The broken promises about numbers, such as {@code unavailable-for: "< 4s"}, that the
     * variant's expectations mention. The name of the measure replaces that of a checker.
     */
    public static List<Finding> brokenIn(Judged judged) {
        return of(judged.variant().expectations()).stream()
                .flatMap(limit -> broken(judged, limit).stream())
                .toList();
    }

    /** The finding of a limit that the run exceeds. */
    public static Optional<Finding> broken(Judged judged, Limit limit) {

        return Findings.measured(judged, limit.measure())
                .filter(measured -> !Double.isNaN(measured.value()))
                .filter(measured -> !measured.result().meets(limit.kept()))
                .map(measured -> new Finding(
                        limit.measure(),
                        limit.text(),
                        limit.judge(measured.value(), judged.dossier())));
    }
}
