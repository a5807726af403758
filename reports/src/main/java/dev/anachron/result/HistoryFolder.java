package dev.anachron.result;

import dev.anachron.page.HistoryView;
import dev.anachron.report.content.HistoryReport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** The folder with the report on a recorded history. */
public final class HistoryFolder {
    private HistoryFolder() {}

    /** The page and its charts, by their paths. */
    public static SortedMap<String, Content> files(HistoryReport report) {
        return RenderedFiles.of(HistoryView.of(report), "", Rendering.USUAL);
    }

    /** Checks before the work whether its report can be written here. */
    public static void check(Path folder, String name) throws CannotWriteException {
        ResultFolder.check(folder, kind(name), _ -> listed(folder, name));
    }

    /** Writes all files or none. They may only replace an earlier report of the same name. */
    public static void write(Path folder, String name, SortedMap<String, Content> files)
            throws CannotWriteException {
        try (ResultDraft draft = new ResultDraft(folder, kind(name), _ -> listed(folder, name))) {
            draft.finish(() -> files);
        }
    }

    private static String kind(String name) {
        return "a report on '" + name + "'";
    }

    /**
     * The files of an earlier report whose list has no checksums. Such a list has the history's
     * name in its first line.
     */
    private static List<String> listed(Path folder, String name)
            throws IOException, CannotWriteException {
        if (WrittenFiles.hasChecksums(folder)) {
            return List.of();
        }
        List<String> lines = WrittenFiles.namesOnly(folder);
        if (lines.isEmpty() || !lines.getFirst().equals("Anachron's report on " + name)) {
            throw new CannotWriteException(
                    folder + " is not empty and not " + kind(name) + "; choose another --out");
        }
        return lines.subList(1, lines.size());
    }
}
