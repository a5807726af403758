package dev.anachron.load.stored;

import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.load.yaml.Tree.Mapping;
import dev.anachron.load.yaml.Tree.Scalar;

import java.util.List;

/**
 * Gives the level {@code session} to the clients with a session that asked for {@code strong}
 * reads. Such a client always read from its own server.
 */
final class StoredSessions {
    private static final String CONSISTENCY = "consistency";
    private static final String READS = "reads";

    /** The workloads of formats 1 and 2 that have a session with a coordination service. */
    private static final List<String> WORKLOADS =
            List.of("configuration", "discovery", "election", "lock-queue", "service");

    private StoredSessions() {}

    static Mapping withoutStrongReads(Mapping variant, Problems notices) {
        return variant.withEachMap(
                "clients",
                client -> hasSession(client) ? withSessionReads(client, notices) : client);
    }

    private static boolean hasSession(Mapping client) {
        Entry workload = Tree.choiceOf(client.value("workload"));
        return workload != null && WORKLOADS.contains(workload.key());
    }

    private static Mapping withSessionReads(Mapping client, Problems notices) {
        Tree levels = client.value(CONSISTENCY);
        Tree reads = levels instanceof Mapping both ? both.value(READS) : levels;
        if (reads == null || !Tree.textOf(reads).equals("strong")) {
            return client;
        }
        notices.notice(reads.place(), "a client with a session reads at the level 'session'");
        Tree session = new Scalar(reads.place(), "session");
        return client.with(
                CONSISTENCY, levels instanceof Mapping both ? both.with(READS, session) : session);
    }
}
