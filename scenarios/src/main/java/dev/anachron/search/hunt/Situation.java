package dev.anachron.search.hunt;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Something that a hunt should reach, since mistakes hide behind it. */
public enum Situation {
    LEADER(null, ""),
    OTHER_LEADER(LEADER, "the leader never changed"),
    SAME_LEADER_AGAIN(LEADER, "no node led twice"),
    LOG(null, ""),
    TRUNCATION(LOG, "no node removed entries from its log"),
    RESTART(null, "no node restarted"),
    SLOW_DISK(null, ""),
    DAMAGED_DISK(
            SLOW_DISK,
            "disks were slowed, never damaged (that takes --faults with disk, and a --promise)");

    /** The situation that shows that this one is possible; null if it always is. */
    private final @Nullable Situation after;

    private final String absence;

    Situation(@Nullable Situation after, String absence) {
        this.after = after;
        this.absence = absence;
    }

    /** Says that the situation never came about; empty if some protocols never have it. */
    public String absence() {
        return absence;
    }

    static List<Situation> missing(Set<Situation> reached) {
        return Stream.of(values())
                .filter(situation -> !reached.contains(situation) && !situation.absence.isEmpty())
                .filter(situation -> situation.after == null || reached.contains(situation.after))
                .toList();
    }
}
