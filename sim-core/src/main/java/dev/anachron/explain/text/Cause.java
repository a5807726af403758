package dev.anachron.explain.text;

/**
 * One wording of a story's cause.
 *
 * @param sentences how many the text has
 * @param ofDesign whether it names the rule of the protocol that allowed the harm
 */
public record Cause(String text, int sentences, boolean ofDesign) {
    /** One sentence about what happened. */
    public static Cause event(String sentence) {
        return new Cause(sentence, 1, false);
    }

    /** One sentence about a rule of the protocol. */
    static Cause design(String sentence) {
        return new Cause(sentence, 1, true);
    }

    Cause then(Cause next) {
        return new Cause(
                text + " " + next.text, sentences + next.sentences, ofDesign || next.ofDesign);
    }
}
