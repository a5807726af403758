package dev.anachron.real.process;

import dev.anachron.run.real.RealServersException;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The program of a server.
 *
 * @param debian its package in Debian and Ubuntu
 * @param fedora its package in Fedora
 */
public record Executable(String name, String debian, String fedora) {
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

    /**
     * The installed file. Debian keeps PostgreSQL's programs outside the PATH, in a folder for each
     * version.
     */
    public Path find() throws RealServersException {
        Stream<File> path = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(folder -> !folder.isEmpty())
                .map(File::new);
        Stream<File> versions = Stream.ofNullable(new File("/usr/lib", debian).listFiles())
                .flatMap(Stream::of)
                .sorted(Comparator.comparingLong(File::lastModified).reversed())
                .map(version -> new File(version, "bin"));
        return Stream.concat(path, versions)
                .map(folder -> new File(folder, name))
                .filter(file -> file.isFile() && file.canExecute())
                .map(file -> file.toPath().toAbsolutePath())
                .findFirst()
                .orElseThrow(() -> new RealServersException(
                        "--on real needs " + name + ", which is not on the PATH. Install it:"
                                + "\n  Debian, Ubuntu:  sudo apt install " + debian
                                + "\n  Fedora:          sudo dnf install " + fedora));
    }

    /** For example {@code etcd 3.4.23}. */
    public String version(String title) throws RealServersException {
        Path file = find();
        try (InputStream output = new ProcessBuilder(file.toString(), "--version")
                .redirectErrorStream(true)
                .start()
                .getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            Matcher number = VERSION.matcher(text);
            // Valkey installs itself as redis-server, too.
            return (text.startsWith("Valkey") ? "Valkey" : title) + " "
                    + (number.find() ? number.group() : "of an unknown version");
        } catch (IOException e) {
            throw new RealServersException(file + " does not start: " + e.getMessage());
        }
    }
}
