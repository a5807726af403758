package dev.anachron.answer;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.text.Texts;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Joins the parts of a variant's result into sentences, in the same order for runs, cards and
 * sweeps: value, cause, other harm, extra costs. Empty parts are left out.
 *
 * @param value a clause on the subject, or several on a script or an election
 * @param cause whole sentences
 * @param harm a clause on the gravest other harm
 * @param good whether the value is good news, so that a harm or cost follows with "but"
 */
record VariantWords(List<String> value, String cause, String harm, Prices prices, boolean good) {
    /**
     * The gravest harm that the clause on the subject does not already report. An outage is skipped
     * if the prices mention missing answers.
     *
     * @param harms the gravest first
     */
    static Optional<Subject> otherHarm(
            List<Subject> harms, Subject subject, Status status, Prices prices) {
        boolean reportsError = status == Status.INVALID
                || (subject.isIn(Family.STALENESS) && !subject.countsErrors());
        Subject counted = subject.isIn(Family.STALENESS) ? Measures.STALE_READS : subject;
        return harms.stream()
                .filter(harm -> !(reportsError && new Harm(harm).isAbout(counted)))
                // Beside a concrete error, linearizability would only displace an outage.
                .filter(harm -> !(status == Status.INVALID && harm.is(Promise.LINEARIZABLE)))
                .filter(harm -> !harm.is(Measures.OUTAGE)
                        || (!subject.whole().isIn(Family.AVAILABILITY)
                                && prices.answers().isEmpty()))
                .findFirst();
    }

    /** @param opening names the variant; may be empty */
    List<String> sentences(String opening) {
        List<String> sentences = new ArrayList<>();
        value.forEach(clause ->
                sentences.add(sentences.isEmpty() ? Texts.joined(", ", opening, clause) : clause));
        sentences.add(cause);
        List<String> rest = Stream.of(harm, prices.answers(), prices.latency())
                .filter(part -> !part.isEmpty())
                .toList();
        for (int i = 0; i < rest.size(); i++) {
            sentences.add(
                    (i > 0 ? "" : good ? "but " : harm.isEmpty() ? "" : "also, ") + rest.get(i));
        }
        sentences.removeIf(String::isEmpty);
        return sentences;
    }
}
