package dev.anachron.teach.course;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Scenario;
import dev.anachron.text.Resources;

/** The page of a site on which readers take over an idle cluster, or write scenarios. */
public final class Playground {
    private static final String FILE = "playground.yaml";

    private Playground() {}

    /** The page, which has the name of its scenario. */
    public static Site.Part part(String version) throws InvalidScenarioException {
        Source idle = idleClusters();
        JsonObject clusters = new JsonObject().put("yaml", idle.text());
        JsonArray protocols = clusters.putArray("protocols");
        for (Scenario.Variant variant :
                ScenarioLoader.load(idle, Overrides.NONE).scenario().variants()) {
            protocols
                    .addObject()
                    .put("name", variant.name())
                    .put("summary", variant.setup().cluster().protocol().summary());
        }
        return Courses.editor(
                resource(FILE), version, null, request -> request.set("idle", clusters));
    }

    /** A scenario with a variant for each protocol, whose clients wait for commands. */
    public static Source idleClusters() {
        return resource("idle.yaml");
    }

    private static Source resource(String file) {
        return new Source(file, Resources.text(Courses.class, file));
    }
}
