package dev.anachron.cli.teach;

import dev.anachron.cli.terminal.Exit;
import dev.anachron.export.Csv;
import dev.anachron.load.course.Lab;
import dev.anachron.program.process.LimitClock;
import dev.anachron.program.process.TemporaryFolders;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.JsonTree;
import dev.anachron.result.ListedFolder;
import dev.anachron.result.ShutdownHook;
import dev.anachron.teach.grade.GradeFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Grades the submissions of a class and writes the table of their points. Each runs in a Java
 * process of its own, so that none can harm another's grading.
 *
 * @param arguments the arguments of {@code grade} that all submissions share
 */
record ClassGrading(Lab lab, List<String> arguments, Path out, Consumer<String> progress) {
    private static final int MINUTES_AT_MOST = 30;

    Path table() {
        return out.resolve(GradeFiles.TABLE);
    }

    /** Writes the table after each submission, and returns whether all were graded to the end. */
    boolean grade(List<Path> submissions)
            throws IOException, CannotWriteException, InterruptedException {
        StringBuilder table = new StringBuilder(Csv.row(Stream.concat(
                        Stream.of("student", "points", "remark", "first failure"),
                        lab.tasks().stream().map(task -> Csv.text(task.title())))
                .toList()));
        ListedFolder classFolder = GradeFiles.ofClass(out);
        classFolder.check(List.of(GradeFiles.TABLE));
        for (Path code : submissions) {
            GradeFiles.of(out, student(code)).checkWithLog();
        }
        Path log = TemporaryFolders.untilExit("anachron-grade").resolve("log");
        boolean allGraded = true;
        for (Path code : submissions) {
            String student = student(code);
            GradeFiles files = GradeFiles.of(out, student);
            Path file = files.points();
            files.deletePoints();
            int exit = run(code, student, files.folder(), log);
            files.writeLog(to -> Files.copy(log, to));
            JsonNode results = JsonTree.of(Files.exists(file) ? Files.readString(file) : "{}");
            String remark = !Files.exists(file)
                    ? "not graded"
                    : switch (exit) {
                        case Exit.OK, Exit.NOT_MET -> "";
                        case Exit.USAGE -> "the code could not be loaded, or not run to the end";
                        case -1 -> "stopped after " + MINUTES_AT_MOST + " minutes of real time";
                        default -> "stopped with exit code " + exit;
                    };
            allGraded &= Files.exists(file) && exit >= 0 && exit <= Exit.USAGE;
            String failure = exit == Exit.OK
                    ? ""
                    : results.path("output").asString("").strip().replaceAll("\\R\\s*", " ");
            String points = results.path("score").asString("");
            List<String> row =
                    new ArrayList<>(List.of(Csv.text(student), points, remark, Csv.text(failure)));
            for (int task = 0; task < lab.tasks().size(); task++) {
                row.add(results.path("tests").path(task).path("score").asString(""));
            }
            table.append(Csv.row(row));
            // Excel needs a byte order mark for accents; plain tables spare other readers that.
            String mark = table.chars().allMatch(c -> c < 128) ? "" : "\uFEFF";
            classFolder.write(GradeFiles.TABLE, Content.of(mark + table));
            progress.accept("[" + (submissions.indexOf(code) + 1) + " of " + submissions.size()
                    + "] " + student + ": "
                    + (points.isEmpty() ? "" : points + " of " + lab.points() + " points")
                    + (remark.isEmpty() ? "" : " (" + remark + "; see " + files.log() + ")"));
            if (exit == Exit.USAGE && !Files.exists(file)) {
                // The machine or the lab is to blame, so the teacher needs the remedy.
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .limit(1)
                        .forEach(cause -> progress.accept("  " + cause));
            }
        }
        classFolder.complete(GradeFiles.TABLE);
        return allGraded;
    }

    static boolean mayBeCode(Path file) {
        String documents = "html?|md|txt|pdf|docx?|xlsx?|csv|json|xml|ya?ml|png|jpe?g|db|ini";
        return Files.isDirectory(file) || !file.toString().matches("(?i).*\\.(" + documents + ")");
    }

    static String student(Path code) {
        String name = String.valueOf(code.getFileName());
        return Files.isDirectory(code) ? name : name.replaceFirst("\\.\\w+$", "");
    }

    /**
     * Grades one submission in a new process, and returns its exit code; -1 if it took too long.
     */
    private int run(Path code, String student, Path folder, Path log)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx400m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.anachron.cli.Main",
                "grade",
                "--with=" + code,
                "--student=" + student,
                "--out=" + folder));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runnable killProcesses = () -> {
            List<ProcessHandle> nodes = process.descendants().toList();
            process.destroyForcibly();
            nodes.forEach(ProcessHandle::destroyForcibly);
        };
        ShutdownHook hook = ShutdownHook.add(killProcesses);
        try {
            long endNanos = LimitClock.nanos() + TimeUnit.MINUTES.toNanos(MINUTES_AT_MOST);
            while (!process.waitFor(1, TimeUnit.SECONDS)) {
                if (LimitClock.nanos() > endNanos) {
                    return -1;
                }
            }
            return process.exitValue();
        } finally {
            hook.remove();
            killProcesses.run();
        }
    }
}
