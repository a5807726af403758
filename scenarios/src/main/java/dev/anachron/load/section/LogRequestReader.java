package dev.anachron.load.section;

import dev.anachron.base.LogRequest;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the commands of a script that concern several logs. */
final class LogRequestReader {
    static final String POLL = "poll";
    static final String COMMIT = "commit-offsets";
    static final String LIST = "list-offsets";

    private LogRequestReader() {}

    static @Nullable LogRequest read(String function, Tree argument, Problems problems) {
        if (function.equals(LIST)) {
            return new LogRequest.ListOffsets(Fields.scalars(argument, NameFormats::key, problems));
        }
        if (!(argument instanceof Tree.Mapping mapping)) {
            problems.wrongKind(
                    argument,
                    "'" + function + "'",
                    "logs with their offsets, for example { x: 0 }");
            return null;
        }
        SortedMap<String, Long> offsets = new TreeMap<>();
        for (Tree.Entry entry : mapping.entries()) {
            String key = Fields.key(entry, NameFormats::key, problems);
            Long offset = Fields.scalar(entry.value(), Quantities::whole, problems);
            if (key != null && offset != null) {
                offsets.put(key, offset);
            }
        }
        return function.equals(POLL)
                ? new LogRequest.Poll(offsets)
                : new LogRequest.CommitOffsets(offsets);
    }
}
