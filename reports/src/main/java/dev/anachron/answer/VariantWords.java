package dev.anachron.answer;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Harm;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;
import dev.anachron.report.Texts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The template that words a variant in runs, cards and sweeps: value, cause, other harm and price. Empty parts are left out.
 *
 * @param value a clause on the subject, or several on a script or an election
 * @param cause whole sentences
 * @param harm a clause on the gravest other harm
 * @param good whether the rest of the text is a contrast to the value
 */
record VariantWords(List<String> value, String cause, String harm, Prices prices, boolean good) {
    /**
     * The gravest harm that the value does not tell. Missing answers as a price tell an outage.
     *
     * @param harms the gravest first
     */
    static Optional<Subject> otherHarm(
            List<Subject> harms, Subject subject, Status status, Prices prices) {
        boolean told =
                status == Status.INVALID || (subject.isOfStaleness() && !subject.countsErrors());
        Subject counted = subject.isOfStaleness() ? Known.STALE_READS : subject;
        return harms.stream()
                .filter(harm -> !(told && new Harm(harm).isAbout(counted)))
                // Beside a concrete error, linearizability would only displace an outage.
                .filter(harm -> !(status == Status.INVALID && harm.is(Known.LINEARIZABLE)))
                .filter(harm -> !harm.is(Known.OUTAGE)
                        || (!subject.whole().isOfAvailability()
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
