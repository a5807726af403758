package dev.anachron.result;

import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the folder of a finished sweep: its design, its scenario, and its runs line by line.
 *
 * @param folder the sweep's folder
 * @param design the scenario, variants and settings
 */
public record StoredSweep(Path folder, Design design) {
    /**
     * Reads a sweep from a folder.
     *
     * @throws CannotWriteException if the folder has none
     */
    public static StoredSweep read(Path folder) throws CannotWriteException {
        Path file = folder.resolve(SweepFolder.SUMMARY);
        try {
            JsonNode node = SweepMigration.summary(JsonTree.of(Files.readString(file)));
            return new StoredSweep(folder, SweepJson.design(node.required("sweep")));
        } catch (IOException | RuntimeException e) {
            throw new CannotWriteException(folder + " is no sweep of Anachron: it has no "
                    + SweepFolder.SUMMARY + " that can be read");
        }
    }

    static Design design(Path file) throws IOException, CannotWriteException {
        try {
            return SweepJson.design(JsonTree.of(Files.readString(file)));
        } catch (RuntimeException e) {
            throw new CannotWriteException(file + " is damaged; remove the folder "
                    + file.getParent() + ", and begin again");
        }
    }

    /**
     * If {@code summary.json} has no {@code inputs}, the checksum of the stored scenario takes
     * their place.
     */
    public Design.Inputs inputs() throws CannotWriteException {
        try {
            return design.inputs().scenario().isEmpty()
                    ? new Design.Inputs(
                            Sha256.of(Files.readAllLines(folder.resolve(SweepFolder.SCENARIO))), "")
                    : design.inputs();
        } catch (IOException e) {
            throw new CannotWriteException("cannot read " + folder.resolve(SweepFolder.SCENARIO));
        }
    }

    /** {@code scenario.yaml}. */
    public Content scenario() {
        return out -> Files.copy(folder.resolve(SweepFolder.SCENARIO), out);
    }

    /** All runs, by cell and seed. */
    public Lines lines() throws CannotWriteException {
        try {
            return Lines.of(folder.resolve(SweepFolder.LINES));
        } catch (IOException e) {
            throw new CannotWriteException("cannot read " + folder + ": " + ResultFolder.reason(e));
        }
    }

    /** Reads a file line by line. A damaged line causes an {@link UncheckedIOException}. */
    public static final class Lines implements Iterator<RunLine>, AutoCloseable {
        private final Path file;
        private final BufferedReader in;
        private @Nullable RunLine next;
        private long number;

        private Lines(Path file, BufferedReader in) {
            this.file = file;
            this.in = in;
            advance();
        }

        static Lines of(Path file) throws IOException {
            return new Lines(file, Files.newBufferedReader(file, StandardCharsets.UTF_8));
        }

        private void advance() {
            try {
                String line = in.readLine();
                number++;
                next = line == null ? null : SweepJson.run(line);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (RuntimeException e) {
                throw new UncheckedIOException(new IOException(
                        file + ":" + number + ": no line of a sweep: " + e.getMessage()));
            }
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public RunLine next() {
            RunLine run = next;
            if (run == null) {
                throw new NoSuchElementException(file.toString());
            }
            advance();
            return run;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
