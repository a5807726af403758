package dev.anachron.report.election;

import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.report.Judged;
import dev.anachron.report.election.ElectionAttempt.Result;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says in words who won each term, for a variant with forced elections. It looks at all attempts,
 * since the last one usually loses a race.
 */
public final class ElectionWinners {
    private static final int CLAUSES_AT_MOST = 6;

    private final Judged judged;
    private final List<ElectionAttempt> attempts;
    private final SortedMap<Long, List<ElectionAttempt>> byTerm = new TreeMap<>();

    public ElectionWinners(Judged judged) {
        this.judged = judged;
        this.attempts = new VoteCounter(judged.dossier()).attempts();
        attempts.forEach(
                attempt -> byTerm.computeIfAbsent(attempt.term(), term -> new ArrayList<>())
                        .add(attempt));
    }

    /** {@code nobody won terms 2 to 3, and P3 won term 4}. */
    public String text() {
        if (attempts.isEmpty()) {
            return "no server stood for election"
                    + (StagedElections.hasGivenLogs(judged)
                            ? ", and whether the given logs can arise is not checked"
                            : "");
        }
        List<String> clauses = new ArrayList<>();
        List<Long> terms = List.copyOf(byTerm.keySet());
        int first = 0;
        for (int i = 0; i < terms.size(); i++) {
            long term = terms.get(i);
            if (!isLostElection(term)
                    || i + 1 == terms.size()
                    || !isLostElection(terms.get(i + 1))) {
                clauses.add(
                        isLostElection(term)
                                ? lostTermsClause(terms.get(first), term)
                                : termClause(term));
                first = i + 1;
            }
        }
        return clauses.size() > CLAUSES_AT_MOST
                ? String.join(", ", clauses.subList(0, CLAUSES_AT_MOST))
                        + ", and more terms followed"
                : joined(clauses);
    }

    /** The winners in words, with the votes if a single attempt says it all. */
    public String withVotes() {
        List<ElectionAttempt> won =
                attempts.stream().filter(ElectionAttempt::won).toList();
        if (byTerm.size() == 1 && won.size() == 1) {
            return won.getFirst().outcome();
        }
        return attempts.size() == 1
                ? (isLost(byTerm.firstKey()) ? "nobody won: " : "")
                        + attempts.getFirst().outcome()
                : text();
    }

    /**
     * A clause for each of the last attempts, preceded by the overall result unless the attempts
     * make it evident.
     */
    public List<String> withAttempts(int most) {
        boolean evident = attempts.size() == 1
                || (attempts.size() <= most && attempts.stream().anyMatch(ElectionAttempt::won));
        return Stream.concat(
                        evident ? Stream.<String>empty() : Stream.of(text()),
                        attempts.stream()
                                .skip(Math.max(0, attempts.size() - most))
                                .map(ElectionAttempt::outcome))
                .toList();
    }

    /**
     * {@code c and P3 (in ‘early’) won, and nobody won in ‘f’}; empty if none of the variants
     * forces an election.
     */
    public static String ofEach(List<Judged> variants) {
        List<String> winners = new ArrayList<>();
        List<String> withoutWinner = new ArrayList<>();
        List<String> longerClauses = new ArrayList<>();
        for (Judged forced :
                variants.stream().filter(StagedElections::areForced).toList()) {
            String variant = forced.name();
            String quoted = "‘" + variant + "’";
            ElectionWinners ofVariant = new ElectionWinners(forced);
            List<NodeId> won = winners(ofVariant.attempts);
            if (ofVariant.byTerm.size() == 1 && won.size() == 1) {
                String name = won.getFirst().name();
                winners.add(name.equals(variant) ? name : name + " (in " + quoted + ")");
            } else if (ofVariant.byTerm.keySet().stream().allMatch(ofVariant::isLost)) {
                withoutWinner.add(quoted);
            } else {
                longerClauses.add(ofVariant.text() + " (in " + quoted + ")");
            }
        }
        List<String> clauses = new ArrayList<>();
        if (!winners.isEmpty()) {
            clauses.add(Enumerations.all(winners) + " won");
        }
        if (!withoutWinner.isEmpty()) {
            clauses.add("nobody won in " + Enumerations.all(withoutWinner));
        }
        clauses.addAll(longerClauses);
        return String.join(longerClauses.isEmpty() ? ", and " : "; ", clauses);
    }

    private String termClause(long term) {
        List<NodeId> won = winners(attemptsIn(term));
        if (!hasBegun(term)) {
            return isLost(term)
                    ? NodeId.list(candidates(attemptsIn(term).stream()))
                            + " lost the pre-vote for term " + term
                    : "the pre-vote for term " + term + " was still open when the run ended";
        }
        return won.isEmpty()
                ? "nobody had won term " + term + " yet when the run ended"
                : NodeId.list(won) + " won term " + term;
    }

    /** A clause on terms that nobody won. It names the candidate if there was only one. */
    private String lostTermsClause(long first, long last) {
        List<NodeId> candidates = candidates(attempts.stream()
                .filter(attempt ->
                        !attempt.preVote() && attempt.term() >= first && attempt.term() <= last));
        String terms = first == last ? "term " + last : "terms " + first + " to " + last;
        return candidates.size() == 1
                ? candidates.getFirst() + " lost the election" + (first == last ? "" : "s") + " of "
                        + terms
                : "nobody won " + terms;
    }

    /** A pre-vote asks about a term without beginning it. */
    private boolean hasBegun(long term) {
        return attemptsIn(term).stream().anyMatch(attempt -> !attempt.preVote());
    }

    private boolean isLostElection(long term) {
        return hasBegun(term) && isLost(term);
    }

    private boolean isLost(long term) {
        return attemptsIn(term).stream().allMatch(attempt -> attempt.result() == Result.LOST);
    }

    private List<ElectionAttempt> attemptsIn(long term) {
        return byTerm.getOrDefault(term, List.of());
    }

    private static List<NodeId> winners(List<ElectionAttempt> attempts) {
        return attempts.stream()
                .filter(ElectionAttempt::won)
                .map(ElectionAttempt::candidate)
                .toList();
    }

    private static List<NodeId> candidates(Stream<ElectionAttempt> attempts) {
        return attempts.map(ElectionAttempt::candidate).distinct().toList();
    }

    private static String joined(List<String> clauses) {
        int last = clauses.size() - 1;
        return last == 0
                ? clauses.getFirst()
                : String.join(", ", clauses.subList(0, last)) + ", and " + clauses.get(last);
    }
}
