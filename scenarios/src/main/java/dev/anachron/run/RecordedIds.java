package dev.anachron.run;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.ids.UniqueIds;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged.Finding;
import dev.anachron.subject.Subject;

import java.util.List;

/**
 * Checks that a recorded history gives no id twice. The file's reader has turned each id into an
 * object that only one client may create.
 */
final class RecordedIds {
    private static final UniqueIds CHECKER = new UniqueIds();

    private RecordedIds() {}

    static Finding unique(ReadHistory read) {
        History history = read.history();
        Verdict verdict = read.type() == ObjectType.UNIQUE_IDS
                ? CHECKER.check(Dossier.of(new History(history.operations().stream()
                        .map(RecordedIds::generated)
                        .toList())))
                : Verdict.unknown("This is a promise about generated ids; here is none.");
        return new Finding(CHECKER.promise(), CHECKER.definition(), verdict);
    }

    private static Operation generated(Operation creation) {
        String id = creation.command().key();
        return creation.part(
                new Command.Generate("id"),
                creation.outcome(),
                id.matches("0|-?[1-9]\\d{0,17}")
                        ? Value.of(Long.parseLong(id))
                        : new Value.Text(id));
    }

    /**
     * Marks as tested each kept model that a repeated id would have broken. The model's own checker
     * only tries other answers to reads.
     */
    static List<Finding> withTests(List<Finding> findings, History history) {
        List<Operation> two = twoIds(history);
        if (two.size() < 2) {
            return findings;
        }
        Operation second = two.get(1);
        Command repeated = new Command.PutIfAbsent(two.get(0).command().key(), second.process());
        History duplicate = history.with(List.of(
                two.get(0).numbered(0),
                second.part(repeated, second.outcome(), second.value()).numbered(1)));
        List<Subject> broken = Findings.subjects(
                new ModelJudgement(duplicate, null).findings(AskedPromises.all()),
                Verdict.Status.INVALID);
        return findings.stream()
                .map(finding -> finding.status() == Verdict.Status.VALID
                                && broken.contains(finding.subject())
                        ? Judgement.revised(finding, Verdict.valid("No id was given twice."))
                        : finding)
                .toList();
    }

    /** Two ids of one client if there are such, since their repetition breaks the most. */
    private static List<Operation> twoIds(History history) {
        List<Operation> given =
                history.operations().stream().filter(Operation::ok).toList();
        return history.with(given).byClient().values().stream()
                .filter(own -> own.size() > 1)
                .findFirst()
                .orElse(given)
                .stream()
                .limit(2)
                .toList();
    }
}
