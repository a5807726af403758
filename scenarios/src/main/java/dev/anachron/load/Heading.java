package dev.anachron.load;

import java.util.List;

/**
 * The description of a scenario, without its set-up.
 *
 * @param name the name for the command line
 * @param question the question that it answers
 * @param story its introduction; may be empty
 * @param tags the words by which it can be selected
 */
public record Heading(String name, String question, String story, List<String> tags) {
    public Heading {
        tags = List.copyOf(tags);
    }
}
