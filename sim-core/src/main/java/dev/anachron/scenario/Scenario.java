package dev.anachron.scenario;

import dev.anachron.subject.Subject;

import java.util.List;

/**
 * A question, and the set-ups that answer it.
 *
 * @param name the name for the command line
 * @param question one sentence with a question mark
 * @param story a paragraph for readers: what will happen and what to look at
 * @param tags for {@code list --tag}
 * @param seed the default seed
 * @param variants the scenario as written first, followed by its variants; all run with the same
 *     seed
 * @param told the author's other texts for readers
 */
public record Scenario(
        String name,
        String question,
        String story,
        List<String> tags,
        long seed,
        List<Variant> variants,
        Told told) {
    public Scenario {
        tags = List.copyOf(tags);
        variants = List.copyOf(variants);
    }

    /**
     * A number from the literature.
     *
     * @param measure the name of our measure for it
     * @param value in the measure's own unit
     * @param source the publication
     */
    public record Published(Subject measure, double value, String source) {}

    /**
     * A variant of the scenario.
     *
     * @param name for example {@code read-index}
     * @param story a sentence or two about the difference; empty for none
     * @param changes the differences to the scenario as written, each as {@code path: value},
     *     without expectations
     * @param setup the set-up
     * @param expectations the expectations
     * @param published published numbers to compare with
     * @param drawn the choices that the seed made for the set-up
     * @param captions the author's notes, in the order of time
     * @param values those that describe the set-up to a reader; none if no file describes it
     */
    public record Variant(
            String name,
            String story,
            List<String> changes,
            Setup setup,
            List<Expectation> expectations,
            List<Published> published,
            Drawn drawn,
            List<Caption> captions,
            List<SetupValue> values) {
        /** A variant without published numbers and random choices. */
        public Variant(
                String name,
                String story,
                List<String> changes,
                Setup setup,
                List<Expectation> expectations) {
            this(
                    name,
                    story,
                    changes,
                    setup,
                    expectations,
                    List.of(),
                    Drawn.NOTHING,
                    List.of(),
                    List.of());
        }

        public Variant {
            changes = List.copyOf(changes);
            expectations = List.copyOf(expectations);
            published = List.copyOf(published);
            captions = List.copyOf(captions);
            values = List.copyOf(values);
        }

        /** Whether an expectation is about this promise or measure. */
        public boolean expects(Subject subject) {
            return expectations.stream()
                    .anyMatch(expectation -> expectation.subject().equals(subject));
        }
    }
}
