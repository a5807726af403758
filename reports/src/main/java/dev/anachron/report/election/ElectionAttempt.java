package dev.anachron.report.election;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One attempt of a Raft server to be elected, with the other servers' answers and the sentences
 * that report it.
 *
 * @param preVote whether the candidate only asked who would vote for it, and got no majority
 * @param voters the others that gave the candidate their vote, or would have
 * @param unheard the voters whose answer had not reached the candidate when the attempt ended
 * @param refusals the servers that refused, by the reason that they gave
 * @param silent the others that the candidate's request never reached
 */
public record ElectionAttempt(
        long atNanos,
        NodeId candidate,
        long term,
        boolean preVote,
        Result result,
        List<NodeId> voters,
        List<NodeId> unheard,
        Map<String, List<NodeId>> refusals,
        List<NodeId> silent) {
    public static final String EMPTY_ENTRY = "A new leader appends an empty entry of its own term.";
    public static final String COUNTING =
            "An election counts only if it has a winner, and the first is no leader change.";

    public enum Result {
        WON,
        LOST,
        /** The run ended while requests or answers were under way. */
        UNDECIDED
    }

    public boolean won() {
        return result == Result.WON;
    }

    /** {@code a won the election of term 8 with its own vote and those of b, e and f}. */
    public String outcome() {
        String votes = preVote ? "pre-vote" : "vote";
        String contest = (preVote ? " the pre-vote for" : " the election of") + " term " + term;
        if (result == Result.UNDECIDED) {
            return candidate + " was still waiting for answers in" + contest
                    + " when the run ended";
        }
        String with = voters.isEmpty()
                ? (won() ? "" : " with no " + votes + " but its own")
                : " with its own " + votes + " and " + (voters.size() == 1 ? "that" : "those")
                        + " of " + NodeId.list(voters);
        return candidate + (won() ? " won" : " lost") + contest + with;
    }

    /** Sentences on each server whose vote did not count. */
    public List<String> dissent() {
        List<String> sentences = new ArrayList<>();
        refusals.forEach((why, nodes) -> sentences.add(
                NodeId.list(nodes) + (nodes.size() > 1 ? " each" : "") + " refused: " + why + "."));
        if (result == Result.LOST && !unheard.isEmpty()) {
            sentences.add("The answer of " + NodeId.list(unheard) + " did not reach " + candidate
                    + " in time.");
        }
        if (result != Result.UNDECIDED && !silent.isEmpty()) {
            sentences.add("The request did not reach " + NodeId.list(silent) + ".");
        }
        return sentences;
    }

    /** The outcome, and then the dissent. */
    public String text() {
        return outcome() + "."
                + dissent().stream().map(sentence -> " " + sentence).collect(Collectors.joining());
    }
}
