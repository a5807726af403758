package dev.anachron.protocol.transactions;

import dev.anachron.base.Value;
import dev.anachron.protocol.transactions.Register.Vote;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.FinalState.Content;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes a database's final state for the checkers: its objects as they will be when every
 * participant that has voted knows the decision.
 */
final class DecidedState {
    private DecidedState() {}

    static FinalState finalState(List<TransactionsNode> nodes) {
        SortedMap<String, Content> objects = new TreeMap<>();
        for (TransactionsNode node : nodes) {
            Table table = node.participant.table;
            for (String key : table.beginning("")) {
                objects.put(key, content(table, key, table.newest(key).value()));
            }
            for (Branch branch : node.participant.branches.values()) {
                if (branch.prepared && commits(branch.ticket, nodes)) {
                    branch.values.forEach((key, value) -> {
                        Content content = content(table, key, value);
                        content.writers().add(branch.ticket.text());
                        objects.put(key, content);
                    });
                }
            }
        }
        return new FinalState(objects);
    }

    private static Content content(Table table, String key, Value value) {
        SortedSet<String> writers = new TreeSet<>();
        table.versions(key).forEach(version -> writers.add(version.writer()));
        return new Content(table.initially(), List.of(value), writers);
    }

    /**
     * Whether a transaction's coordinator has decided to commit, or the outcome with the highest
     * ballot says so.
     */
    private static boolean commits(TransactionKey ticket, List<TransactionsNode> nodes) {
        return nodes.stream().anyMatch(node -> node.coordinator.decided.containsKey(ticket))
                || nodes.stream()
                        .map(node -> node.register.vote(ticket))
                        .max(Comparator.comparingLong(Vote::ballot))
                        .map(Vote::outcome)
                        .filter(Register.Outcome::commits)
                        .isPresent();
    }
}
