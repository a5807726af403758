package dev.anachron.result;

import dev.anachron.codec.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import tools.jackson.core.JacksonException;

/**
 * The folder of a site. Its pages are written one by one and appear all at once. It replaces an
 * older site, and nothing else. Several threads may add pages.
 */
public final class SiteFolder implements AutoCloseable {
    /** Marks a folder as a site, and lists its files. */
    static final String MARK = "site.json";

    private static final String KIND = "a site";
    private static final String FILES = "files";

    private final Path named;
    private final FreshFolder fresh;
    private final SortedSet<String> files = new ConcurrentSkipListSet<>();

    private SiteFolder(Path named, FreshFolder fresh) {
        this.named = named;
        this.fresh = fresh;
    }

    /**
     * Begins a site.
     *
     * @throws CannotWriteException if the folder has other files, or on an I/O error
     */
    public static SiteFolder begin(Path named) throws CannotWriteException {
        Path target = FolderRule.check(named, KIND, SiteFolder::ofSite).target();
        try {
            FreshFolder fresh = new FreshFolder(target);
            fresh.begin();
            return new SiteFolder(named, fresh);
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    private static List<String> ofSite(Path named) throws IOException, CannotWriteException {
        List<String> ours = marked(named);
        if (ours.isEmpty()) {
            throw new CannotWriteException(
                    named + " is not empty and no site of Anachron; choose another --out");
        }
        return ours;
    }

    /** The files of the existing site; empty if there is none. */
    private static List<String> marked(Path target) throws IOException {
        Path mark = target.resolve(MARK);
        try {
            return Files.isRegularFile(mark)
                    ? SweepJson.texts(JsonTree.of(Files.readString(mark)).path(FILES))
                    : List.of();
        } catch (JacksonException e) {
            return List.of();
        }
    }

    /** Writes a file; its name may begin with folders, separated by slashes. */
    public void add(String name, Content content) throws CannotWriteException {
        try {
            fresh.add(name, content);
            files.add(name);
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    /** Moves the site to its place. */
    public void finish() throws CannotWriteException {
        files.add(MARK);
        JsonObject mark = new JsonObject();
        files.forEach(mark.putArray(FILES)::add);
        add(MARK, Content.of(mark.pretty()));
        try {
            fresh.swap(FolderRule.of(named, KIND, SiteFolder::marked));
        } catch (IOException e) {
            throw new CannotWriteException(named, e);
        }
    }

    @Override
    public void close() {
        fresh.close();
    }
}
