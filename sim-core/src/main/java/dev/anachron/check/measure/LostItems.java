package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;

/** The acknowledged items that are missing in carts at the end. */
public final class LostItems extends AbstractMeasure {
    public LostItems() {
        super(
                "lost-items",
                "How many items are missing from the last read of their set, list or text although their addition had been"
                        + " acknowledged before, and no client asked to remove them.");
    }

    @Override
    public double measure(Dossier run) {
        return LastReads.count(run, LastReads.Seen::lacksItem);
    }
}
