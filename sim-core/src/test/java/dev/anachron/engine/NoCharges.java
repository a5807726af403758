package dev.anachron.engine;

/** For parts that no fault touches: there is no fault to charge. */
final class NoCharges implements FaultCounters {
    @Override
    public void count(int fault, String effect) {
        throw new AssertionError(effect + " of fault " + fault);
    }

    @Override
    public void atLeast(int fault, String effect, long value) {
        throw new AssertionError(effect + " of fault " + fault);
    }
}
