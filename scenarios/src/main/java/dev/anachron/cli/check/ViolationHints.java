package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.TimedEvidence;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.run.Judgement;
import dev.anachron.run.ModelJudgement;
import dev.anachron.run.Shell;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Trait;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Improves the text of a violation for {@code anachron check}. It adds a hint if the history was
 * probably misread, for example without its initial value. If the cited operations alone do not
 * prove the violation, it cites the proof of a weaker model, or says that they are an excerpt.
 */
final class ViolationHints {
    private static final int FAILED_AT_MOST = 5;

    /** The limit of search steps when the cited operations are checked alone. */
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
        if (verdict.status() != Status.INVALID || !(finding.subject() instanceof Promise model)) {
            return finding;
        }
        List<Operation> shown = citedOperations(verdict);
        String option = optionHint(model, shown);
        List<Operation> failed = shown.stream()
                .map(answer -> FailedChanges.shownBy(answer, read.history()))
                .filter(some -> !some.isEmpty())
                // A failed compare-and-set is common, so a missing initial value is the likelier
                // cause.
                .filter(some -> option.isEmpty()
                        || !(some.getFirst().command() instanceof Command.CompareAndSet))
                .findFirst()
                .orElse(List.of());
        String advice = failed.isEmpty() ? option : failureHint(failed);
        boolean proves = isProof(model, shown);
        Optional<Verdict> weaker =
                proves || !advice.isEmpty() ? Optional.empty() : weakerProof(model);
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

    /**
     * The violation of a weaker model whose listed operations prove it, as a verdict on this model.
     */
    private Optional<Verdict> weakerProof(Promise model) {
        if (!Lattice.has(model)) {
            return Optional.empty();
        }
        List<Finding> findings = allModels.get();
        Map<Promise, Verdict> verdicts = Finding.byPromise(findings);
        for (Promise weaker : Lattice.MAP.allBrokenBelow(verdicts, model).toList()) {
            for (Finding finding : findings) {
                if (finding.subject() == weaker
                        && isProof(weaker, citedOperations(finding.verdict()))) {
                    return Optional.of(
                            LevelMap.includesBroken(weaker, addedTo(finding).verdict()));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether these operations alone violate the model. */
    private boolean isProof(Promise model, List<Operation> shown) {
        List<Operation> alone = new ArrayList<>();
        shown.stream()
                .distinct()
                .sorted(Comparator.comparingInt(Operation::id))
                .forEachOrdered(original -> alone.add(original.numbered(alone.size())));
        if (alone.isEmpty() || alone.size() == read.history().operations().size()) {
            return true;
        }
        History excerpt = read.history().with(alone);
        Finding finding = model.equals(Promise.NOTHING_LOST)
                ? HistoryJudgement.kept(excerpt, read.kept())
                : new ModelJudgement(excerpt, EXCERPT_BUDGET)
                        .findings(AskedPromises.only(model))
                        .getFirst();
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

    private String optionHint(Promise model, List<Operation> shown) {
        if (read.type() == ObjectType.QUEUE) {
            // In class, a queue keeps its order.
            return read.format().fromClass()
                    ? ""
                    : " (That is for a queue that keeps its order; --model unordered-queue is for one that does"
                            + " not.)";
        }
        return shown.stream()
                .filter(observer -> mayBeInitial(observer, model))
                .findFirst()
                .filter(observer -> initialValueHelps(edn(valueFound(observer)), model))
                .map(observer -> " (If " + observer.command().key() + " held "
                        + edn(valueFound(observer))
                        + " before this history began, say --initial "
                        + Shell.quoted(edn(valueFound(observer))) + "." + orFailure(observer) + ")")
                .orElse("");
    }

    /** The other explanation, if a failed change would have written that value. */
    private String orFailure(Operation observer) {
        return FailedChanges.shownBy(observer, read.history()).isEmpty()
                ? ""
                : " If not, a change that may have taken effect was recorded as :fail, not :info.";
    }

    /** The value that an operation read, or that a successful compare-and-set compared. */
    private static Value valueFound(Operation observer) {
        if (observer.command() instanceof Command.CompareAndSet swap) {
            return observer.mayChange() ? swap.expected() : Value.NIL;
        }
        return observer.isRead() ? observer.value() : Value.NIL;
    }

    private boolean initialValueHelps(String initial, Promise model) {
        return byInitial.computeIfAbsent(initial, judgeWithInitial).stream()
                .anyMatch(finding ->
                        finding.subject().equals(model) && finding.status() != Status.INVALID);
    }

    private List<Operation> citedOperations(Verdict verdict) {
        return verdict.evidence().stream()
                .filter(piece -> piece.operation() >= 0)
                .map(piece -> read.history().operation(piece.operation()))
                .toList();
    }

    private Stream<Operation> changes(Operation observer) {
        return read.history().operations().stream()
                .filter(other -> other.command().key().equals(observer.command().key()))
                .filter(other -> !other.isRead()
                        && !other.equals(observer)
                        && other.outcome() != Outcome.FAIL);
    }

    /**
     * Whether the value that an operation found may be the initial one: no change can have written
     * it before, and none had replaced it. A finished write counts as a replacement only in models
     * with real time.
     */
    private boolean mayBeInitial(Operation observer, Promise model) {
        if (!observer.ok() || Value.isEmpty(valueFound(observer))) {
            return false;
        }
        Set<Value> values = new HashSet<>(Value.items(valueFound(observer)));
        values.add(valueFound(observer));
        return changes(observer)
                .noneMatch(other ->
                        (!isOfProcessesAlone(model) && other.ok() && other.precedes(observer))
                                || (values.contains(FailedChanges.writtenValue(other.command()))
                                        && !observer.precedes(other)));
    }

    private static boolean isOfProcessesAlone(Promise model) {
        return model.has(Trait.NEEDS_PROCESSES) && !model.has(Trait.NEEDS_REAL_TIME);
    }

    private static String edn(Value value) {
        return value instanceof Value.Items ? "#" + value.text() : value.text();
    }
}
