package dev.anachron.teach.manual;

import dev.anachron.text.Resources;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files from which the manual is made, by their paths in the repository, and their places in
 * the manual.
 */
public final class ManualSources {
    static final String README = "README.md";

    private final SortedMap<String, byte[]> files;

    public ManualSources(Map<String, byte[]> files) {
        this.files = new TreeMap<>(files);
    }

    /** The sources that the build has put into the jar. */
    public static ManualSources shipped() {
        return new ManualSources(Resources.shipped("dev/anachron/manual"));
    }

    public List<String> paths() {
        return List.copyOf(files.keySet());
    }

    /**
     * Whether this is a page to read, and not generated, a look-up table, the gallery or an
     * example.
     */
    public boolean isWritten(String path) {
        return isMarkdown(path)
                && !path.endsWith("/textbooks.md")
                && !path.equals("docs/gallery.md")
                && text(path).lines().limit(3).noneMatch(line -> line.contains("<!-- generated"));
    }

    public String text(String path) {
        return new String(bytes(path), StandardCharsets.UTF_8);
    }

    byte[] bytes(String path) {
        return Objects.requireNonNull(files.get(path), () -> "the manual lacks " + path);
    }

    static boolean isMarkdown(String path) {
        return path.endsWith(".md");
    }

    static boolean isPicture(String path) {
        return path.matches(".*\\.(png|svg|jpg|gif)");
    }

    boolean isFile(String path) {
        return files.containsKey(path);
    }

    /** Whether the manual has this file, or all of this folder. */
    boolean has(String path) {
        return isFile(path) || (path.startsWith("docs/") && !filesBelow(path).isEmpty());
    }

    /**
     * The Markdown of a path's page. A folder becomes a list of its files, and an example file a
     * block of code.
     */
    String markdown(String path) {
        if (isMarkdown(path)) {
            return text(path);
        }
        String name = path.substring(path.lastIndexOf('/') + 1);
        String title = "# `" + name + "`\n\n";
        if (isFile(path)) {
            String fence = "\n" + "`".repeat(10) + "\n";
            return title + fence + text(path).stripTrailing() + fence;
        }
        return filesBelow(path).stream()
                .map(file -> "- [`" + file + "`](<" + name + "/" + file + ">)\n")
                .collect(Collectors.joining("", title, ""));
    }

    private List<String> filesBelow(String folder) {
        return files.keySet().stream()
                .filter(path -> path.startsWith(folder + "/"))
                .map(path -> path.substring(folder.length() + 1))
                .toList();
    }

    /** The path in the manual to which a file is copied unchanged. */
    static String copy(String path) {
        return path.replaceFirst("^docs/", "");
    }

    /** The place of the page that shows a file or a folder. */
    String page(String path) {
        String name =
                copy(path).replaceFirst("(^|/)README\\.md$", "$1index").replaceFirst("\\.md$", "");
        return name + (isFile(path) ? ".html" : "/files.html");
    }
}
