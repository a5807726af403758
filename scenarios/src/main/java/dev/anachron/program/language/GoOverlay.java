package dev.anachron.program.language;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.text.Resources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes patched copies of files of the user's Go runtime for {@code go build -overlay}, so that a
 * program gets virtual time and seeded randomness.
 */
public final class GoOverlay {
    private static final String NETPOLL = "runtime/netpoll_epoll.go";
    private static final String SYSCALLS = "syscall/syscall_unix.go";

    /** Go has moved this package twice. */
    private static final Pattern SYSCALL_PACKAGE = Pattern.compile("\"([\\w/]*syscall[\\w/]*)\"");

    /**
     * A patch of one file. The text must occur once in it. The replacement has no line break, so
     * stack traces keep their line numbers.
     */
    private record Change(String file, String text, String replacement) {
        /** Puts code at the start of a function. */
        static Change first(String file, String head, String code) {
            return new Change(file, head, head + " " + code + ";");
        }
    }

    private static final List<Change> CHANGES = List.of(
            Change.first("runtime/rand.go", "func randinit() {", "anachronStart()"),
            Change.first(
                    "runtime/rand.go",
                    "func rand() uint64 {",
                    "if anachron.page != nil { return anachronRandom() }"),
            new Change("runtime/select.go", "cheaprandn(", "anachronChoice("),
            // The system monitor preempts goroutines by the real clock.
            new Change(
                    "runtime/proc.go",
                    "const haveSysmon = GOARCH != \"wasm\"",
                    "const haveSysmon = false"),
            new Change(
                    "runtime/proc.go",
                    "if procresize(procs) != nil {",
                    "if procresize(min(procs, 1)) != nil {"),
            new Change(
                    NETPOLL,
                    "var waitms int32",
                    "delay = anachronWait(delay); if anachronHasNoEvents() { return gList{}, 0 }; var waitms int32"),
            Change.first(
                    NETPOLL,
                    "func netpollopen(fd uintptr, pd *pollDesc) uintptr {",
                    "if fd != 0 { anachron.pollsOtherFiles = true }"),
            // Otherwise the stack of each new goroutine grows several times while it reads JSON.
            new Change(
                    "runtime/stack.go",
                    "var startingStackSize uint32 = fixedStack",
                    "var startingStackSize uint32 = 8192"),
            Change.first(
                    "runtime/stack.go",
                    "func gcComputeStartingStackSize() {",
                    "if true { return }"),
            new Change(
                    SYSCALLS,
                    "n, err = read(fd, p)",
                    "n, err = read(fd, p); anachronCountRead(fd, n)"),
            Change.first(
                    SYSCALLS,
                    "func Write(fd int, p []byte) (n int, err error) {",
                    "if anachronBuffer(fd, p) { return len(p), nil }"),
            Change.first(
                    "syscall/exec_unix.go",
                    "func forkExec(argv0 string, argv []string, attr *ProcAttr) (pid int, err error) {",
                    "anachronCloseMailbox()"),
            Change.first(
                    "internal/syscall/unix/getrandom.go",
                    "func GetRandom(p []byte, flags GetRandomFlag) (n int, err error) {",
                    "for i := range p { p[i] = byte(anachronRandom()) }; if true { return len(p), nil }"));

    private final Path sources;
    private final String version;

    /** @param version such as {@code go1.26.3} */
    public GoOverlay(Path root, String version) {
        this.sources = root.resolve("src");
        this.version = version;
    }

    /**
     * Writes the changed files into the folder, and returns the file for {@code go build -overlay}.
     */
    public Path writeTo(Path folder) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        for (Change change : CHANGES) {
            String code = files.containsKey(change.file())
                    ? files.get(change.file())
                    : read(change.file());
            int at = code.indexOf(change.text());
            if (at < 0 || at != code.lastIndexOf(change.text())) {
                throw unknown(change.file());
            }
            files.put(change.file(), code.replace(change.text(), change.replacement()));
        }
        files.merge(
                "internal/syscall/unix/getrandom.go",
                "\n//go:linkname anachronRandom runtime.rand\nfunc anachronRandom() uint64\n",
                String::concat);
        files.merge(SYSCALLS, """

                func anachronCountRead(fd, n int)
                //go:noescape
                func anachronBuffer(fd int, p []byte) bool
                func anachronCloseMailbox()
                """, String::concat);
        Matcher syscalls = SYSCALL_PACKAGE.matcher(read(NETPOLL));
        if (!syscalls.find()) {
            throw unknown(NETPOLL);
        }
        files.put(
                "runtime/time_fake.go",
                Resources.text(GoOverlay.class, "clock.go.txt")
                        .replace("SYSCALL_PACKAGE", syscalls.group(1)));
        JsonObject overlay = new JsonObject();
        JsonObject replaced = overlay.putObject("Replace");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path changed = Files.writeString(
                    folder.resolve(file.getKey().replace('/', '-')), file.getValue());
            replaced.put(sources.resolve(file.getKey()).toString(), changed.toString());
        }
        return Files.writeString(folder.resolve("overlay.json"), overlay.line());
    }

    private String read(String file) throws IOException {
        try {
            return Files.readString(sources.resolve(file));
        } catch (NoSuchFileException e) {
            throw unknown(file);
        }
    }

    private MissingToolException unknown(String file) {
        return new MissingToolException("Anachron cannot give virtual time to " + version
                + ", whose " + file + " it does not know; expected Go " + GoPackage.KNOWN
                + ", or a file built with GOOS=wasip1 GOARCH=wasm");
    }
}
