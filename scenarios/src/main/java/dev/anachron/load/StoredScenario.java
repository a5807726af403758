package dev.anachron.load;

import dev.anachron.load.document.ScenarioReader;

/**
 * Opens the scenario of a result, a sweep or a kept test. A release has run it, so it must run
 * again even if new scenarios are now refused for one of its mistakes.
 *
 * <p>Such a scenario gets {@code lenient: true}. The key is part of the text, so it also reaches
 * pages, other machines and the scenarios that {@code shrink} writes.
 */
public final class StoredScenario {
    private StoredScenario() {}

    /** The source with {@code lenient: true} if it loads only then; otherwise unchanged. */
    public static Source of(Source source) {
        if (loads(source)) {
            return source;
        }
        // At the end, so that notices have the lines of the file.
        String text = source.text() + (source.text().endsWith("\n") ? "" : "\n")
                + ScenarioReader.LENIENT + ": true\n";
        Source lenient = new Source(source.name(), text, source.file());
        return loads(lenient) ? lenient : source;
    }

    private static boolean loads(Source source) {
        try {
            ScenarioLoader.load(source, Overrides.NONE);
            return true;
        } catch (InvalidScenarioException e) {
            return false;
        }
    }
}
