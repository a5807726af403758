package dev.anachron.protocol.cache;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.SimTime;

/**
 * Describes, for the trace and for stories, that a cache answered a read from its copy.
 *
 * @param ageNanos the age of its copy by its own count, which includes the time in caches before it
 *     and is wrong if the cache forgets or renews ages
 */
record FromCopy(long ageNanos) implements Described {
    @Override
    public void describe(Description to) {
        to.word("its cache, where it has been for").span(ageNanos);
    }

    @Override
    public String prose() {
        return "its cache, which took this copy to be " + SimTime.length(ageNanos) + " old";
    }
}
