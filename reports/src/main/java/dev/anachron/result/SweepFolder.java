package dev.anachron.result;

import dev.anachron.sweep.Cell;
import dev.anachron.sweep.Design;
import dev.anachron.sweep.RunLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Manages the folder of a running sweep: it locks the folder, stores runs, and resumes or finishes
 * the sweep. A cell is one variant with one combination of settings. Finished runs are stored in
 * {@code unfinished} at once, so that an interrupted sweep can be resumed. The sweep's own files
 * all appear at its end. They may replace an older sweep of the same scenario, and nothing else.
 *
 * <p>Runs arrive seed by seed, and within a seed cell by cell. Each cell has a file of its own.
 * Joined, these files are ordered by cell and seed, without sorting.
 */
public final class SweepFolder implements AutoCloseable {
    public static final String LINES = "sweep.jsonl";
    public static final String SUMMARY = "summary.json";
    public static final String PAGE = "report.html";
    public static final String SCENARIO = "scenario.yaml";
    public static final String TABLE = "sweep.csv";
    public static final String COMPARISON = "table.csv";
    public static final String CHARTS = "charts";
    public static final String UNFINISHED = "unfinished";
    static final String PREVIEW = "an unfinished sweep";
    private static final String KIND = "a sweep";
    private static final String DESIGN = "design.json";
    /** Runs that finished before those of an earlier seed, saved when the sweep is interrupted. */
    private static final String EARLY = "early.jsonl";

    private static final String RUNNING = "running";
    /** A temporary file, which is written and then renamed. */
    private static final String CUT = "cut.jsonl";

    /** A sweep with more runs reads them from its files again, so that its memory does not grow. */
    private static final int KEPT_AT_MOST = 2_000;

    private final Path named;
    private final Path target;
    private final Design design;
    private final Map<Cell, Integer> indexes = new HashMap<>();
    private final Map<List<Object>, RunLine> earlyRuns = new HashMap<>();

    /** The runs of each cell, for the summary; empty as soon as some are only in the files. */
    private final List<List<RunLine>> runsInMemory = new ArrayList<>();

    private long finishedSeeds;
    private boolean wasFinished;
    private @Nullable String discardReason;
    /** Locked while this sweep runs. */
    private @Nullable FileChannel lockFile;

    private enum Start {
        FRESH,
        RESUME,
        MERGE
    }

    private SweepFolder(Path named, Path target, Design design) {
        this.named = named;
        this.target = target;
        this.design = design;
        for (int cell = 0; cell < design.cells().size(); cell++) {
            indexes.putIfAbsent(design.cells().get(cell), cell);
        }
    }

    /**
     * Begins or resumes a sweep.
     *
     * @param resume whether to keep the runs that the folder has, finished or not
     * @throws CannotWriteException if the folder is used for something else, has an unfinished
     *     sweep that should not be resumed, or has another sweep than the one to resume; or on an
     *     I/O error
     */
    public static SweepFolder begin(Path named, Design design, boolean resume)
            throws CannotWriteException {
        return begin(named, design, resume ? Start.RESUME : Start.FRESH);
    }

    /**
     * Begins a merge. It starts over if an earlier one was killed, since its parts have all runs.
     */
    public static SweepFolder beginMerge(Path named, Design design) throws CannotWriteException {
        return begin(named, design, Start.MERGE);
    }

    private static SweepFolder begin(Path named, Design design, Start start)
            throws CannotWriteException {
        SweepFolder folder = new SweepFolder(named, ResultFolder.resolved(named), design);
        try {
            if (Files.isDirectory(folder.unfinished())) {
                folder.lock();
            }
            folder.checkCanBegin(start);
            folder.open();
            if (start == Start.MERGE) {
                folder.restart();
            }
            return folder;
        } catch (CannotWriteException e) {
            folder.close();
            throw e;
        } catch (IOException e) {
            folder.close();
            throw new CannotWriteException(named, e);
        }
    }

