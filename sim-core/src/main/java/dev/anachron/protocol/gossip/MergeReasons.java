package dev.anachron.protocol.gossip;

import dev.anachron.base.NodeId;
import dev.anachron.base.crdt.ReplicatedObjects;
import dev.anachron.spi.Outbox;

/**
 * Records for stories what a buggy merge dropped: it compares the merged state {@code both} with a
 * correct merge of {@code mine} and {@code theirs}.
 */
record MergeReasons(Rules rules, SavedState mine, SavedState theirs, SavedState both) {

    void tell(NodeId from, Outbox out) {
        ReplicatedObjects correct = mine.objects().merge(theirs.objects());
        for (String key : both.newest().keySet()) {
            if (sharesCount(key) || !correct.value(key).equals(both.objects().value(key))) {
                out.refuses(from, to -> to.value(rule(key) + values(key)));
                return;
            }
        }
    }

    private boolean sharesCount(String key) {
        return rules.bugs().contains(Bug.SHARED_COUNT)
                && mine.objects().counters().containsKey(key)
                && theirs.objects().counters().containsKey(key)
                && !mine.newest(key).equals(theirs.newest(key));
    }

    private String rule(String key) {
        ReplicatedObjects objects = both.objects();
        if (sharesCount(key)) {
            return "it kept only the greater of two counts, since all replicas count under one name";
        } else if (objects.counters().containsKey(key)) {
            return "it merged two counters by keeping only the greater sum";
        } else if (objects.sets().containsKey(key)) {
            return "it merged two sets by their union, which forgets removals";
        }
        return objects.sequences().containsKey(key)
                ? "it put the other's text behind its own, in the order of arrival"
                : "it kept the value that it had first, although the other one was newer";
    }

    /**
     * The two counts and their merged value, in words; empty if there are several objects, since a
     * story may be about another one.
     */
    private String values(String key) {
        return both.objects().count() == 1 && both.objects().counters().containsKey(key)
                ? " (" + mine.objects().value(key).text() + " and "
                        + theirs.objects().value(key).text() + " gave "
                        + both.objects().value(key).text() + ")"
                : "";
    }
}
