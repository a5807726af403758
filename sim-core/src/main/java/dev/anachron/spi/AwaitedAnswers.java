package dev.anachron.spi;

import dev.anachron.base.Described;
import dev.anachron.base.Description;

import java.util.function.IntSupplier;

/**
 * A reason for {@link Outbox#waits} with the number of answers that are needed, so that a run's
 * explanation can say whether too few nodes answered.
 *
 * @param needed how many other nodes must answer at least; evaluated when the node begins to wait
 */
public record AwaitedAnswers(IntSupplier needed, Described what) implements Described {
    @Override
    public void describe(Description to) {
        what.describe(to);
    }
}
