package dev.anachron.page;

import dev.anachron.check.Verdict.Status;

/** Whether a promise held, as a clause for readers who may not know its name. */
final class PromiseSentences {

    private PromiseSentences() {}

    static String clause(String promise, Status status) {
        return switch (status) {
            case VALID -> kept(promise);
            case INVALID -> broken(promise);
            case UNKNOWN -> named(promise) + " could not be decided";
        };
    }

    private static String kept(String promise) {
        return switch (promise) {
            case "linearizable" -> "the store answered like a single copy";
            case "serializable" -> "the transactions acted as if they had run one after the other";
            case "durability", "nothing-lost" -> "no acknowledged write was lost";
            case "read-your-writes" -> "all clients saw their own writes";
            case "monotonic-reads" -> "no client's reads went back in time";
            case "causal" -> "no client saw an effect without its cause";
            case "convergence" -> "the copies agreed in the end";
            case "mutual-exclusion" -> "only one holder of the lock acted at a time";
            case "agreement" -> "no two nodes decided differently";
            case "election-safety" -> "no term had two leaders";
            case "leader-completeness" -> "every leader had all committed entries";
            case "state-machine-safety" -> "no two nodes executed different entries";
            case "cursor-stability" -> "no update was lost";
            case "constant-total" -> "the total of all accounts stayed the same";
            case "no-overdraft" -> "no account was overdrawn";
            default -> named(promise) + " held";
        };
    }

    private static String broken(String promise) {
        return switch (promise) {
            case "linearizable" -> "the store did not answer like a single copy";
            case "serializable" -> "no serial order of the transactions gives their results";
            case "durability", "nothing-lost" -> "an acknowledged write was lost";
            case "read-your-writes" -> "a client did not see its own write";
            case "monotonic-reads" -> "a client's reads went back in time";
            case "convergence" -> "the copies still differed when they should have agreed";
            case "mutual-exclusion" -> "two holders of the lock overlapped";
            case "agreement" -> "two different values were decided";
            case "election-safety" -> "one term had two leaders";
            case "leader-completeness" -> "a leader lacked a committed entry";
            case "constant-total" -> "the accounts did not add up to their total";
            case "no-overdraft" -> "an account was overdrawn";
            case "cursor-stability" -> "an update was lost";
            case "no-exceptions" -> "a node threw an exception";
            default -> named(promise) + " was broken";
        };
    }

    private static String named(String promise) {
        return "the promise ‘" + promise.replace('-', ' ') + "’";
    }
}
