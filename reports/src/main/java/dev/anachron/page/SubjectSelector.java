package dev.anachron.page;

/** Holds {@link Choice} under its name in the public API. */
public final class SubjectSelector {
    private SubjectSelector() {}

    /**
     * The variant with the picture that answers the question.
     *
     * @param anchor the anchor of its section
     */
    public record Choice(String anchor) {}
}
