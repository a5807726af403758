package dev.anachron.run.hunt;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;

/**
 * A run in which something went wrong.
 *
 * @param run its number in the hunt, from 1
 * @param yaml its scenario, which ends with the symptom
 * @param broken all promises that it breaks, also after its first violation; empty unless a hunt goes on after a finding
 */
public record Sighting(long run, Symptom symptom, String yaml, List<String> broken)
        implements Serializable {

    public Sighting {
        broken = List.copyOf(broken);
    }

    /**
     * Whether both may have one cause. Exceptions have if they have one line. A mistake that breaks one promise mostly goes
     * on to break others, so runs have if they share a violation.
     */
    public boolean sharesCauseWith(Sighting other) {
        boolean exceptions = symptom.kind() == Symptom.Kind.EXCEPTION
                && other.symptom.kind() == Symptom.Kind.EXCEPTION;
        return symptom.isLike(other.symptom)
                || (!exceptions && !Collections.disjoint(broken, other.broken));
    }
}
