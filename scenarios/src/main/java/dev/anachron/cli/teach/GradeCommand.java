package dev.anachron.cli.teach;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Counts;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.course.Lab;
import dev.anachron.load.course.LabReader;
import dev.anachron.observation.SimulationException;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.plugin.Safeguards;
import dev.anachron.program.process.Confinement;
import dev.anachron.result.CannotWriteException;
import dev.anachron.store.TraceStores;
import dev.anachron.teach.grade.Grade;
import dev.anachron.teach.grade.GradeFiles;
import dev.anachron.teach.grade.Grading;
import dev.anachron.text.UnreadableFileException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron grade}: awards points to a student's protocol for the tasks of a lab, prints them
 * with hints, and writes the grading files. For a whole class, it checks the folder of submissions
 * and hands it to {@link ClassGrading}.
 */
@Command(
        name = "grade",
        description = "Awards points to a student's protocol (--with) for the scenarios of a lab.")
public final class GradeCommand extends Subcommand {
    @Parameters(
            paramLabel = "LAB",
            description = "The lab: a YAML file with the scenarios beside it.")
    Path file;

    @Option(
            names = "--student",
            paramLabel = "ID",
            description = "The student's name. It determines the seeds, together with the lab's"
                    + " secret.")
    @Nullable
    String student;

    @Option(
            names = "--task",
            paramLabel = "TITLE",
            description = "Grade only the tasks whose titles begin like this, such as 2a or 2.")
    List<String> tasks = new ArrayList<>();

    @Option(
            names = "--submissions",
            paramLabel = "DIR",
            description =
                    "Grade each file or folder in DIR under its name, and write grades.csv. The lab needs a secret.")
    @Nullable
    Path submissions;

    @Option(
            names = "--trusted",
            description = "Give the code your rights: check no Java, and confine no program. For"
                    + " your own code, or a disposable machine.")
    boolean trusted;

    /**
     * Set when a class is graded: the folders with all submissions and all grades, which this
     * student's code must not read.
     */
    @Option(names = "--hide", hidden = true)
    List<Path> hidden = new ArrayList<>();

    private static final Path DEFAULT_OUT = Path.of("out", "grade");
    private final List<Grade.Mark> marks = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Where junit.xml, Gradescope's results.json and the first failure go; out/grade/<student> by default.")
    @Nullable
    Path out;

    @Override
    public Integer call() throws Exception {
        Lab lab = selected(LabReader.read(file));
        if (submissions != null) {
            return gradeAll(lab, submissions);
        } else if (student == null) {
            throw usage("expected --student ID, or --submissions DIR");
        }
        if (out != null || Files.exists(files().folder())) {
            files().check();
        }
        mayReplace(files().folder());
        if (out != null) {
            mayReplace(files().failure());
        }
        line(lab.name() + " · " + student);
        try (TraceStores stores = TraceStores.temporary()) {
            Grade grade = Grading.of(lab, student, stores, mark -> saveAndPrint(lab, mark));
            print(lab, grade);
            write(lab, grade);
            return grade.points() == lab.points() ? Exit.OK : Exit.NOT_MET;
        }
    }

