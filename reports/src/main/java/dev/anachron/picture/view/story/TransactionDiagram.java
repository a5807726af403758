package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Optional;

/** A column for each transaction, statement by statement. */
final class TransactionDiagram {
    private TransactionDiagram() {}

    /** Empty for a story about something else. */
    static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return Optional.empty();
    }
}
