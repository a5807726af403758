package dev.anachron.program.process;

import dev.anachron.result.ShutdownHook;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Starts the processes of one submission without the teacher's rights: in bubblewrap, or else, for
 * root, as another user. In bubblewrap, only one folder is writable. All shared files lie directly
 * in that folder, so no process can turn the way to them into a link.
 */
public final class Confinement implements Launcher {
    private static final List<String> SYSTEM_FILES =
            List.of("/usr", "/bin", "/lib", "/lib64", "/etc/ld.so.cache", "/etc/alternatives");
    private static final String SYSTEM_PATH = "/usr/local/bin:/usr/bin:/bin";
    private static final String BUBBLEWRAP =
            "bwrap --unshare-all --die-with-parent --new-session --cap-drop ALL"
                    + " --proc /proc --remount-ro /proc --dev /dev --remount-ro /dev --dir /tmp";

    /** Must follow all mounts, since bubblewrap creates their folders in the root. */
    private static final List<String> READ_ONLY_ROOT = List.of("--remount-ro", "/");

    /** The place of the code in bubblewrap, so that its messages are the same each time. */
    private static final String CODE = "/submission";

    /**
     * The user of confined processes, far above the numbers of accounts. Each submission of a class
     * has its own Java, and so its own user.
     */
    private static final int USER = 0x7000_0000 + (int) ProcessHandle.current().pid();

    /** Bubblewrap ends with the thread that started it, so that thread must last. */
    private static final Executor PARENT =
            Executors.newSingleThreadExecutor(new DaemonThreads("parent of confined programs"));

    private final boolean inBubblewrap;
    private final Path home = Files.createTempDirectory("anachron-confined").toRealPath();
    private final Path code = Files.createDirectory(home.resolve("code"));
    private final Path nodes = Files.createDirectory(home.resolve("nodes"));
    private final FolderQuota quota = new FolderQuota(nodes);
    private final Set<Path> readable = new CopyOnWriteArraySet<>();
    private volatile String searchPath = SYSTEM_PATH;

    private Confinement(boolean inBubblewrap) throws IOException {
        this.inBubblewrap = inBubblewrap;
        ShutdownHook.add(this::end);
        if (!inBubblewrap) {
            Files.setAttribute(Files.setAttribute(home, "unix:gid", USER), "unix:mode", 0750);
            Files.setAttribute(Files.setAttribute(nodes, "unix:gid", USER), "unix:mode", 01770);
        }
    }

    /**
     * A confinement whose processes provably cannot enter these folders.
     *
     * @throws IOException with the remedy, if this machine has none
     */
    public static Confinement hiding(List<Path> folders) throws IOException {
        Optional<String> failure = failure(bubblewrap(), "true");
        boolean inBubblewrap = failure.isEmpty();
        if (!inBubblewrap && !succeeds(asOtherUser(), "true")) {
            throw new IOException("programs cannot be confined here; install bubblewrap and allow"
                    + " its user namespaces, use WSL or a container as root, or give --trusted ("
                    + failure.get() + ")");
        }
        Confinement confinement = new Confinement(inBubblewrap);
        confinement.probe(folders);
        return confinement;
    }

    /**
     * Creates a missing folder that only its owner can enter, if only permissions can hide folders
     * on this machine.
     */
    public static void createHidden(Path folder) throws IOException {
        if (!Files.exists(folder) && !hasBubblewrap() && succeeds(asOtherUser(), "true")) {
            Files.setAttribute(Files.createDirectories(folder), "unix:mode", 0700);
        }
    }

    private static boolean hasBubblewrap() {
        return succeeds(bubblewrap(), "true");
    }

    private static List<String> bubblewrap() {
        List<String> words = new ArrayList<>(List.of(BUBBLEWRAP.split(" ")));
        SYSTEM_FILES.forEach(path -> Collections.addAll(words, "--ro-bind-try", path, path));
        return words;
    }

    private static List<String> asOtherUser() {
        return List.of(
                "setpriv",
                "--reuid=" + USER,
                "--regid=" + USER,
                "--clear-groups",
                "--no-new-privs");
    }

    private static boolean succeeds(List<String> words, String last) {
        return failure(words, last).isEmpty();
    }

