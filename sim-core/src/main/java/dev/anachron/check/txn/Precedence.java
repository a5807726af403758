package dev.anachron.check.txn;

import java.util.Arrays;

/**
 * Produces the edges of the {@link Graph} of transactions for one order of all versions: from each
 * writer to the next, from a writer to its readers, from a reader to the writer that it missed, and
 * along each session.
 *
 * @param on the history
 */
record Precedence(Transactions on, ValueWriters writers, VersionChain versions, ReadSources reads)
        implements Graph.Edges {

    /** The graph of these edges. */
    Graph graph() {
        return new Graph(on, writers.committed(), this);
    }

    /** The history with these edges. */
    Ordering ordering() {
        return new Ordering(on, reads, graph());
    }

    @Override
    public void into(Graph.Sink sink) {
        for (int key = 0; key < versions.keys(); key++) {
            addWriteEdges(key, sink);
        }
        for (int transaction = 0; transaction < on.size(); transaction++) {
            for (int i = on.first(transaction); i < on.end(transaction); i++) {
                if (reads.saw(i) != ReadSources.NONE) {
                    addReadEdges(i, transaction, sink);
                }
            }
        }
        sessions(sink);
    }

    private void addWriteEdges(int key, Graph.Sink sink) {
        int label = Edge.WW.label(key);
        for (int place = versions.begin(key) + 1; place < versions.end(key); place++) {
            edge(versions.owner(place - 1), versions.owner(place), label, sink);
        }
    }

    private void addReadEdges(int read, int reader, Graph.Sink sink) {
        int key = on.key(read);
        int saw = reads.saw(read);
        int next = versions.begin(key);
        if (saw != ReadSources.INITIAL) {
            edge(writers.owner(saw), reader, Edge.WR.label(key), sink);
            if (versions.place(saw) == VersionChain.NONE) {
                return;
            }
            next = versions.place(saw) + 1;
        }
        if (next < versions.end(key)) {
            Edge missed = on.byCondition(read) ? Edge.CONDITION : Edge.RW;
            edge(reader, versions.owner(next), missed.label(key), sink);
        }
    }

    /** Only the edges from writers to those that read from them. */
    void seen(Graph.Sink sink) {
        for (int transaction = 0; transaction < on.size(); transaction++) {
            for (int i = on.first(transaction); i < on.end(transaction); i++) {
                if (reads.saw(i) >= 0) {
                    edge(reads.source(i), transaction, Edge.WR.label(on.key(i)), sink);
                }
            }
        }
    }

    /** Only the edges between neighbours of a session. */
    void sessions(Graph.Sink sink) {
        int[] last = new int[on.sessions()];
        Arrays.fill(last, -1);
        for (int i = 0; i < on.size(); i++) {
            if (writers.committed(i)) {
                int before = last[on.session(i)];
                if (before >= 0) {
                    sink.edge(before, i, Edge.SESSION.label());
                }
                // A later transaction may come before one of unknown outcome.
                if (on.answered(i)) {
                    last[on.session(i)] = i;
                }
            }
        }
        new Connections(on).neighbours(writers, sink);
    }

    private static void edge(int from, int to, int label, Graph.Sink sink) {
        if (from != to) {
            sink.edge(from, to, label);
        }
    }
}
