package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Optional;

/** The logs of the nodes at the deciding moments, as in figure 8 of the Raft paper. */
final class LogDiagram {
    private LogDiagram() {}

    /** Empty for a story about something else. */
    static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return Optional.empty();
    }
}
