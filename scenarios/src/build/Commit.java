import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the commit that is built into a file; the build runs this source file as it is. The file
 * is empty when there is no git, or when the sources are no repository of their own.
 */
class Commit {
    public static void main(String[] file) throws IOException, InterruptedException {
        boolean ours = git("rev-parse", "--show-cdup").equals("\n");
        String commit = ours ? git("describe", "--always", "--dirty", "--abbrev=10", "--exclude=*") : "";
        Path path = Path.of(file[0]);
        Files.createDirectories(path.getParent());
        Files.writeString(path, commit.strip());
    }

    private static String git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", ".."));
        command.addAll(List.of(arguments));
        try {
            Process git = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String out = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.waitFor() == 0 ? out : "";
        } catch (IOException noGit) {
            return "";
        }
    }
}
