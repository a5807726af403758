package dev.anachron.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.teach.manual.Manual;
import dev.anachron.teach.manual.ManualSources;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual as sites and packages have it. */
class ManualTest {
    private static final ManualSources SOURCES = ManualSources.shipped();
    private static final Map<String, String> MANUAL = rendered(SOURCES);

    private static final Map<String, String> SMALL = rendered(new ManualSources(Map.of(
            "README.md",
            "# Small\n".getBytes(UTF_8),
            "docs/contents.md",
            """
            # Contents
            | to | read |
            |---|---|
            | begin | [first](guide/a.md) · [second](b.md) |
            | contribute | [rules](../CONTRIBUTING.md) |
            """.getBytes(UTF_8),
            "docs/guide/a.md",
            """
            # A
            ## What's `--out`?
            It is out/<seed>. See [*the* code](../../src/A.java) and [examples](../examples/).
            ## What's `--out`?
            """.getBytes(UTF_8),
            "docs/b.md",
            "<!-- generated -->\n# B\n".getBytes(UTF_8),
            "docs/examples/c.yaml",
            "bound: <5\n".getBytes(UTF_8))));

    @Test
    void noLinkOrAnchorIsDead() {
        List<String> dead = new ArrayList<>();
        for (String page : pages()) {
            for (URI link : links(page)) {
                String target = MANUAL.get(link.getPath());
                String anchor = link.getFragment();
                if (target == null
                        || (anchor != null && !target.contains(" id=\"" + anchor + "\""))) {
                    dead.add(page + " → " + link);
                }
            }
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void pathsOutsideTheManualAreInTheRepository() {
        for (String page : pages()) {
            for (String path : matches(">([^<]+)</code> in the repository\\)", page)) {
                assertThat(Path.of("..", path)).as("a link of %s", page).exists();
            }
        }
    }

    @Test
    void everyPageIsReachableFromTheReadme() {
        Set<String> unreached = new TreeSet<>(pages());
        assertThat(unreached).contains("index.html", "CHANGELOG.html", "guide/install.html");
        visit("index.html", unreached);
        assertThat(unreached).isEmpty();
    }

    private static void visit(String page, Set<String> unreached) {
        if (unreached.remove(page)) {
            links(page).forEach(link -> visit(link.getPath(), unreached));
        }
    }

    @Test
    void theReadmeHasAtMost800WordsOfProse() {
        String prose = SOURCES.text("README.md").replaceAll("(?s)```.*?```", "");
        assertThat(prose.strip().split("\\s+")).hasSizeLessThanOrEqualTo(800);
    }

    @Test
    void theNavigationIsTheTableOfContents() {
        assertThat(SMALL.get("guide/a.html"))
                .contains(
                        "<h2>begin</h2>",
                        "aria-current=\"page\">first</a>",
                        "Next: <a href=\"../b.html\">second</a>")
                .doesNotContain("contribute");
        assertThat(MANUAL.get("guide/install.html")).contains("aria-current");
    }

    @Test
    void headingsHaveAnchorsAndHtmlIsText() {
        assertThat(SMALL.get("guide/a.html"))
                .contains("id=\"whats---out\"", "id=\"whats---out-1\"", "out/&lt;seed&gt;");
        assertThat(SMALL.get("b.html")).doesNotContain("generated");
    }

    @Test
    void linksLeadToExamplesOrNameTheirPath() {
        assertThat(SMALL.get("guide/a.html"))
                .contains(
                        "See <em>the</em> code (<code class=\"short\">src/A.java</code> in the repository)",
                        "href=\"../examples/files.html\"");
        assertThat(SMALL.get("examples/files.html")).contains("href=\"../examples/c.yaml.html\"");
        assertThat(SMALL.get("examples/c.yaml.html"))
                .contains("bound: &lt;5", "href=\"../examples/c.yaml\"");
        assertThat(SMALL).containsEntry("examples/c.yaml", "bound: <5\n");
    }

    @Test
    void theSearchKnowsEachSectionAndWhetherItIsWritten() {
        assertThat(SMALL.get("sections.js"))
                .containsIgnoringWhitespaces("""
                {"file": "guide/a.html", "anchor": "whats---out", "page": "A", "title": "What's --out?",
                 "written": true, "text": "It is out/<seed>. See the code and examples."}
                """, "\"title\": \"B\", \"written\": false");
    }

    private static Map<String, String> rendered(ManualSources sources) {
        Map<String, String> files = new TreeMap<>();
        Manual.files(sources, "1").forEach((path, content) -> files.put(path, content.text()));
        return files;
    }

    private static List<String> pages() {
        return MANUAL.keySet().stream().filter(file -> file.endsWith(".html")).toList();
    }

    private static List<URI> links(String page) {
        return matches(" (?:href|src)=\"([^\"]*)\"", page).stream()
                .filter(link -> !link.matches("https?://.*"))
                .map(link -> URI.create(page).resolve(link))
                .toList();
    }

    private static List<String> matches(String pattern, String page) {
        return Pattern.compile(pattern)
                .matcher(MANUAL.getOrDefault(page, ""))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