    /**
     * Checks that no other process runs this sweep. The system releases the lock of a process that
     * has ended in any way.
     */
    private void lock() throws IOException, CannotWriteException {
        if (lockFile != null) {
            return;
        }
        FileChannel channel = FileChannel.open(
                unfinished().resolve(RUNNING), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) {
                lockFile = channel;
                return;
            }
        } catch (OverlappingFileLockException e) {
            // The lock belongs to this process.
        }
        channel.close();
        throw new CannotWriteException(
                "another sweep is running in " + named + "; wait for it, or choose another --out");
    }

    private void checkCanBegin(Start start) throws IOException, CannotWriteException {
        FolderRule.check(named, KIND, this::ownFiles);
        if (Files.exists(unfinished()) && start == Start.FRESH) {
            throw new CannotWriteException(named
                    + " holds an unfinished sweep; go on with it by --resume, or remove "
                    + named.resolve(UNFINISHED));
        }
        if (Files.exists(unfinished().resolve(DESIGN))) {
            Design storedDesign = StoredSweep.design(named.resolve(UNFINISHED).resolve(DESIGN));
            Optional<String> changed = storedDesign.inputs().difference(design.inputs());
            if (isOfThisVersion(storedDesign)
                    && changed.isPresent()
                    && storedDesign.command().equals(design.command())) {
                throw new CannotWriteException("cannot resume the sweep in " + named + ": "
                        + changed.get() + " has changed since it began; undo the change, remove "
                        + named.resolve(UNFINISHED) + ", or choose another --out");
            }
            // A migration may change the cells of a sweep whose runs are made again anyway.
            if (isOfThisVersion(storedDesign)
                    ? !storedDesign.isLike(design)
                    : !storedDesign.command().equals(design.command())) {
                throw new CannotWriteException("the unfinished sweep in " + named
                        + " is another one: " + storedDesign.command() + " of Anachron "
                        + storedDesign.version() + "; choose another --out");
            }
            if (!isOfThisVersion(storedDesign)) {
                discardRuns("Anachron " + storedDesign.version() + " began this sweep, this is "
                        + design.version());
            }
        } else if (FreshFolder.names(unfinished()).stream().anyMatch(SweepFolder::hasRuns)) {
            discardRuns(named.resolve(UNFINISHED) + " no longer says which sweep it holds");
        } else if (start == Start.RESUME && Files.exists(target.resolve(SUMMARY))) {
            checkIsSame(StoredSweep.read(named).design());
            wasFinished = true;
        }
    }

    /** Refuses to resume a finished sweep that this one would replace by other runs. */
    private void checkIsSame(Design done) throws CannotWriteException {
        Optional<String> changed = done.inputs().difference(design.inputs());
        String why;
        if (!done.command().equals(design.command())) {
            why = "it is another one: " + done.command();
        } else if (!done.part().equals(design.part())) {
            why = "it is another part, " + done.part().index() + " of "
                    + done.part().of();
        } else if (!isOfThisVersion(done)) {
            why = "another build of Anachron made it, version " + done.version();
        } else if (changed.isPresent() || !done.isLike(design)) {
            why = changed.orElse("the scenario") + " has changed since";
        } else {
            return;
        }
        throw new CannotWriteException("cannot resume the finished sweep in " + named + ": " + why
                + "; choose another --out, or leave out --resume to start again");
    }

    private boolean isOfThisVersion(Design other) {
        return other.version().equals(design.version())
                && !other.inputs().scenario().isEmpty();
    }

    private List<String> ownFiles(Path folder) throws IOException, CannotWriteException {
        if (Files.exists(folder.resolve(SUMMARY))) {
            String other = StoredSweep.read(named).design().scenario();
            if (!other.equals(design.scenario())) {
                throw new CannotWriteException(named + " holds a sweep of '" + other + "', not of '"
                        + design.scenario() + "'; choose another --out");
            }
        }
        return SweepPaths.in(folder);
    }

    static boolean isWorkFile(String name) {
        return List.of(DESIGN, RUNNING, CUT).contains(name) || hasRuns(name);
    }

    private static boolean hasRuns(String name) {
        return name.equals(EARLY) || name.matches("cell-\\d+\\.jsonl");
    }

    /** Takes over the runs of the finished sweep, so that none is made again. */
    private void reopen() throws IOException {
        try (StoredSweep.Lines lines = StoredSweep.Lines.of(target.resolve(LINES))) {
            RunLine run = lines.hasNext() ? lines.next() : null;
            for (int cell = 0; cell < design.cells().size(); cell++) {
                try (Writer out = Files.newBufferedWriter(file(cell))) {
                    while (run != null && design.cells().get(cell).has(run)) {
                        out.append(SweepJson.line(run)).append('\n');
                        run = lines.hasNext() ? lines.next() : null;
                    }
                }
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            // The runs from a damaged line on are made again.
        }
    }

    /** Runs of another version or an unknown design may differ, so they must not be counted. */
    private void discardRuns(String why) throws IOException, CannotWriteException {
        discardReason = why;
        List<String> paths = new ArrayList<>(SweepPaths.preview(unfinished()).paths());
        paths.add(WrittenFiles.LIST);
        FreshFolder.names(unfinished()).stream().filter(SweepFolder::hasRuns).forEach(paths::add);
        for (String path : paths) {
            Files.deleteIfExists(unfinished().resolve(path));
        }
    }

    /** Why the runs of the unfinished sweep are made again, if they are. */
    public Optional<String> discarded() {
        return Optional.ofNullable(discardReason);
    }

    /** The folder as the user named it. */
    public Path named() {
        return named;
    }

    private void open() throws IOException, CannotWriteException {
        Files.createDirectories(unfinished());
        lock();
        // A failed write must not destroy the design of the runs that are there.
        Files.move(
                Files.writeString(
                        unfinished().resolve(CUT), SweepJson.design(design).pretty()),
                unfinished().resolve(DESIGN),
                StandardCopyOption.ATOMIC_MOVE);
        if (wasFinished) {
            reopen();
        }
        finishedSeeds = completeSeeds();
        for (int cell = 0; cell < design.cells().size(); cell++) {
            truncate(cell);
            if (finishedSeeds == 0) {
                runsInMemory.add(new ArrayList<>());
            }
        }
        readEarly();
    }

    private Path unfinished() {
        return target.resolve(UNFINISHED);
    }

    private Path file(int cell) {
        return unfinished().resolve("cell-" + (cell + 1) + ".jsonl");
    }

    /** The number of seeds that all cells have. */
    private long completeSeeds() throws IOException {
        long least = Long.MAX_VALUE;
        for (int cell = 0; cell < design.cells().size(); cell++) {
            least = Math.min(least, Files.exists(file(cell)) ? validLines(file(cell)) : 0);
        }
        return least;
    }

    /**
     * The number of lines before the first one that is damaged, or missing. The last line may be
     * incomplete if the program was killed. All runs from there on are made again.
     */
    private long validLines(Path file) throws IOException {
        long lines = 0;
        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (!line.endsWith("}") || SweepJson.run(line).seed() != design.seed(lines)) {
                    break;
                }
                lines++;
            }
        } catch (JacksonException | IllegalArgumentException | CharacterCodingException e) {
            return lines;
        }
        return lines;
    }

    /** Shortens a cell's file to the seeds that all cells have finished, or creates the file. */
    private void truncate(int cell) throws IOException {
        if (!Files.exists(file(cell))) {
            Files.createFile(file(cell));
            return;
        }
        Path whole = unfinished().resolve(CUT);
        try (BufferedReader in = Files.newBufferedReader(file(cell));
                Writer out = Files.newBufferedWriter(whole)) {
            for (long left = finishedSeeds; left > 0; left--) {
                out.append(in.readLine()).append('\n');
            }
        }
        Files.move(whole, file(cell), StandardCopyOption.REPLACE_EXISTING);
    }

    private void readEarly() throws IOException {
        Path file = unfinished().resolve(EARLY);
        if (!Files.exists(file)) {
            return;
        }

        try (BufferedReader in = Files.newBufferedReader(file)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                RunLine run = SweepJson.run(line);
                earlyRuns.put(List.of(run.variant(), run.sets(), run.seed()), run);
            }
        } catch (JacksonException | IllegalArgumentException | CharacterCodingException e) {
            // The runs from a damaged line on are made again.
        }
        Files.delete(file);
    }

    /** Drops the runs so far. */
    private void restart() throws IOException {
        finishedSeeds = 0;
        for (int cell = 0; cell < design.cells().size(); cell++) {
            truncate(cell);
        }
    }

    /** The number of finished seeds without a gap, from the first on. */
    public long seeds() {
        return finishedSeeds;
    }

    /** A run after the first gap that an interrupted sweep had finished. */
    public Optional<RunLine> early(Cell cell, long seed) {
        return Optional.ofNullable(earlyRuns.get(List.of(cell.variant(), cell.sets(), seed)));
    }

    /** Adds the runs of the next seed, one for each cell. */
    public void take(List<RunLine> runs) {
        for (int cell = 0; cell < runs.size(); cell++) {
            add(cell, runs.get(cell));
        }
        finishedSeeds++;
    }

    /**
     * Adds the next run of a cell. Its file is closed again, since a system allows fewer open files
     * than a sweep has cells.
     */
    public void add(int cell, RunLine run) {
        try {
            Files.writeString(file(cell), SweepJson.line(run) + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!runsInMemory.isEmpty()
                && runsInMemory.get(cell).size() < KEPT_AT_MOST / runsInMemory.size()) {
            runsInMemory.get(cell).add(run);
        } else {
            runsInMemory.clear();
        }
    }

    /** Stores finished runs after the first gap, for a later resumption. */
    public void keep(List<RunLine> beyond) throws IOException {
        try (Writer out = Files.newBufferedWriter(unfinished().resolve(EARLY))) {
            for (RunLine run : beyond) {
                out.append(SweepJson.line(run)).append('\n');
            }
        }
    }

    /** The finished runs of a cell, in the order of seeds. */
    @SuppressWarnings("StreamResourceLeak") // the caller closes the stream
    public Stream<RunLine> lines(Cell cell) {
        int index = Objects.requireNonNull(indexes.get(cell));
        try {
            return runsInMemory.isEmpty()
                    ? Files.lines(file(index)).map(SweepJson::run)
                    : runsInMemory.get(index).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the files of the seeds so far among the unfinished runs, and returns their folder. */
    public Path preview(SortedMap<String, Content> files) throws CannotWriteException {
        ListedFolder preview = new ListedFolder(unfinished(), PREVIEW, List.of());
        for (var file : files.entrySet()) {
            preview.write(file.getKey(), file.getValue());
        }
        return named.resolve(UNFINISHED);
    }

    /**
     * Moves the sweep's files to their place.
     *
     * @param files the files besides {@code sweep.jsonl}
     */
    public void finish(SortedMap<String, Content> files) throws CannotWriteException {
        SortedMap<String, Content> all = new TreeMap<>(files);
        all.put(LINES, out -> {
            for (int cell = 0; cell < design.cells().size(); cell++) {
                Files.copy(file(cell), out);
            }
        });
        try (FreshFolder fresh = new FreshFolder(target)) {
            unlock();
            fresh.begin();
            fresh.addAll(all);
            fresh.swap(FolderRule.of(named, KIND, this::ownFiles));
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    /** Deletes all files of a sweep that cannot run. */
    public void abandon() throws IOException {
        unlock();
        FreshFolder.delete(unfinished());
        target.toFile().delete(); // the folder stays if it has other files, or is a mount point
    }

    private void unlock() throws IOException {
        if (lockFile != null) {
            lockFile.close();
            lockFile = null;
        }
    }

    /** Releases the lock. The unfinished runs stay. */
    @Override
    public void close() throws CannotWriteException {
        try {
            unlock();
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }
}
