package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The times in which clients got no answer, or would have got none: those that {@linkplain ClientOutages their operations show},
 * and those in which no node was up. Every number, chart and story about availability comes from these.
 */
public final class Outages {
    private static final Question<Outages> QUESTION = Outages::new;

    static final Question<Map<NodeId, List<Operation>>> OPERATIONS =
            run -> byClient(run.history().operations());

    private final Map<NodeId, List<Interval>> byClient = new LinkedHashMap<>();

    private Outages(Dossier run) {
        if (run.parts().size() == 1) {
            byClient.putAll(among(run.answer(OPERATIONS), run));
        } else {
            run.parts()
                    .forEach(part -> of(part).byClient
                            .forEach((client, own) -> byClient.computeIfAbsent(
                                            client, unused -> new ArrayList<>())
                                    .addAll(own)));
        }
    }

    public static Outages of(Dossier run) {
        return run.answer(QUESTION);
    }

    /** The outages of each client that sent an operation. Those of different shards may overlap. */
    public Map<NodeId, List<Interval>> byClient() {
        return Collections.unmodifiableMap(byClient);
    }

    /** The outages of one shard, as far as some of its operations show them. */
    static Map<NodeId, List<Interval>> among(Map<NodeId, List<Operation>> asked, Dossier part) {
        List<Interval> down = part.timeline().timesWithout(part.shard().nodes(), Ends.ofRun(part));

        long lastAnsweredNanos = -1;
        for (List<Operation> own : asked.values()) {
            // A client with a single operation is idle, and must not shorten the outages of others.
            lastAnsweredNanos =
                    Math.max(lastAnsweredNanos, own.size() > 1 ? lastAnswerNanos(own) : -1);
        }
        Map<NodeId, List<Interval>> outages = new LinkedHashMap<>();
        for (Map.Entry<NodeId, List<Operation>> client : asked.entrySet()) {
            List<Interval> own = new ArrayList<>(down);
            if (!LateAnswers.areAllPrompt(client.getValue())) {
                own.addAll(new ClientOutages(
                                client.getValue(),
                                part,
                                Math.max(lastAnsweredNanos, lastAnswerNanos(client.getValue())))
                        .find());
            }
            outages.put(client.getKey(), Interval.union(own));
        }
        return outages;
    }

    private static long lastAnswerNanos(List<Operation> operations) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            if (operations.get(i).ok()) {
                return operations.get(i).returnedNanos();
            }
        }
        return -1;
    }

    static Map<NodeId, List<Operation>> byClient(List<Operation> operations) {
        Map<NodeId, List<Operation>> asked = new LinkedHashMap<>();
        for (Operation operation : operations) {
            asked.computeIfAbsent(operation.client(), unused -> new ArrayList<>())
                    .add(operation);
        }
        return asked;
    }
}
