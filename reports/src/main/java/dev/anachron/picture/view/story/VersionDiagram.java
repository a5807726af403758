package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Optional;

/** The versions of the replicas, and the sets of them that were asked. */
final class VersionDiagram {
    private VersionDiagram() {}

    /** Empty for a story about something else. */
    static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return Optional.empty();
    }
}
