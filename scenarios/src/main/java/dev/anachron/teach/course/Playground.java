package dev.anachron.teach.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.text.Resources;

/** The page of a site on which readers write scenarios. It begins with an example. */
public final class Playground {
    private static final String FILE = "playground.yaml";

    private Playground() {}

    /** The page, which has the name of its scenario. */
    public static Site.Part part(String version) throws InvalidScenarioException {
        return Courses.editor(new Source(FILE, Resources.text(Courses.class, FILE)), version, null);
    }
}