    /** Why this command fails; empty if it succeeds. */
    private static Optional<String> failure(List<String> words, String last) {
        try {
            Process trial = new ProcessBuilder(
                            Stream.concat(words.stream(), Stream.of(last)).toList())
                    .redirectErrorStream(true)
                    .start();
            String printed = output(trial);
            return trial.onExit().join().exitValue() == 0
                    ? Optional.empty()
                    : Optional.of(printed.strip().replaceAll("\\R", " "));
        } catch (IOException notInstalled) {
            return Optional.of(words.getFirst() + " cannot be started");
        }
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /**
     * Checks that programs can enter their own folder and none of these. It compares inodes, since
     * bubblewrap may have empty folders of the same names.
     */
    private void probe(List<Path> folders) throws IOException {
        List<String> find = new ArrayList<>(List.of("find", nodes.toString()));
        for (Path folder : folders) {
            find.add(folder.toRealPath().toString());
        }
        Collections.addAll(find, "-maxdepth 0 -executable -printf %D:%i\\n".split(" "));
        Process search = start(new ProcessBuilder(find).redirectErrorStream(true), Map.of());
        List<String> entered = output(search).lines().toList();
        if (!entered.contains(fileId(nodes))) {
            throw new IOException("confined programs cannot use " + home.getParent()
                    + "; name another folder with ANACHRON_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
        for (Path folder : folders) {
            if (entered.contains(fileId(folder))) {
                throw new IOException("programs could read " + folder + "; "
                        + (inBubblewrap
                                ? "move it out of the folders of the system and its tools"
                                : "close it with chmod 700, or install bubblewrap"));
            }
        }
    }

    private static String fileId(Path file) throws IOException {
        return Files.getAttribute(file, "unix:dev") + ":" + Files.getAttribute(file, "unix:ino");
    }

    /** The folder for a copy of the submission. */
    public Path code() {
        return code;
    }

    @Override
    public boolean confines() {
        return true;
    }

    @Override
    public Process start(ProcessBuilder builder, Map<String, String> variables) throws IOException {
        List<String> words = new ArrayList<>(inBubblewrap ? bubblewrap() : asOtherUser());
        if (inBubblewrap) {
            for (Path path : readable) {
                boolean link = Files.isSymbolicLink(path) && Files.isRegularFile(path);
                Collections.addAll(
                        words,
                        link ? "--symlink" : "--ro-bind",
                        path.toRealPath().toString(),
                        path.toString());
            }
            Collections.addAll(words, "--ro-bind", code.toString(), CODE);
            Collections.addAll(words, "--bind", nodes.toString(), nodes.toString());
            words.addAll(READ_ONLY_ROOT);
        }
        // Folder and variables apply only inside, since both can lead to the program's files.
        File folder = builder.directory();
        Collections.addAll(words, "/usr/bin/env", "-i", "-C");
        words.add(pathInside(folder == null ? nodes.toString() : folder.toString()));
        Collections.addAll(
                words, "PATH=" + searchPath, "LANG=C.UTF-8", "HOME=" + nodes, "TMPDIR=" + nodes);
        variables.forEach((name, value) -> words.add(name + "=" + value));
        builder.command().forEach(word -> words.add(pathInside(word)));
        builder.command(words).directory(home.toFile()).environment().clear();
        try {
            Process process = CompletableFuture.supplyAsync(() -> started(builder), PARENT)
                    .join();
            quota.watch(process, builder.redirectError());
            return process;
        } catch (CompletionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Process started(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String pathInside(String word) {
        return inBubblewrap ? word.replace(code.toString(), CODE) : word;
    }

    @Override
    public Path shared(Path folder, String name) {
        return nodes.resolve(folder.getFileName() + "-" + name);
    }

    @Override
    public void handOver(Path shared) throws IOException {
        if (!inBubblewrap) {
            for (Path file : filesBelow(shared)) {
                Files.setAttribute(file, "unix:uid", USER, LinkOption.NOFOLLOW_LINKS);
            }
        }
    }

    @Override
    public void reveal(Path folder) throws IOException {
        for (Path file : filesBelow(folder)) {
            Files.setPosixFilePermissions(
                    file,
                    PosixFilePermissions.fromString(
                            Files.isExecutable(file) ? "rwxr-xr-x" : "rw-r--r--"));
        }
        if (!folder.equals(code)) {
            readable.add(folder);
        }
    }

    private static List<Path> filesBelow(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.toList();
        }
    }

    /**
     * Makes a tool and its libraries readable, but not the whole folder above its {@code bin},
     * which can be the teacher's home.
     */
    @Override
    public void offer(Path tool) throws IOException {
        for (Path path : List.of(tool.toRealPath(), tool.toAbsolutePath())) {
            Path bin = path.resolveSibling("");
            Stream.of("lib", "lib64", "pyvenv.cfg")
                    .map(bin::resolveSibling)
                    .filter(part -> Files.isRegularFile(path) && Files.exists(part))
                    .forEach(this::makeReadable);
            makeReadable(path);
        }
        searchPath = tool.toAbsolutePath().getParent() + ":" + SYSTEM_PATH;
    }

    private void makeReadable(Path part) {
        if (SYSTEM_FILES.stream().noneMatch(part::startsWith)) {
            readable.add(part);
        }
    }

    @Override
    public void delete(Path folder) {
        TemporaryFolders.delete(folder);
        remove(nodes, folder.getFileName() + "-*");
    }

    /** Unlike Java's walk, rm is not misled if a running process replaces a folder by a link. */
    private static void remove(Path folder, String pattern) {
        succeeds(
                List.of("/bin/sh", "-c", "exec /bin/rm -rf -- \"$0\"/" + pattern),
                folder.toString());
    }

    /**
     * Ends the processes and deletes their files. Without a namespace, processes can outlive their
     * node.
     */
    private void end() {
        if (!inBubblewrap) {
            ProcessHandle.allProcesses()
                    .filter(Confinement::isOfUser)
                    .forEach(ProcessHandle::destroyForcibly);
        }
        remove(home.resolveSibling(""), String.valueOf(home.getFileName()));
    }

    private static boolean isOfUser(ProcessHandle process) {
        try {
            return Files.getAttribute(Path.of("/proc/" + process.pid()), "unix:uid")
                    .equals(USER);
        } catch (IOException ended) {
            return false;
        }
    }
}
