package dev.anachron.check.observed;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Since when every replica has held a write, by the facts of the nodes. */
public final class FullReplication {
    private static final Dossier.Question<FullReplication> QUESTION = FullReplication::new;

    private final Dossier run;
    /** By version and node, when the node last got it. */
    private final Map<Version, Map<NodeId, Long>> gains = new LinkedHashMap<>();

    public static FullReplication of(Dossier run) {
        return run.answer(QUESTION);
    }

    private FullReplication(Dossier run) {
        this.run = run;
        OmittedFacts omitted = new OmittedFacts();
        for (Noted noted : run.trace().events().noted(Fact.Apply.class)) {
            omitted.before(noted).forEach(again -> gain(((Fact.Apply) again).entry(), noted));
            gain(((Fact.Apply) noted.fact()).entry(), noted);
        }
        for (Noted noted : run.trace().events().noted(Fact.Stored.class)) {
            Fact.Stored stored = (Fact.Stored) noted.fact();
            if (stored.holding() == Fact.Stored.Holding.TAKEN
                    || stored.holding() == Fact.Stored.Holding.BESIDE) {
                gain(stored.version(), noted);
            }
        }
    }

    private void gain(Version version, Noted noted) {
        gains.computeIfAbsent(version, _ -> new LinkedHashMap<>())
                .put(noted.node(), noted.atNanos());
    }

    /**
     * When the last replica got a write; {@link SimTime#NEVER} if some replica never got it, or may
     * have lost it in a crash.
     */
    public long sinceNanos(Operation write) {
        Map<NodeId, Long> got = gains.getOrDefault(write.version(), Collections.emptyMap());
        long latestNanos = 0;
        for (NodeId node : run.trace().shards().of(write.command().key()).nodes()) {
            Long atNanos = got.get(node);
            if (atNanos == null
                    || run.timeline().crashes(node, atNanos).findAny().isPresent()) {
                return SimTime.NEVER;
            }
            latestNanos = Math.max(latestNanos, atNanos);
        }
        return latestNanos;
    }
}
