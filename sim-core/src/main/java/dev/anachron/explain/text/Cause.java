package dev.anachron.explain.text;

/**
 * A short text that says why a promise broke. Reports choose among several such wordings by their
 * length.
 *
 * @param sentences the number of sentences in the text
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
