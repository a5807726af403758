package dev.anachron.search.sweep;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.InputFiles;
import dev.anachron.result.StoredSweep;
import dev.anachron.result.StoredSweep.Lines;
import dev.anachron.result.SweepFolder;
import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Variables;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Joins the parts of a sweep. The resulting files are equal to those of an undivided sweep, byte
 * for byte.
 */
public final class Merge {
    private final List<StoredSweep> parts;
    private final Design design;

    private Merge(List<StoredSweep> parts, Design design) {
        this.parts = parts;
        this.design = design;
    }

    /**
     * Reads the designs of the parts.
     *
     * @throws CannotWriteException if they are not all parts of one sweep
     */
    public static Merge of(List<Path> folders) throws CannotWriteException {
        SortedMap<Integer, StoredSweep> parts = new TreeMap<>();
        StoredSweep first = StoredSweep.read(folders.getFirst());
        Design design = first.design().whole();
        for (Path folder : folders) {
            StoredSweep part = StoredSweep.read(folder);
            List.of(SweepFolder.SCENARIO, SweepFolder.LINES, SweepFolder.SUMMARY)
                    .forEach(name -> InputFiles.add(folder.resolve(name)));
            if (!part.design().version().equals(design.version())) {
                throw new CannotWriteException(
                        "Anachron " + part.design().version() + " made "
                                + folder + ", and " + design.version() + " made "
                                + folders.getFirst()
                                + "; expected parts of one version, since runs may differ between versions");
            }
            checkInputs(first, part);
            design = design.withJarsOf(part.design());
            if (!part.design().whole().isLike(design)
                    || part.design().part().of() != first.design().part().of()) {
                throw new CannotWriteException(folder + " and " + folders.getFirst()
                        + " are no parts of the same sweep: " + part.design().command() + " and "
                        + design.command());
            }
            StoredSweep other = parts.put(part.design().part().index(), part);
            if (other != null) {
                throw new CannotWriteException(folder + " and " + other.folder()
                        + " are the same part, " + part.design().part().index());
            }
        }
        for (int index = 1; index <= first.design().part().of(); index++) {
            if (!parts.containsKey(index)) {
                throw new CannotWriteException(
                        "part " + index + " of " + first.design().part().of() + " is missing");
            }
        }
        return new Merge(List.copyOf(parts.values()), design);
    }

    private static void checkInputs(StoredSweep first, StoredSweep part)
            throws CannotWriteException {
        Optional<String> changed = first.inputs().difference(part.inputs());
        if (changed.isPresent() && first.design().command().equals(part.design().command())) {
            throw new CannotWriteException(
                    part.folder() + " and " + first.folder() + " are different experiments: "
                            + changed.get() + " changed between them; run the outdated part again");
        }
    }

    /** Writes the whole sweep. */
    public Summary into(Path out)
            throws CannotWriteException, IOException, InvalidScenarioException {
        StoredSweep first = parts.getFirst();
        Source scenario = StoredScenario.of(new Source(
                first.folder().resolve(SweepFolder.SCENARIO).toString(),
                first.scenario().text()));
        Variables variables = VariablesReader.of(scenario, design);
        List<Lines> lines = new ArrayList<>();
        try (SweepFolder folder = SweepFolder.beginMerge(out, design)) {
            for (StoredSweep part : parts) {
                lines.add(part.lines());
            }
            try {
                for (int cell = 0; cell < design.cells().size(); cell++) {
                    merge(cell, lines, folder);
                }
            } catch (CannotWriteException | UncheckedIOException e) {
                folder.abandon();
                throw e;
            }
            Summary summary = Sweep.summary(design, variables, folder);
            folder.finish(SweepFiles.of(summary, folder, scenario.text()));
            return summary;
        } catch (UncheckedIOException e) {
            throw new CannotWriteException(
                    "cannot merge: " + Objects.requireNonNull(e.getCause()).getMessage());
        } finally {
            for (Lines opened : lines) {
                opened.close();
            }
        }
    }

    /** Joins the runs of a cell. The seeds were distributed to the parts alternately. */
    private void merge(int index, List<Lines> lines, SweepFolder folder)
            throws CannotWriteException {
        Cell cell = design.cells().get(index);
        for (long seed = 0; seed < design.seeds(); seed++) {
            int part = (int) (seed % parts.size());
            RunLine run = lines.get(part).hasNext() ? lines.get(part).next() : null;
            if (run == null || !cell.has(run) || run.seed() != design.seed(seed)) {
                throw new CannotWriteException(parts.get(part).folder()
                        + " is damaged: it has no run of " + cell.title() + " from seed "
                        + design.seed(seed));
            }
            folder.add(index, run);
        }
    }
}
