package dev.anachron.load.course;

import dev.anachron.load.yaml.Tree;
import dev.anachron.spi.Spelling;

import java.util.stream.Stream;

/**
 * The kinds of actions, such as a crash or a write, that a reader can add to a run on its page.
 * Ending a fault is of the same kind as beginning it.
 */
public enum ActionKind {
    CRASH,
    RESTART,
    POWER_CUT,
    PAUSE,
    TIMEOUT,
    CLOCK,
    CUT,
    LOSE,
    HOLD,
    DUPLICATE,
    READ,
    WRITE,
    LOCK,
    TRANSACTION,
    /** Ends another fault of the scenario. */
    OTHER;

    /** As a syllabus writes it. */
    public String word() {
        return Spelling.of(this);
    }

    /** The kind of a line of {@code faults} or {@code script}. */
    public static ActionKind of(Tree line) {
        return Tree.entriesOf(line).stream()
                .map(ActionKind::wordOf)
                .flatMap(word -> Stream.of(values()).filter(kind -> kind.word().equals(word)))
                .findFirst()
                .orElse(OTHER);
    }

    private static String wordOf(Tree.Entry entry) {
        return switch (entry.key()) {
            case "partition" -> CUT.word();
            case "acquire", "release" -> LOCK.word();
            case "locked-write", "add", "insert" -> WRITE.word();
            case "intercept" -> {
                String then = entry.mapping().text("then");
                yield then.isEmpty() ? LOSE.word() : then;
            }
            default -> entry.key();
        };
    }
}
