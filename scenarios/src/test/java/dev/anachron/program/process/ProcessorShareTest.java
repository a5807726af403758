package dev.anachron.program.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two processors have 600 ns each. A thread is written as the time that it ran and the time that it
 * waited for one.
 */
class ProcessorShareTest {
    private final ProcessorShare share = new ProcessorShare(1_200);

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a loop on an idle machine,         600 0,                              1",
        "a sleep,                           0 0,                                1",
        "a loop on a busy machine,          200 400,                            0.333",
        "two loops on a busy machine,       150 450; 150 450; 0 0,              0.25",
        "four loops on an idle machine,     300 300; 300 300; 300 300; 300 300, 1",
        "a loop that never gets its turn,   0 600,                              0.033",
        "a system with another format,      not shown,                          1"
    })
    void onlyOtherProcessesLowerIt(String name, String threads, double expected)
            throws IOException {
        assertThat(share.of(threads(threads))).isCloseTo(expected, within(0.001));
    }

    @Test
    void earlierWaitsAndEndedThreadsDoNotCount() throws IOException {
        List<Path> both = threads("100 500; 100 500");
        assertThat(share.of(both)).isLessThan(0.2);

        threads("700 500");
        Files.delete(both.get(1).resolve("schedstat"));

        assertThat(share.of(both)).isEqualTo(1);
    }

    private List<Path> threads(String all) throws IOException {
        List<Path> threads = new ArrayList<>();
        for (String times : all.split("; ", -1)) {
            Path thread = Files.createDirectories(folder.resolve("t" + threads.size()));
            Files.writeString(thread.resolve("schedstat"), times + " 7\n");
            threads.add(thread);
        }
        return threads;
    }
}
