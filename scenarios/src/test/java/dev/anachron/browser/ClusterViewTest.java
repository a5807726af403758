package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ReducedMotion;
import dev.anachron.Sample;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.page.PageView;
import dev.anachron.player.FilmText;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.store.TraceStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Measures the player's cluster: no labels overlap, and no mark of a cut lies on a healthy link.
 * {@code -Danachron.clusters=all} takes the whole catalogue.
 */
@ExtendWith(Screens.class)
@Tag("long")
@Sample.OneTestIn(3)
class ClusterViewTest {
    private static final Path MEASURES = Path.of("src/test/resources/browser/cluster-measures.js");

    /** The request is under way from 1000 to 1010 ms. */
    private static final String ONE_WRITE = """
            name: one-write
            question: What is drawn?
            seed: 1
            duration: 1200ms
            cluster: { protocol: raft, nodes: 3 }
            network: { latency: 10ms }
            clients: [ { name: c1 } ]
            script: [ { at: 1s, client: c1, write: { x: 7 } } ]
            """;

    @Test
    void everyStepOfAStoryCanBeRead(Screen screen) throws Exception {
        Library library = new Library();
        List<String> names = System.getProperty("anachron.clusters", "").equals("all")
                ? Sample.of(library.names())
                : List.of("dethroned-leader", "figure-eight");
        try (Opened opened = measuring(screen)) {
            List<String> flaws = new ArrayList<>();
            for (String name : names) {
                flaws.addAll(flaws(opened, name, library.find(name)));
            }
            assertThat(String.join("\n", flaws)).isEmpty();
        }
    }

    @Test
    void oneToNineNodesCanBeReadWithAnyCuts(Screen screen) throws Exception {
        try (Opened opened = measuring(screen)) {
            List<String> flaws = new ArrayList<>();
            for (int nodes = 1; nodes <= 9; nodes++) {
                flaws.addAll(
                        flaws(opened, nodes + " nodes", new Source("cuts.yaml", generated(nodes))));
            }
            assertThat(String.join("\n", flaws)).isEmpty();
        }
    }

    @Test
    void thePictureDoesNotTellThatAMessageWillBeLost(Screen screen) throws Exception {
        String delivered = films(new Source("a.yaml", ONE_WRITE)).get(0);
        String lost = films(new Source(
                        "b.yaml", ONE_WRITE + "faults: [ { at: 1008ms, crash: [n1, n2, n3] } ]"))
                .get(0);
        try (Opened opened = measuring(screen)) {
            assertThat(picture(opened, lost, 1005))
                    .contains("write x=7 from c1")
                    .containsPattern("ElectionTimeout in [1-9]")
                    .isEqualTo(picture(opened, delivered, 1005));
            assertThat(picture(opened, lost, 1011))
                    .contains("message lost")
                    .doesNotContain("ElectionTimeout");
        }
    }

    @Test
    void aNodeCountsTheKeysThatItOmits(Screen screen) throws Exception {
        String more =
                "{ at: 700ms, client: c1, write: { post: lunch } }, { at: 800ms, client: c1, write: { reply: gladly } },";
        String film = films(
                        new Source("a.yaml", ONE_WRITE.replace("script: [", "script: [" + more)))
                .get(0);
        try (Opened opened = measuring(screen)) {
            assertThat(picture(opened, film, 1190)).contains(">post = \"lunch\"<", ">+2 keys<");
        }
    }

    @Test
    void aPartitionIsOneLineAndItsPartiesAndMessagesCanBeChosen(Screen screen) {
        try (Opened opened = open(screen)) {
            opened.in(1, ".tale .why > li:has-text('got a stale read')").click();
            opened.view(1, "cluster");
            double line = requireNonNull(opened.in(1, ".cluster .wall").boundingBox()).x;
            List<Boolean> left =
                    List.of(".outvoted", "[data-party=c1]", ".leads", "[data-party=c2]").stream()
                            .map(party -> requireNonNull(opened.in(1, ".cluster " + party)
                                                    .boundingBox())
                                            .x
                                    < line)
                            .toList();
            assertThat(left)
                    .isIn(List.of(true, true, false, false), List.of(false, false, true, true));

            Locator message = opened.in(1, ".cluster [data-message]").first();
            message.focus();
            opened.press("Enter");
            assertThat(selection(opened))
                    .isEqualTo("message " + message.getAttribute("data-message"));
            assertThat(opened.in(1, ".cluster :focus").getAttribute("aria-pressed"))
                    .isEqualTo("true");
            // This comes last, since it takes over the run if the page has an engine.
            opened.in(1, "[data-party=n2]").click();
            assertThat(selection(opened)).isEqualTo("party 1");
        }
    }

