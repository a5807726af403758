package dev.anachron.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreshFolderTest {
    @TempDir
    private Path folder;

    @Test
    void theWriterOfALongFileStopsAtTheEnd() throws Exception {
        try (FreshFolder fresh = new FreshFolder(folder.resolve("result"))) {
            fresh.begin();
            CompletableFuture<Void> begun = new CompletableFuture<>();
            CompletableFuture<Void> writer =
                    CompletableFuture.runAsync(() -> fresh.put("long", out -> {
                        while (true) {
                            out.write(new byte[1000]);
                            begun.complete(null);
                        }
                    }));
            begun.get();
            fresh.end();
            assertThatThrownBy(writer::get).hasRootCauseInstanceOf(InterruptedIOException.class);
            assertThat(FreshFolder.names(folder)).isEmpty();
        }
    }

    /** Other threads go on for a while when the program is interrupted. */
    @Test
    void nothingIsWrittenAfterAnInterruption() throws Exception {
        try (FreshFolder fresh = new FreshFolder(folder.resolve("result"))) {
            fresh.begin();
            fresh.add("charts/a.txt", out -> out.write('a'));
            assertThat(FreshFolder.names(folder)).hasSize(1);
            fresh.end();
            assertThatThrownBy(() -> fresh.add("charts/b.txt", out -> out.write('b')))
                    .isInstanceOf(InterruptedIOException.class);
            assertThatThrownBy(() -> fresh.swap(FolderRule.check(
                            folder.resolve("result"), "a result", any -> List.of())))
                    .isInstanceOf(InterruptedIOException.class);
            assertThat(FreshFolder.names(folder)).isEmpty();
        }
    }
}
