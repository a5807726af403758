package dev.anachron.program.language;

import dev.anachron.guest.MisbehavedProgramException;
import dev.anachron.program.process.Launcher;
import dev.anachron.program.process.VirtualClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a program in Go (a folder with a package, or one file) with the user's own {@code go}, and
 * patches its runtime for virtual time.
 */
public record GoPackage(Path place, Launcher launcher) {
    /** The releases of Go with which virtual time was tested. */
    static final String KNOWN = "1.23 to 1.26";

    private static final String KNOWN_VERSIONS = "go1\\.2[3-6](\\D.*)?";

    public static boolean isAt(Path place) {
        return !files(place).isEmpty();
    }

    public static List<Path> files(Path place) {
        try (Stream<Path> files = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(".go")
                            && !file.toString().endsWith("_test.go"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Builds the program, and returns the executable file. Go's cache makes this quick from the
     * second time on.
     *
     * @param temporary an empty folder
     * @param stepped whether the program needs no change of Go's runtime
     * @param remarks takes sentences for the user
     */
    public Path build(Path temporary, boolean stepped, Consumer<String> remarks)
            throws IOException {
        Path folder = Files.createDirectory(launcher.shared(temporary, "build"));
        Path toolchain = launcher.confines() ? offeredToolchain(temporary) : null;
        List<String> envCommand = List.of(
                "env", "GOROOT", "GOVERSION", "GOHOSTOS", "GOHOSTARCH", "GOMOD", "GOMODCACHE");
        List<String> goEnv = go(toolchain, envCommand).lines().toList();
        // goEnv has one line for each variable of envCommand, in that order.
        String version = goEnv.get(1);
        Path executable = folder.resolve(goEnv.get(2).equals("windows") ? "node.exe" : "node");
        // Go links again each time, and faster without data for debuggers.
        List<String> words = new ArrayList<>(
                List.of("build", "-buildvcs=false", "-ldflags=-w", "-o", executable.toString()));
        Path goRoot = toolchain;
        if (!stepped) {
            if (!goEnv.get(2).equals("linux") || !Set.of("amd64", "arm64").contains(goEnv.get(3))) {
                throw new MissingToolException(
                        "Go gets virtual time only on Linux with amd64 or arm64; "
                                + VirtualClock.REMEDY);
            }
            Path root = Path.of(goEnv.get(0));
            // Go refuses to overlay files in its module cache, where it keeps downloaded
            // toolchains.
            goRoot = goEnv.size() > 5 && root.startsWith(goEnv.get(5))
                    ? Files.createSymbolicLink(folder.resolve("root"), root)
                    : toolchain;
            Path overlay = new GoOverlay(goRoot == null ? root : goRoot, version).writeTo(folder);
            words.addAll(List.of("-tags=faketime", "-overlay=" + overlay));
            if (!version.matches(KNOWN_VERSIONS)) {
                remarks.accept("virtual time was tested with Go " + KNOWN + ", and this is "
                        + version + "; 'anachron verify' shows whether runs repeat");
            }
        }
        boolean inModule = goEnv.size() > 4 && goEnv.get(4).endsWith("go.mod");
        words.addAll(
                inModule && Files.isDirectory(place)
                        ? List.of(".")
                        : files(place).stream()
                                .map(file -> "./" + file.getFileName())
                                .toList());
        launcher.handOver(folder);
        go(goRoot, words);
        if (FileStart.begin(executable).equals("!<ar")) {
            throw new MisbehavedProgramException("it is a library in Go; expected package main");
        } else if (!Files.isExecutable(executable)) {
            throw new MissingToolException("programs cannot run in " + temporary.getParent()
                    + "; name another folder with ANACHRON_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
        return executable;
    }

    /**
     * Asks in an empty folder, since the go.mod of a submission could name a toolchain to download.
     */
    private Path offeredToolchain(Path empty) throws IOException {
        Path root = Path.of(new GoPackage(empty, Launcher.PLAIN)
                .go(null, List.of("env", "GOROOT"))
                .strip());
        launcher.offer(root);
        return root;
    }

    /**
     * Runs the command {@code go}, and returns its output.
     *
     * @param root another path to the toolchain; null for none
     */
    private String go(@Nullable Path root, List<String> words) throws IOException {
        String go = root == null
                ? System.getProperty("anachron.go", "go")
                : root.resolve("bin/go").toString();
        ProcessBuilder builder = new ProcessBuilder(go);
        builder.command().addAll(words);
        Path absolute = place.toAbsolutePath();
        builder.directory(
                (Files.isDirectory(absolute) ? absolute : absolute.resolveSibling(".")).toFile());
        builder.environment().keySet().removeAll(Set.of("GOOS", "GOARCH"));
        Map<String, String> variables = new HashMap<>(Map.of("CGO_ENABLED", "0"));
        if (root != null) {
            variables.putAll(Map.of("GOROOT", root.toString(), "GOTOOLCHAIN", "local"));
        }
        if (launcher.confines()) {
            variables.put("GOPROXY", "off"); // its cache is in the submission's own home
        }
        boolean builds = words.getFirst().equals("build");
        // Beside its answer, go env may report that it downloads a toolchain.
        builder.redirectErrorStream(builds)
                .redirectError(
                        builds ? ProcessBuilder.Redirect.PIPE : ProcessBuilder.Redirect.INHERIT);
        Process process;
        try {
            process = launcher.start(builder, variables);
        } catch (IOException e) {
            throw new MissingToolException(
                    "it is written in Go, and the command 'go' cannot be started; install Go "
                            + KNOWN);
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            if (!builds) {
                throw new MissingToolException("'go env' has failed; expected Go " + KNOWN
                        + (launcher.confines() ? " in a folder that all users can read" : "")
                        + ", and at least the version in go.mod");
            }
            throw new MisbehavedProgramException("'go build' has failed"
                    + (output.isBlank() ? "" : ":\n" + output.indent(2).stripTrailing()));
        }
        return output;
    }
}
