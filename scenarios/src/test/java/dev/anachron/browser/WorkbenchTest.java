package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class WorkbenchTest {
    private static final String NAME = "dethroned-leader";

    private final Workbench workbench = new Workbench(Workbench.EVENTS_AT_MOST);

    @Test
    void answersWhatTheCommandLineWrites(@TempDir Path folder) throws Exception {
        Path file = new Pages(folder)
                .made(NAME, "--set", "faults.1.for=2s", "--seed", "9", "--variant", "lease");
        String page = Files.readString(file);
        Matcher version = Pattern.compile("content=\"Anachron ([^\"]*)\"").matcher(page);
        assertThat(version.find()).isTrue();
        Request request =
                request(version.group(1), List.of("faults.1.for=2s"), 9L, List.of("lease"));

        assertThat(workbench.result(request))
                .isEqualTo(Files.readString(file.resolveSibling("result.json")));
        Workbench.Page made = workbench.page(request);
        assertThat(page).contains(made.html());
        assertThat(made.films()).isEqualTo(Pages.films(page));
    }

    @Tag("brief")
    @Test
    void saysWhatIsWrongInTheLoadersWords() throws Exception {
        Request request = request("0", List.of("durration=3s"), null, List.of());
        assertThat(workbench.problems(request))
                .contains("\"line\" : 0", "unknown key 'durration'; did you mean 'duration'?");
        assertThatThrownBy(() -> workbench.result(request))
                .isInstanceOf(InvalidScenarioException.class);
        assertThat(workbench.problems(request("0", List.of(), null, List.of()))).isEqualTo("[ ]\n");
    }

    /** An exercise comes as a text, and its check as JSON. */
    @Test
    void checksTheSolutionOfAnExercise() throws Exception {
        String exercise = """
                task: Make reads fresh.
                change: cluster.settings.reads
                goal: { stale-reads: "= 0" }
                """;
        String start = new Library().find(NAME).text();
        assertThat(workbench.attempt(request("0", List.of(), null, List.of()), exercise, start))
                .contains("\"solved\" : false", "stale-reads is 415, but must be 0");
        List<String> sets = List.of("cluster.settings.reads=read-index");
        assertThat(workbench.attempt(request("0", sets, null, List.of()), exercise, start))
                .contains("\"solved\" : true", "\"outside\" : [ ]");
    }

    @Test
    void endsWhatTakesTooLong() throws Exception {
        Request request = request("0", List.of(), null, List.of());
        assertThatThrownBy(() -> new Workbench(1000).result(request))
                .hasMessage("this takes more than 1000 events, too many for a page; run it with the"
                        + " command line");
    }

    private static Request request(
            String version, List<String> sets, @Nullable Long seed, List<String> variants)
            throws Exception {
        return new Request(new Library().find(NAME).text(), NAME, version, sets, seed, variants);
    }
}
