package dev.anachron.program;

import dev.anachron.guest.MisbehavedProgramException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The sources of a program in Go: a folder with a package, or one file. The user's own {@code go} builds them. */
record GoPackage(Path place) {
    /** The releases with which it was tested. */
    static final String KNOWN = "1.23 to 1.26";

    private static final String KNOWN_VERSIONS = "go1\\.2[3-6](\\D.*)?";

    static boolean isAt(Path place) {
        return !sources(place).isEmpty();
    }

    private static List<String> sources(Path place) {
        try (Stream<Path> files = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> "./" + file.getFileName())
                    .filter(name -> name.endsWith(".go") && !name.endsWith("_test.go"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Builds it for virtual time, and returns the executable file. Go's cache makes this quick from the second time on.
     *
     * @param folder an empty one
     * @param remarks takes sentences for the user
     */
    Path build(Path folder, Consumer<String> remarks) throws IOException {
        List<String> facts = go("env", "GOROOT", "GOVERSION", "GOHOSTOS", "GOHOSTARCH", "GOMOD")
                .lines()
                .toList();
        String version = facts.get(1);
        if (!facts.get(2).equals("linux") || !Set.of("amd64", "arm64").contains(facts.get(3))) {
            throw new MisbehavedProgramException(
                    "Go gets virtual time only on Linux with amd64 or arm64;"
                            + " expected a file built with GOOS=wasip1 GOARCH=wasm");
        }
        Path overlay = new GoOverlay(Path.of(facts.get(0)), version).writeTo(folder);
        if (!version.matches(KNOWN_VERSIONS)) {
            remarks.accept("virtual time was tested with Go " + KNOWN + ", and this is " + version
                    + "; 'anachron verify' shows whether runs repeat");
        }
        Path executable = folder.resolve("node");
        List<String> words = new ArrayList<>(List.of(
                "build",
                "-tags=faketime",
                "-buildvcs=false",
                "-ldflags=-w", // Go links again each time, and faster without data for debuggers
                "-overlay=" + overlay,
                "-o",
                executable.toString()));
        boolean inModule = facts.size() > 4 && facts.get(4).endsWith("go.mod");
        words.addAll(inModule && Files.isDirectory(place) ? List.of(".") : sources(place));
        go(words.toArray(String[]::new));
        if (!Files.isExecutable(executable)) {
            throw new MisbehavedProgramException("it is a library in Go; expected package main");
        }
        return executable;
    }

    private String go(String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(System.getProperty("anachron.go", "go")), Stream.of(words))
                        .toList());
        Path absolute = place.toAbsolutePath();
        builder.directory(
                (Files.isDirectory(absolute) ? absolute : absolute.resolveSibling(".")).toFile());
        builder.environment().put("CGO_ENABLED", "0");
        builder.environment().keySet().removeAll(Set.of("GOOS", "GOARCH"));
        boolean builds = words[0].equals("build");
        // Beside its answer, go env may report that it downloads a toolchain.
        builder.redirectErrorStream(builds)
                .redirectError(
                        builds ? ProcessBuilder.Redirect.PIPE : ProcessBuilder.Redirect.INHERIT);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new MisbehavedProgramException(
                    "it is written in Go, and the command 'go' cannot be started; install Go "
                            + KNOWN);
        }
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new MisbehavedProgramException("'go " + words[0] + "' has failed"
                    + (said.isBlank() ? "" : ":\n" + said.indent(2).stripTrailing()));
        }
        return said;
    }
}
