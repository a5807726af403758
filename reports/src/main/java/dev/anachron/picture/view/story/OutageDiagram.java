package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.Optional;

/** An outage, divided into what the request was waiting for. */
final class OutageDiagram {
    private OutageDiagram() {}

    /** Empty for a story about something else. */
    static Optional<StoryDiagram> of(Judged judged, List<Claim> story) {
        return Optional.empty();
    }
}
