package dev.anachron.search.shrink;

import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.scenario.Setup.ScriptStep;

import java.util.ArrayList;
import java.util.List;

/** Leaves out those statements of a script's transactions that the violation does not need. */
record Statements(Trying trying) {

    /** A statement with its place: the number of its step, and its own number there. */
    private record Line(int step, int number) {}

    void leaveOut() {
        Candidate whole = trying.smallest();
        List<Line> all = new ArrayList<>();
        for (int step = 0; step < whole.steps().size(); step++) {
            for (int i = 0; i < statementsOf(whole.steps().get(step)).size(); i++) {
                all.add(new Line(step, i));
            }
        }
        if (!all.isEmpty()) {
            trying.removeUnneeded(all, kept -> whole.with(only(whole.steps(), kept)));
        }
    }

    private static List<Statement> statementsOf(ScriptStep step) {
        return step.command() instanceof Command.Transaction transaction
                ? transaction.statements()
                : List.of();
    }

    private static List<ScriptStep> only(List<ScriptStep> steps, List<Line> kept) {
        List<ScriptStep> fewer = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            ScriptStep step = steps.get(i);
            List<Statement> needed = only(i, statementsOf(step), kept);
            if (!(step.command() instanceof Command.Transaction)) {
                fewer.add(step);
            } else if (!needed.isEmpty()) {
                fewer.add(Candidate.withCommand(step, new Command.Transaction(needed)));
            }
        }
        return fewer;
    }

    /** {@code write a=a-5} needs an earlier statement about a, so its first one stays, too. */
    private static List<Statement> only(int step, List<Statement> all, List<Line> kept) {
        List<Statement> needed = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Statement statement = all.get(i);
            if (!kept.contains(new Line(step, i))) {
                continue;
            }
            if (statement instanceof Statement.Change
                    && needed.stream()
                            .noneMatch(other -> other.about().equals(statement.about()))) {
                all.stream()
                        .filter(other -> other.about().equals(statement.about()))
                        .findFirst()
                        .ifPresent(needed::add);
            }
            needed.add(statement);
        }
        return needed;
    }
}
