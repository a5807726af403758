package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.compat.Archives;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A {@code report.json} of format 4, without a reply and with the fewest columns in its films. */
@ExtendWith(Screens.class)
@Tag("long")
class StoredPageTest {
    @Test
    void itKeepsItsAnswerAndItsFilmGetsTheMissingColumns(Screen screen, @TempDir Path folder)
            throws IOException {
        Path result = Archives.unpacked("format-1", "result", folder);
        assertThat(Ran.of("report", result.toString()).code()).isZero();
        try (Opened opened = screen.open(result.resolve("report.html")).ready()) {
            assertThat(opened.page().locator("header .lead").textContent())
                    .startsWith("Monotonic-reads is violated");
            assertThat(opened.page().evaluate("""
                    () => {
                      const film = Anachron.stage.film;
                      const { outcome, failure, kind, result } = film.operations;
                      const answered = film.messages.answer.flatMap((word, row) =>
                          word < 0 ? [] : [film.operationOf(row) + ' ' + film.word(word)]);
                      const reads = kind.flatMap((access, row) => access === 0 && film.word(outcome[row]) === 'ok'
                          ? [row + ' ' + film.word(result[row])] : []);
                      return reads.length > 0 && reads.every(read => answered.includes(read))
                          && outcome.every((word, row) => (film.word(word) === 'ok') === (failure[row] < 0));
                    }""")).isEqualTo(true);
        }
    }
}
