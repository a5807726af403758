package dev.anachron.browser;

import dev.anachron.load.InvalidScenarioException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.teavm.jso.JSExport;

/**
 * The entry point of the simulator in a browser: the page's JavaScript worker calls
 * {@link #answer}, which passes the question to a {@link Workbench}. Questions and answers are
 * plain texts, which need the least glue between the two languages. Their parts are separated by
 * the character 0.
 */
public final class Answers {
    /**
     * The index of the first variant among the parts of a question. Before it are the kind (0),
     * version (1), name (2), seed (3) and number of variants (4).
     */
    private static final int VARIANTS = 5;

    /** The texts of the last answer that are still to be collected. */
    private static final Deque<String> TEXTS = new ArrayDeque<>();

    private Answers() {}

    public static void main(String[] args) {}

    /**
     * Answers one question: {@code run}, {@code marked}, {@code page}, {@code validate},
     * {@code stored}, {@code take-over} or {@code attempt}, then the version, the scenario's name
     * for commands, the seed or nothing, the number of variants, the variants, the YAML and the
     * changes. The answer is {@code wrong} and a message, or {@code ok} and the number of texts;
     * {@code next} gives each of them, since a page has millions of characters, which one text
     * would copy again and again. An attempt has, in the place of the variants, the exercise and
     * the scenario that it began with; {@code take-over} has its question there.
     */
    @JSExport
    public static String answer(String question) {
        if (question.equals("next")) {
            return TEXTS.remove();
        }
        TEXTS.clear();
        List<String> parts = Arrays.asList(question.split("\0", -1));
        int yaml = VARIANTS + Integer.parseInt(parts.get(VARIANTS - 1));
        boolean hasArguments = List.of("attempt", "take-over").contains(parts.get(0));
        Request request = new Request(
                parts.get(yaml),
                parts.get(2),
                parts.get(1),
                parts.subList(yaml + 1, parts.size()),
                parts.get(3).isEmpty() ? null : Long.valueOf(parts.get(3)),
                hasArguments ? List.of() : parts.subList(VARIANTS, yaml));
        Workbench workbench = new Workbench(Workbench.EVENTS_AT_MOST);
        try {
            switch (parts.get(0)) {
                case "run" -> TEXTS.add(workbench.result(request));
                case "marked" -> TEXTS.add(workbench.marked(request));
                case "page" -> {
                    Workbench.Page page = workbench.page(request);
                    TEXTS.add(page.html());
                    TEXTS.add(page.scenario());
                    TEXTS.addAll(page.films());
                }
                case "attempt" ->
                    TEXTS.add(workbench.attempt(
                            request, parts.get(VARIANTS), parts.get(VARIANTS + 1)));
                case "take-over" -> TEXTS.add(workbench.takeOver(request, parts.subList(VARIANTS, yaml)));
case "stored" -> TEXTS.add(workbench.migrated(request));
                case "validate" -> TEXTS.add(workbench.problems(request));
                default -> throw new IllegalArgumentException(question);
            }
            return "ok\0" + TEXTS.size();
        } catch (InvalidScenarioException | TooLongException e) {
            return "wrong\0" + e.getMessage();
        } catch (RuntimeException e) {
            return "wrong\0this does not work in a page; run it with the command line (" + e + ")";
        }
    }
}
