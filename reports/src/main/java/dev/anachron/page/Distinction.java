package dev.anachron.page;

import java.util.List;

/** The words for a variant's changes in the stored pages of earlier versions. Newer pages show the changes as written. */
public record Distinction(List<String> phrases) {
    public static final Distinction NONE = new Distinction(List.of());

    public String sentence() {
        return "With " + String.join(", ", phrases) + ".";
    }
}
