package dev.anachron.page;

/**
 * The variant with the picture that answers the question.
 *
 * @param anchor the anchor of its section
 */
public record PicturedVariant(String anchor) {}
