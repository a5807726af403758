package dev.anachron.plugin;

import dev.anachron.program.Program;
import dev.anachron.program.ProgramProtocol;
import dev.anachron.program.process.Confinement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a student's program to run from a copy of the submission, with the lab, the grades and
 * other students' work hidden from it.
 */
final class ConfinedCopy {
    private ConfinedCopy() {}

    /**
     * @param given the file, folder or zip that was handed in
     * @param submission the same, or the folder into which it was unpacked
     * @param place the program in it
     * @throws IOException with the remedy, if this machine cannot keep the secret from it
     */
    static ProgramProtocol of(
            Path given,
            Path submission,
            Path place,
            List<String> arguments,
            Safeguards.Secret secret)
            throws IOException, UnusableProtocolException {
        if (secret.lab().startsWith(submission.toRealPath())) {
            throw new IOException("it contains the lab; move the lab out of it");
        }
        Confinement.createHidden(secret.results());
        List<Path> hidden = new ArrayList<>(secret.others());
        hidden.addAll(List.of(secret.lab(), secret.results(), folderOf(given)));
        Confinement confinement =
                Confinement.hiding(hidden.stream().filter(Files::exists).toList());
        Path whole = submission.toAbsolutePath().normalize();
        Path root = folderOf(whole);
        for (Path file : Submission.files(whole)) {
            Path copy = confinement.code().resolve(root.relativize(file));
            Files.createDirectories(copy.resolveSibling(""));
            Files.copy(file, copy);
        }
        confinement.reveal(confinement.code());
        Program copy = Program.in(confinement
                .code()
                .resolve(root.relativize(place.toAbsolutePath().normalize())));
        if (copy == null) {
            throw new UnusableProtocolException(place, "its program is in hidden files");
        }
        return new ProgramProtocol(copy.with(arguments), confinement);
    }

    /**
     * The folder of a submission. For a single file, this folder may hold the work of the whole
     * class.
     */
    private static Path folderOf(Path place) {
        return Files.isDirectory(place) ? place : place.toAbsolutePath().resolveSibling("");
    }
}
