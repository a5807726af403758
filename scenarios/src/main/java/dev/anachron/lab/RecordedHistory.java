package dev.anachron.lab;

import dev.anachron.check.Verdict.Status;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.HistoryJudgement;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.text.Nearest;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The history of another system, read from a file. */
public final class RecordedHistory {
    private final Path file;

    RecordedHistory(Path file) {
        this.file = file;
    }

    /**
     * Fails if the history breaks one of these consistency models, for example
     * {@code linearizable}.
     */
    public void assertHolds(String... models) {
        TrialRunner.needOne(models);
        List<String> known = Subject.keys(HistoryJudgement.PROMISES);
        for (String model : models) {
            if (!known.contains(model)) {
                throw new IllegalArgumentException("no history can be judged by '" + model + "'"
                        + Nearest.expectation(model, known));
            }
        }
        AskedPromises asked = new AskedPromises.Only(Stream.of(models)
                .flatMap(model -> Promise.named(model).stream())
                .toList());
        for (Finding finding : HistoryJudgement.of(read(), asked, null)) {
            if (finding.verdict().status() != Status.VALID) {
                throw new AssertionError(finding.subject().key() + " "
                        + Findings.word(finding.verdict().status()) + ": "
                        + finding.verdict().reason());
            }
        }
    }

    private ReadHistory read() {
        try {
            return HistoryFile.read(file, HistoryFile.As.IT_SAYS);
        } catch (IllFormedHistoryException e) {
            throw new IllegalArgumentException(
                    e.problems().stream().map(Object::toString).collect(Collectors.joining("\n")),
                    e);
        }
    }
}
