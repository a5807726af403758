package dev.anachron.browser;

import com.microsoft.playwright.BrowserContext;
import dev.anachron.load.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Answers the calls of a page from Java, so that its scripts are tested without a compiled
 * simulator.
 */
final class Simulator {
    private static final JsonMapper MAPPER = new JsonMapper();

    /** It stays, whatever the page puts in its place. */
    private static final String INTERFACE = """
            (() => {
              const ask = async (kind, yaml, changes) => {
                own.open += 1;
                const text = await askJava(kind, yaml, JSON.stringify(changes));
                own.open -= 1;
                const said = JSON.parse(text);
                if (said.wrong) {
                  throw new Error(said.wrong);
                }
                return said.page || (kind === 'stored' ? said.text : JSON.parse(said.text));
              };
              const own = { ready: true, open: 0,
                run: (yaml, changes) => ask('run', yaml, changes),
                marked: (yaml, changes) => ask('marked', yaml, changes),
                page: (yaml, changes) => ask('page', yaml, changes),
                validate: (yaml, changes) => ask('validate', yaml, changes),
                migrated: yaml => ask('stored', yaml, {}),
                attempt: (yaml, changes, exercise, start) =>
                  ask('attempt', yaml, Object.assign({}, changes, { exercise, start })),
                takeOver: (yaml, changes, question) =>
                  ask('take-over', yaml, Object.assign({}, changes, { question })),
                rehearse: async () => {} };
              Object.defineProperty(window, 'anachron', { get: () => own, set: () => {} });
            })()""";

    private Simulator() {}

    /** All pages of the context have it. */
    static void in(BrowserContext context) {
        context.exposeFunction(
                "askJava",
                said -> answer(
                        String.valueOf(said[0]), String.valueOf(said[1]), String.valueOf(said[2])));
        context.addInitScript(INTERFACE);
    }

    private static String answer(String kind, String yaml, String changes) {
        Workbench workbench = new Workbench(Workbench.EVENTS_AT_MOST);
        var said = MAPPER.createObjectNode();
        try {
            Request request = request(yaml, MAPPER.readTree(changes));
            switch (kind) {
                case "run" -> said.put("text", workbench.result(request));
                case "marked" -> said.put("text", workbench.marked(request));
                case "stored" -> said.put("text", workbench.migrated(request));
                case "attempt" ->
                    said.put("text", attempt(workbench, request, MAPPER.readTree(changes)));
                case "take-over" ->
                    said.put(
                            "text",
                            workbench.takeOver(
                                    request, texts(MAPPER.readTree(changes).get("question"))));
                case "page" -> said.set("page", MAPPER.valueToTree(workbench.page(request)));
                default -> said.put("text", workbench.problems(request));
            }
        } catch (InvalidScenarioException | TooLongException e) {
            said.put("wrong", e.getMessage());
        }
        return MAPPER.writeValueAsString(said);
    }

    private static String attempt(Workbench workbench, Request request, JsonNode changes)
            throws InvalidScenarioException {
        return workbench.attempt(
                request,
                changes.get("exercise").asString(),
                changes.get("start").asString());
    }

    private static Request request(String yaml, JsonNode changes) {
        return new Request(
                yaml,
                changes.path("name").asString(""),
                changes.path("version").asString(""),
                texts(changes.path("set")),
                changes.hasNonNull("seed") ? Long.valueOf(changes.get("seed").asString()) : null,
                texts(changes.path("variants")));
    }

    private static List<String> texts(JsonNode list) {
        List<String> texts = new ArrayList<>();
        list.forEach(one -> texts.add(one.asString()));
        return texts;
    }
}
