package dev.anachron.generated;

import dev.anachron.check.SubjectNames;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.ModelJudgement;
import dev.anachron.run.TransactionJudgement;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The verdicts of a run agree with those on its clients' view alone. */
final class ClientsViewJudge implements Judge {
    /**
     * These concern the order in which the store put the writes, so versions can show a violation
     * that values do not.
     */
    private static final List<String> BY_VERSIONS = List.of(
            "monotonic-reads",
            "monotonic-writes",
            "read-your-writes",
            "writes-follow-reads",
            "consistent-prefix");

    @Override
    public void judge(Result result, Findings findings) {
        for (Finding alone : alone(result, findings)) {
            String model = alone.subject().key();
            Status status = alone.verdict().status();
            if (status == Status.INVALID && result.is(model, Status.VALID)) {
                findings.defect(
                        model + " holds against the clients' view",
                        alone.verdict().reason());
            } else if (status == Status.VALID
                    && result.is(model, Status.INVALID)
                    && !isShownByVersions(model, result)) {
                findings.defect(
                        model + " is violated against the clients' view", result.reason(model));
            }
        }
    }

    /** Whether the model is one of those, or implies one that the store broke. */
    static boolean isShownByVersions(String model, Result result) {
        Subject promise = SubjectNames.parse(model);
        return promise != Promise.LINEARIZABLE
                && Lattice.has(promise)
                && BY_VERSIONS.stream()
                        .anyMatch(weaker -> result.is(weaker, Status.INVALID)
                                && (weaker.equals(model)
                                        || Subject.keys(Lattice.implied(promise))
                                                .contains(weaker)));
    }

    private static List<Finding> alone(Result result, Findings findings) {
        if (!result.transactions()) {
            return new ModelJudgement(
                            ClientsView.withoutVersions(result.run().history()), Judges.BUDGET)
                    .findings(AskedPromises.all());
        }
        if (!ValuesJudge.startsAlike(result)
                || !ClientsView.tellsAll(result)
                || !ClientsView.fitsElle(result)) {
            return List.of();
        }
        try {
            Path file = Files.createTempFile("view", ".edn");
            try {
                Files.writeString(file, ClientsView.forElle(result));
                ReadTransactions read = TransactionFile.read(
                        new Rereadable(file),
                        HistoryFile.As.IT_SAYS,
                        null,
                        TransactionFile.Single.ALL);
                return read == null
                        ? List.of()
                        : TransactionJudgement.of(read.transactions(), List.of(), Judges.BUDGET);
            } catch (IllFormedHistoryException refused) {
                findings.defect(
                        "the clients' view is refused", String.valueOf(refused.getMessage()));
                return List.of();
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
