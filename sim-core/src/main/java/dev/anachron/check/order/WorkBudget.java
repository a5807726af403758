package dev.anachron.check.order;

/**
 * A budget for what the steps of a search cost, since one step may copy a large value. A unit is
 * about one item that is copied or compared. It is counted, not timed, so verdicts are repeatable.
 */
final class WorkBudget {
    private final long limit;
    private long spent;

    WorkBudget(long limit) {
        this.limit = limit;
    }

    void spend(long units) {
        spent += units;
    }

    long spent() {
        return spent;
    }

    boolean exhausted() {
        return spent > limit;
    }
}
