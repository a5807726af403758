package dev.anachron.sweep;

import java.util.List;

/**
 * The author's text about an experiment.
 *
 * @param variants a line for each variant that has a story
 */
public record Story(String text, List<String> variants) {
    public static final Story NONE = new Story("", List.of());
}
