package dev.anachron.check.order.ambiguous.search;

/**
 * A budget for what the steps of a search cost, since one step may copy a large value. A unit is
 * about one item that is copied or compared. It is counted, not timed, so verdicts are repeatable.
 */
public final class WorkBudget {
    private final long limit;
    private long spent;

    public WorkBudget(long limit) {
        this.limit = limit;
    }

    public void spend(long units) {
        spent += units;
    }

    public long spent() {
        return spent;
    }

    public boolean exhausted() {
        return spent > limit;
    }
}