    /** How far the student's code is trusted. That must be known before any of it is loaded. */
    public Safeguards safeguards(CommandLine command) {
        try {
            if (trusted) {
                return new Safeguards.None();
            }
            return LabReader.read(file).isForPractice()
                    ? new Safeguards.Practice()
                    : new Safeguards.Secret(
                            file.toRealPath().resolveSibling(""), outOrDefault(), hidden);
        } catch (InvalidScenarioException | UnreadableFileException | IOException e) {
            throw new CommandLine.ExecutionException(command, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Writes the files for code that cannot be loaded, since a grading service needs them for each
     * submission.
     */
    public void giveNoPoints(String why) {
        if (student == null) {
            return;
        }
        try {
            Lab lab = selected(LabReader.read(file));
            files().write(lab, Grade.unusable(lab, why));
        } catch (InvalidScenarioException
                | UnreadableFileException
                | CannotWriteException
                | ParameterException e) {
            notWritten(e);
        }
    }

    private Path outOrDefault() {
        return out == null ? DEFAULT_OUT : out;
    }

    private GradeFiles files() {
        return out != null
                ? new GradeFiles(out)
                : GradeFiles.of(DEFAULT_OUT, String.valueOf(student));
    }

    private Lab selected(Lab lab) {
        List<String> titles = lab.tasks().stream().map(Lab.Task::title).toList();
        for (String wanted : tasks) {
            if (titles.stream().noneMatch(title -> title.startsWith(wanted))) {
                throw usage("no task begins with '" + wanted + "'; expected one of: "
                        + String.join("; ", titles));
            }
        }
        return new Lab(
                lab.name(),
                lab.secret(),
                lab.tasks().stream()
                        .filter(task -> tasks.isEmpty()
                                || tasks.stream().anyMatch(task.title()::startsWith))
                        .toList());
    }

    private int gradeAll(Lab lab, Path folder) throws Exception {
        if (student != null || !OwnProtocols.inUse().isEmpty()) {
            throw usage(
                    "--submissions takes the names and the code from its folder; leave out --student and --with");
        }
        if (lab.isForPractice()) {
            throw usage(file + " is for practice, so students can foresee its tests; for"
                    + " --submissions, add a line 'secret:' with a few words of your own");
        }
        List<Path> files = Stream.ofNullable(folder.toFile().listFiles())
                .flatMap(Stream::of)
                .filter(file -> !file.getName().matches("\\..*|__MACOSX"))
                .map(File::toPath)
                .sorted()
                .toList();
        List<Path> all = files.stream().filter(ClassGrading::mayBeCode).toList();
        files.stream()
                .filter(path -> !all.contains(path))
                .forEach(path -> printIndented("Skipped " + path));
        if (all.isEmpty()) {
            throw usage("--submissions " + folder
                    + ": expected a folder with a file or folder for each student");
        }
        Set<String> names = new HashSet<>();
        for (Path handedIn : all) {
            if (!names.add(ClassGrading.student(handedIn))) {
                throw usage(folder + " has two submissions of '" + ClassGrading.student(handedIn)
                        + "'; expected one");
            }
        }
        List<String> shared = new ArrayList<>(List.of(
                file.toString(),
                "--trusted=" + trusted,
                "--hide=" + folder,
                "--hide=" + outOrDefault()));
        tasks.forEach(task -> shared.add("--task=" + task));
        ClassGrading grading = new ClassGrading(lab, shared, outOrDefault(), text -> {
            printIndented(text);
            terminal().out().flush();
        });
        line(lab.name() + " · " + Counts.of(all.size(), "submission"));
        terminal().out().flush();
        mayReplace(grading.out());
        if (!trusted) {
            Confinement.createHidden(grading.out());
        }
        boolean allGraded = grading.grade(all);
        line("Table: " + grading.table());
        return allGraded ? Exit.OK : Exit.USAGE;
    }

    private void saveAndPrint(Lab lab, Grade.Mark mark) {
        marks.add(mark);
        try {
            files().writePoints(lab, Grade.soFar(lab, marks));
        } catch (CannotWriteException e) {
            // The last write reports it.
        }
        print(mark);
    }

    private void write(Lab lab, Grade grade) throws CannotWriteException {
        try {
            files().write(lab, grade);
            line("");
            line("Files: " + files().folder());
            if (!grade.hint().yaml().isEmpty()) {
                line("Scenario: " + files().scenario());
            } else if (grade.hint().run() != null) {
                line("Page: " + files().failure().resolve("report.html"));
            }
        } catch (CannotWriteException | SimulationException e) {
            if (out != null && e instanceof CannotWriteException) {
                throw e;
            }
            notWritten(e); // the points count without the files
        }
    }

    private void notWritten(Exception e) {
        terminal().remark("Note: not all files were written: " + e.getMessage());
    }

    private void print(Grade.Mark mark) {
        line(String.format(
                Locale.ROOT,
                "  %3d of %3d  %s",
                mark.points(),
                mark.task().points(),
                mark.task().title()));
        terminal().out().flush();
    }

    private void print(Lab lab, Grade grade) {
        line(grade.points() + " of " + lab.points() + " points");
        if (!grade.repeats()) {
            line("");
            line("These points depend on chance: the same run was another one the second"
                    + " time.\nUse only the starter's random numbers and clock, and no threads;"
                    + " 'anachron verify' shows the first difference.");
        }
        if (!grade.hint().lines().isEmpty()) {
            line("");
            line("The first task that failed can go wrong like this:");
            grade.hint().lines().forEach(this::printIndented);
        }
        grade.marks().stream().filter(mark -> !mark.solved()).skip(1).forEach(mark -> {
            line("");
            line(mark.task().title() + ":");
            List<String> cause = mark.cause().lines().toList();
            Stream.of(cause.getFirst(), cause.getLast()).distinct().forEach(this::printIndented);
        });
    }

    private void printIndented(String text) {
        line("  " + ControlCharacters.escaped(text.replace("\t", "    ")));
    }
}
