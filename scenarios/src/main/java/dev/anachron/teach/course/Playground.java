package dev.anachron.teach.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.run.Embedded;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The page of a site on which readers write scenarios. It begins with an example. */
public final class Playground {
    private static final String FILE = "playground.yaml";

    private Playground() {}

    /** The page, which has the name of its scenario. */
    public static Site.Part part(String version) throws InvalidScenarioException {
        Source source = new Source(FILE, text());
        Loaded loaded = ScenarioLoader.load(source, Overrides.NONE);
        long seed = loaded.scenario().seed();
        return new Site.Part(
                "",
                loaded,
                "anachron run " + FILE + " --seed " + seed,
                Embedded.of(source, Overrides.NONE, FILE, version, seed, true, null));
    }

    private static String text() {
        try (InputStream in = Playground.class.getResourceAsStream(FILE)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
