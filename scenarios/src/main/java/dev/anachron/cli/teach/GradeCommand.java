package dev.anachron.cli.teach;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.load.course.Lab;
import dev.anachron.load.course.LabReader;
import dev.anachron.teach.grade.Grade;
import dev.anachron.teach.grade.Grading;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code anachron grade}: awards points to a student's protocol. */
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
            required = true,
            description = "The student's name. It determines the seeds, together with the lab's"
                    + " secret.")
    String student;

    @Override
    public Integer call() throws Exception {
        Lab lab = LabReader.read(file);
        Grade grade = Grading.of(lab, student);
        line(lab.name() + " · " + student);
        for (Grade.Mark mark : grade.marks()) {
            line(String.format(
                    "  %3d of %3d  %s",
                    mark.points(), mark.task().points(), mark.task().title()));
        }
        line(grade.points() + " of " + lab.points() + " points");
        if (!grade.repeats()) {
            line("");
            line("These points depend on chance: the same run was another one the second"
                    + " time.\nUse the random numbers and the clock of the context;"
                    + " 'anachron verify' shows the first difference.");
        }
        if (!grade.hint().isEmpty()) {
            line("");
            line("The first task that failed can go wrong like this:");
            grade.hint().forEach(line -> line("  " + line));
        }
        return grade.points() == lab.points() ? Exit.OK : Exit.NOT_MET;
    }
}
