package dev.anachron.check.invariant;

import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Promise;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leader Completeness: an entry committed in a term is in the logs of the leaders of all later
 * terms. An entry counts as committed in the term of the first node that says so. It is looked for
 * when a leader is elected and, since a commitment may become known late, in the logs that later
 * leaders were elected with.
 */
public final class LeaderCompleteness extends Invariant {
    private record Committed(Fact.Append entry, long term, NodeId node, long atNanos) {
        /** {@code 7@2 write x=1}. */
        String text() {
            return entry.entry() + " " + CommandWords.of(entry.content());
        }
    }

    private record Elected(
            NodeId node, Fact.Role role, long atNanos, Version base, ByPosition<Fact.Append> log) {
        /**
         * Whether the log has an entry. The entries that a snapshot includes count as present,
         * since its last entry identifies it.
         */
        boolean has(Fact.Append entry) {
            Version version = entry.entry();
            return version.position() < base.position()
                    || version.equals(base)
                    || entry.equals(log.get(version.position()));
        }
    }

    public LeaderCompleteness() {
        super(
                Promise.LEADER_COMPLETENESS,
                "An entry committed in one term is in the log of every leader of a later term.",
                List.of(Fact.Role.class, Fact.Commit.class),
                "no node noted a commitment");
    }

    @Override
    boolean concerns(Fact fact) {
        return fact instanceof Fact.Commit;
    }

    @Override
    boolean readsLogs() {
        return true;
    }

    @Override
    Watch watch() {
        return new Elections();
    }

    private static final class Elections implements Watch {
        private final List<Committed> committed = new ArrayList<>();
        /** By index, the first entry known to be committed there. */
        private final ByPosition<Fact.Append> known = new ByPosition<>();
        /** Further committed entries at the same indexes, if other rules were broken. */
        private final Set<Fact.Append> others = new LinkedHashSet<>();

        private final List<Elected> elected = new ArrayList<>();

        @Override
        public @Nullable Verdict see(Noted noted, LogState replica) {
            if (noted.fact() instanceof Fact.Role role && role.leads()) {
                return elect(new Elected(
                        noted.node(),
                        role,
                        noted.atNanos(),
                        replica.base(),
                        replica.log().copy()));
            }
            return noted.fact() instanceof Fact.Commit commit
                    ? commit(noted, commit.index(), replica)
                    : null;
        }

        private @Nullable Verdict elect(Elected leader) {
            elected.add(leader);
            for (Committed entry : committed) {
                if (lacks(leader, entry)) {
                    return missing(leader, entry);
                }
            }
            return null;
        }

        private @Nullable Verdict commit(Noted noted, long upTo, LogState replica) {
            for (long index = replica.committed() + 1; index <= upTo; index++) {
                Fact.Append entry = replica.entry(index);
                if (entry == null || !learn(index, entry)) {
                    continue;
                }
                Committed fresh =
                        new Committed(entry, replica.term(), noted.node(), noted.atNanos());
                committed.add(fresh);
                for (Elected leader : elected) {
                    if (lacks(leader, fresh)) {
                        return missing(leader, fresh);
                    }
                }
            }
            return null;
        }

        private boolean learn(long index, Fact.Append entry) {
            Fact.Append first = known.putIfAbsent(index, entry);
            return first == null || (!first.equals(entry) && others.add(entry));
        }

        private static boolean lacks(Elected leader, Committed entry) {
            return leader.role().epoch() > entry.term() && !leader.has(entry.entry());
        }

        private static Verdict missing(Elected leader, Committed entry) {
            return broken(
                    leader.node() + " became " + Roles.told(leader.role()) + " at "
                            + SimTime.moment(leader.atNanos()) + " without the entry "
                            + entry.text() + ", which " + entry.node()
                            + " knew to be committed in " + leader.role().era() + " "
                            + entry.term() + " at "
                            + SimTime.moment(entry.atNanos()) + ".",
                    new Evidence(
                            -1,
                            entry.atNanos(),
                            entry.node() + ": committed " + entry.text(),
                            new Noted(
                                    entry.atNanos(),
                                    entry.node(),
                                    new Fact.Commit(entry.entry().entry().position())),
                            entry.entry().entry()),
                    Evidence.of(new Noted(leader.atNanos(), leader.node(), leader.role())));
        }
    }
}
