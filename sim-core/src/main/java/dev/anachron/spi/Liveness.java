package dev.anachron.spi;

/**
 * What a cluster needs in order to serve its clients again after faults. A hunt (a search over many
 * runs) reports a cluster that has all it needs and still does not serve.
 *
 * @param spareNodes how many nodes may stay down, paused or cut off; negative if the cluster need
 *     not recover at all
 * @param despitePartialLinks whether those nodes may also stay connected in one direction, or to
 *     some nodes only
 * @param converges whether all replicas come to agree when clients change nothing any more
 * @param catchesUp whether each node {@linkplain Fact.Apply applies} the whole log when all faults
 *     are over
 */
public record Liveness(
        int spareNodes, boolean despitePartialLinks, boolean converges, boolean catchesUp) {

    /** After a fault, the cluster may stop serving for good. */
    public static final Liveness NONE = despite(-1);

    /** The cluster serves when all nodes are up and connected. */
    public static final Liveness ALL_NODES = despite(0);

    /** The cluster serves while this many nodes are away. */
    public static Liveness despite(int nodes) {
        return new Liveness(nodes, false, false, false);
    }

    /** The cluster serves when a majority of its nodes is up and connected. */
    public static Liveness majority(Deployment deployment) {
        return despite((deployment.nodes().size() - 1) / 2);
    }

    /** Also promises service when the nodes that are away keep some of their links. */
    public Liveness withPartialLinks() {
        return new Liveness(spareNodes, true, converges, catchesUp);
    }

    /** Also promises that the replicas come to agree. */
    public Liveness converging() {
        return new Liveness(spareNodes, despitePartialLinks, true, catchesUp);
    }

    /** Also promises that no node stays behind the others. */
    public Liveness catchingUp() {
        return new Liveness(spareNodes, despitePartialLinks, converges, true);
    }
}
