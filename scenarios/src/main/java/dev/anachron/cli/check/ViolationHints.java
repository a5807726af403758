package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.run.Judgement;
import dev.anachron.run.Shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds a hint to a violation if the history was probably interpreted in a wrong way, or if its evidence is an excerpt and no weaker model has a whole proof. */
final class ViolationHints {
    private static final int FAILED_AT_MOST = 5;

    /** The steps of the search in the listed operations. */
    private static final long EXCERPT_BUDGET = 100_000;

    private final ReadHistory read;
    private final Function<String, List<Finding>> judgeWithInitial;
    private final Supplier<List<Finding>> allModels;
    private final Map<String, List<Finding>> byInitial = new HashMap<>();

    /**
     * @param judgeWithInitial judges the file again with an initial value
     * @param allModels the findings in which to look for a weaker model's proof
     */
    ViolationHints(
            ReadHistory read,
            Function<String, List<Finding>> judgeWithInitial,
            Supplier<List<Finding>> allModels) {
        this.allModels = allModels;
        this.read = read;
        this.judgeWithInitial = judgeWithInitial;
    }

    Finding addedTo(Finding finding) {
        Verdict verdict = finding.verdict();
        if (verdict.status() != Status.INVALID) {
            return finding;
        }
        List<Operation> shown = citedOperations(verdict);
        String option = optionHint(finding.checker(), shown);
        List<Operation> failed = shown.stream()
                .map(answer -> FailedChanges.shownBy(answer, read.history()))
                .filter(some -> !some.isEmpty())
                // A compare-and-set fails every day, so an initial value that explains all is
                // likelier.
                .filter(some -> option.isEmpty()
                        || !(some.getFirst().command() instanceof Command.CompareAndSet))
                .findFirst()
                .orElse(List.of());
        String advice = failed.isEmpty() ? option : failureHint(failed);
        boolean proves = isProof(finding.checker(), shown);
        Optional<Verdict> weaker =
                proves || !advice.isEmpty() ? Optional.empty() : weakerProof(finding.checker());
        if (weaker.isPresent()) {
            return Judgement.revised(finding, weaker.get());
        }
        String hint = advice
                + (proves
                        ? ""
                        : " The listed operations are an excerpt: the proof needs others, too.");
        Stream<Evidence> cited = failed.stream()
                .filter(operation -> !shown.contains(operation))
                .limit(FAILED_AT_MOST)
                .map(operation -> TimedEvidence.of(operation, read.history().words()));
        return hint.isEmpty()
                ? finding
                : Judgement.revised(
                        finding,
                        Verdict.invalid(
                                verdict.reason() + hint,
                                Stream.concat(cited, verdict.evidence().stream())
                                        .toList()));
    }

    /** The violation of a weaker model whose listed operations prove it, as a verdict on this model. */
    private Optional<Verdict> weakerProof(String model) {
        if (!Lattice.has(model)) {
            return Optional.empty();
        }
        Map<String, Finding> findings = new HashMap<>();
        Map<String, Verdict> verdicts = new HashMap<>();
        for (Finding ofModel : allModels.get()) {
            findings.put(ofModel.checker(), ofModel);
            verdicts.put(ofModel.checker(), ofModel.verdict());
        }
        return Lattice.MAP
                .allBrokenBelow(verdicts, model)
                .map(name -> Objects.requireNonNull(findings.get(name)))
                .filter(finding -> isProof(finding.checker(), citedOperations(finding.verdict())))
                .findFirst()
                .map(finding -> LevelMap.includesBroken(
                        finding.checker(), addedTo(finding).verdict()));
    }

    /** Whether these operations alone violate the model. */
    private boolean isProof(String model, List<Operation> shown) {
        List<Operation> alone = new ArrayList<>();
        shown.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Operation::id))
                .forEachOrdered(original -> alone.add(original.numbered(alone.size())));
        if (alone.isEmpty() || alone.size() == read.history().operations().size()) {
            return true;
        }
        History excerpt = read.history().with(alone);
        Finding finding = model.equals(NothingLost.NAME)
                ? HistoryJudgement.kept(excerpt, read.kept())
                : HistoryJudgement.of(excerpt, List.of(model), EXCERPT_BUDGET).getFirst();
        return finding.status() == Status.INVALID;
    }

    private String failureHint(List<Operation> failed) {
        Operation first = failed.getFirst();
        return " (The answer fits "
                + (failed.size() == 1
                        ? first.client().owner() + "'s "
                                + read.history().words().command(first)
                        : failed.size() + " additions")
                + ", which failed. If an operation may have taken effect, as after a timeout, record it as :info, not :fail.)";
    }

    private String optionHint(String checker, List<Operation> shown) {
        if (read.type() == ObjectType.QUEUE) {
            // In class, a queue keeps its order.
            return read.format().fromClass()
                    ? ""
                    : " (That is for a queue that keeps its order; --model unordered-queue is for one that does"
                            + " not.)";
        }
        return shown.stream()
                .filter(seen -> mayBeInitial(seen, checker))
                .findFirst()
                .filter(seen -> initialValueHelps(edn(valueFound(seen)), checker))
                .map(seen -> " (If " + seen.command().key() + " held " + edn(valueFound(seen))
                        + " before this history began, say --initial "
                        + Shell.quoted(edn(valueFound(seen))) + "." + orFailure(seen) + ")")
                .orElse("");
    }

    /** The other explanation, if a failed change would have written that value. */
    private String orFailure(Operation seen) {
        return FailedChanges.shownBy(seen, read.history()).isEmpty()
                ? ""
                : " If not, a change that may have taken effect was recorded as :fail, not :info.";
    }

    /** The value that an operation read, or that a successful compare-and-set compared. */
    private static Value valueFound(Operation seen) {
        if (seen.command() instanceof Command.CompareAndSet swap) {
            return seen.mayChange() ? swap.expected() : Value.NIL;
        }
        return seen.isRead() ? seen.value() : Value.NIL;
    }

    private boolean initialValueHelps(String initial, String checker) {
        return byInitial.computeIfAbsent(initial, judgeWithInitial).stream()
                .anyMatch(finding ->
                        finding.checker().equals(checker) && finding.status() != Status.INVALID);
    }

    private List<Operation> citedOperations(Verdict verdict) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .map(piece -> read.history().operation(piece.operation()))
                .toList();
    }

    private Stream<Operation> changes(Operation seen) {
        return read.history().operations().stream()
                .filter(other -> other.command().key().equals(seen.command().key()))
                .filter(other ->
                        !other.isRead() && !other.equals(seen) && other.outcome() != Outcome.FAIL);
    }

    /**
     * Whether an operation found a value that no operation can have written before, and that none
     * had replaced. Only a model of real time takes a finished write for a replacement.
     */
    private boolean mayBeInitial(Operation seen, String checker) {
        if (!seen.ok() || Value.isEmpty(valueFound(seen))) {
            return false;
        }
        Set<Value> values = new HashSet<>(Value.items(valueFound(seen)));
        values.add(valueFound(seen));
        return changes(seen)
                .noneMatch(other -> (!HistoryJudgement.ofProcesses(checker)
                                && other.ok()
                                && other.precedes(seen))
                        || (values.contains(FailedChanges.writtenValue(other.command()))
                                && !seen.precedes(other)));
    }

    private static String edn(Value value) {
        return value instanceof Value.Items ? "#" + value.text() : value.text();
    }
}
