package dev.anachron.scenario;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A sentence with blanks for values from a run: {@code It lost {lost-writes writes}.} */
public record Sentence(List<Part> parts) {
    /** The client with the wrong answer. */
    public static final String CLIENT = "client";

    /** The node that gave the wrong answer. */
    public static final String SERVER = "server";

    public Sentence {
        parts = List.copyOf(parts);
    }

    /** A piece of a sentence. */
    public sealed interface Part {}

    /** A text that is the same for every run. */
    public record Words(String text) implements Part {}

    /**
     * A measured value, or the name of a party.
     *
     * @param name the name of a measure, or {@link #CLIENT} or {@link #SERVER}
     * @param variant the variant; empty for the scenario as written
     * @param singular the noun after 1; empty for none
     * @param plural the noun after other numbers; empty for none
     */
    public record Blank(String name, String variant, String singular, String plural)
            implements Part {}

    /** The name of a variant. */
    public record Named(String variant) implements Part {}

    /** The variants that the sentence mentions. The scenario as written has an empty name. */
    public Set<String> variants() {
        Set<String> variants = new LinkedHashSet<>();
        for (Part part : parts) {
            if (part instanceof Blank blank) {
                variants.add(blank.variant());
            } else if (part instanceof Named named) {
                variants.add(named.variant());
            }
        }
        return variants;
    }
}