    /** Another client's request arrives at the database just before the conclusion. */
    @Test
    void aConclusionStressesOnlyTheMessagesOfItsClients(Screen screen) throws Exception {
        try (Opened opened = open(screen, "lost-update", "read-committed")) {
            opened.in(1, ".tale .why > li:has-text('fit no serial order')").click();
            opened.view(1, "cluster");

            assertThat(opened.in(1, ".cluster .message.of-step").all())
                    .extracting(message -> message.getAttribute("aria-label"))
                    .isNotEmpty()
                    .allMatch(label -> label.contains("alice"));
        }
    }

    /** Some have shards, regions or both. Each cut ends before the next begins. */
    private static String generated(int count) {
        List<String> nodes =
                IntStream.rangeClosed(1, count).mapToObj(node -> "n" + node).toList();
        StringBuilder text = new StringBuilder(
                "name: cuts\nquestion: What is drawn?\nseed: 1\nduration: 900ms\n");
        text.append("cluster: { protocol: raft, nodes: " + count
                + (count == 6 || count == 8 ? ", shards: 2 }\n" : " }\n"));
        if (count % 4 == 0) {
            text.append("network: { regions: { europe: " + nodes.subList(0, 3) + ", asia: "
                    + nodes.subList(3, count)
                    + " }, between: { europe-asia: 20ms }, clients: 1ms }\n");
        }
        List<String> parties = new ArrayList<>(nodes);
        text.append("clients:\n");
        for (String client : List.of("c1", "c2", "a_client_with_a_long_name")) {
            parties.add(client);
            text.append("  - { name: " + client
                    + ", workload: { register: { keys: 2 } }, rate: 50/s, retry: 20ms }\n");
        }
        text.append("faults:\n");
        Random random = new Random(count);
        for (int turn = 0; turn < 10; turn++) {
            Collections.shuffle(parties, random);
            String cut = cut(turn % 5, parties, 1 + random.nextInt(parties.size() - 2));
            text.append(
                    "  - { at: " + (300 + 60 * turn) + "ms, for: 59ms, partition: " + cut + " }\n");
        }
        return text.toString();
    }

    private static String cut(int kind, List<String> parties, int border) {
        List<String> first = parties.subList(0, border);
        List<String> rest = parties.subList(border, parties.size());
        List<String> fewer = rest.subList(1, rest.size());
        List<String> nodes =
                parties.stream().filter(party -> party.startsWith("n")).toList();
        return switch (kind) {
            case 0 -> List.of(first, rest).toString();
            case 1 -> List.of(first, fewer).toString();
            case 2 -> List.of(first, rest.subList(0, 1), fewer).toString();
            case 3 -> "{ from: " + first + ", to: " + rest + " }";
            default ->
                List.of(
                                nodes.subList(0, 1),
                                nodes.size() > 1 ? nodes.subList(1, nodes.size()) : List.of("c1"))
                        .toString();
        };
    }

    private static Opened open(Screen screen) {
        return open(screen, "dethroned-leader", "local");
    }

    private static Opened open(Screen screen, String scenario, String variant) {
        NewContextOptions how = new NewContextOptions()
                .setViewportSize(1366, 768)
                .setReducedMotion(ReducedMotion.REDUCE);
        return screen.open(screen.pages().made(scenario, "--variant", variant), "", how)
                .ready();
    }

    private static Opened measuring(Screen screen) throws Exception {
        Opened opened = open(screen);
        opened.page().evaluate(Files.readString(MEASURES));
        return opened;
    }

    private static Object selection(Opened opened) {
        return requireNonNull(opened.page()
                .evaluate("Anachron.stage.selection.kind + ' ' + Anachron.stage.selection.id"));
    }

    private static String picture(Opened opened, String film, int atMillis) {
        return requireNonNull((String)
                opened.page().evaluate("asked => pictureOf(asked)", List.of(film, atMillis)));
    }

    private static List<String> flaws(Opened opened, String name, Source source) throws Exception {
        List<String> flaws = new ArrayList<>();
        for (String film : films(source)) {
            for (Object flaw : (List<?>)
                    requireNonNull(opened.page().evaluate("film => flawsOf(film)", film))) {
                flaws.add(name + ", " + flaw);
            }
        }
        return flaws;
    }

    private static List<String> films(Source source) throws Exception {
        List<String> films = Collections.synchronizedList(new ArrayList<>());
        try (TraceStores stores = TraceStores.temporary()) {
            Report report = Runs.report(
                    ScenarioLoader.load(source, Overrides.NONE).scenario(),
                    Runs.Simulator.keeping(stores),
                    Progress.NONE,
                    judged -> judged,
                    new Runs.Maker("0.1.0", "anachron run"));
            PageView.of(Runs.shown(report), film -> {
                films.add(FilmText.of(film));
                return "";
            });
        }
        return films;
    }
}
