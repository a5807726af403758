package dev.anachron.check.measure;

import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;

/** The acknowledged items that are missing in carts at the end. */
public final class LostItems implements Measure {
    @Override
    public String name() {
        return "lost-items";
    }

    @Override
    public String summary() {
        return "How many items are missing from the last read of their set, list or text although their addition had been"
                + " acknowledged before, and no client asked to remove them.";
    }

    @Override
    public double measure(Dossier run) {
        return LastReads.count(run, LastReads.Seen::lacksItem);
    }
}
