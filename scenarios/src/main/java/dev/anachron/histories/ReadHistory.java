package dev.anachron.histories;

import dev.anachron.check.lost.NothingLost;
import dev.anachron.history.History;
import dev.anachron.observation.FaultReport;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A history from a file.
 *
 * @param file the name of the file for messages
 * @param format the format of the file
 * @param type the type of the history's objects
 * @param versioned whether the values had versions, which are not checked
 * @param remark the reason why the file's times are not used, so that events are one millisecond
 *     apart; null if they are used
 * @param lines the line of each operation's beginning, by its number in the history; 0 for added
 *     operations
 * @param moved the file's times of the operations that have others in the history, by their numbers
 * @param kept the checker that no item of its sets, counters or queues was lost; null if it does
 *     not apply
 * @param notes sentences about how the file was understood
 * @param faults the faults that the test's nemesis recorded
 */
public record ReadHistory(
        String file,
        Format format,
        ObjectType type,
        boolean versioned,
        @Nullable String remark,
        History history,
        List<Integer> lines,
        Map<Integer, RecordedTimes> moved,
        @Nullable NothingLost kept,
        KnownOrder order,
        List<String> notes,
        Premises premises,
        List<FaultReport> faults) {

    /** The history without the operations that were added for initial values. */
    public History told() {
        return history.with(history.operations().stream()
                .filter(operation -> lines.get(operation.id()) > 0)
                .toList());
    }

    /**
     * A copy without {@link #kept}, so that the order of its changes is judged, and not only
     * whether one is lost.
     */
    public ReadHistory inOrder() {
        return new ReadHistory(
                file, format, type, versioned, remark, history, lines, moved, null, order, notes,
                premises, faults);
    }

    /** A copy with another form of the history, read from the same file. */
    public ReadHistory with(History other) {
        return new ReadHistory(
                file, format, type, versioned, remark, other, lines, moved, kept, order, notes,
                premises, faults);
    }
}
