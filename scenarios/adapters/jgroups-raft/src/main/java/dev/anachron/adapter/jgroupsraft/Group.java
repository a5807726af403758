package dev.anachron.adapter.jgroupsraft;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps one process's view, its list of the group's members, from the heartbeats that it hears. It
 * follows the rules of JGroups, whose own membership protocols need threads. The first member is
 * the coordinator: it removes silent members, admits new ones and merges views. If the coordinator
 * is silent, the next member takes over.
 */
final class Group {
    private static final int SILENT_ROUNDS = 4;

    /**
     * JGroups orders members by their random addresses. Ordering by node name first makes the
     * coordinator predictable for a scenario.
     */
    private static final Comparator<Member> ORDER =
            Comparator.comparing(Member::node).thenComparing(Comparator.naturalOrder());

    private final Member self;
    private final Consumer<View> listener;
    private final Map<Member, Heard> heard = new TreeMap<>(ORDER);
    private View view = new View(0, List.of());
    private long round;

    /**
     * The members, with the coordinator first. A process that has not joined yet has the empty view
     * 0.
     */
    record View(long id, List<Member> members) {
        boolean isLedBy(Member member) {
            return members.indexOf(member) == 0;
        }
    }

    private record Heard(View view, long round) {}

    Group(Member self, Consumer<View> listener) {
        this.self = self;
        this.listener = listener;
    }

    View view() {
        return view;
    }

    void hear(Member peer, View peerView) {
        if (peerView.id() >= viewOf(peer).id()) {
            heard.put(peer, new Heard(peerView, round));
        }
        if (peerView.id() > view.id()
                && peerView.isLedBy(peer)
                && peerView.members().contains(self)) {
            install(peerView);
        }
    }

    private View viewOf(Member member) {
        Heard last = heard.get(member);
        return last == null ? new View(0, List.of()) : last.view();
    }

    void nextRound() {
        round++;
        heard.values().removeIf(last -> round - last.round() > SILENT_ROUNDS);
        List<Member> next = new ArrayList<>(view.members());
        next.removeIf(this::hasLeft);
        if (next.isEmpty()) {
            if (round > 1 && allHeard(peer -> viewOf(peer).id() == 0 && precedes(peer))) {
                decide(List.of(self));
            }
        } else if (view.isLedBy(self)) {
            // Members get a coordinator's views one by one.
            if (allHeard(peer -> !next.contains(peer) || viewOf(peer).id() >= view.id())) {
                decide(next.equals(view.members()) ? withNewMembers(next) : next);
            }
        } else if (next.get(0).equals(self)) {
            decide(next);
        }
    }

    private boolean hasLeft(Member member) {
        View peerView = viewOf(member);
        return !member.equals(self)
                && (!heard.containsKey(member)
                        || (peerView.id() >= view.id() && !peerView.members().contains(self)));
    }

    private boolean allHeard(Predicate<Member> test) {
        return heard.keySet().stream().allMatch(test);
    }

    private boolean precedes(Member peer) {
        return ORDER.compare(self, peer) < 0;
    }

    /**
     * Adds joining peers and the views of later coordinators. Like JGroups' {@code NO_DUPES}, it
     * admits no second process of a node.
     */
    private List<Member> withNewMembers(List<Member> members) {
        heard.forEach((peer, last) -> {
            List<Member> others =
                    last.view().id() == 0 ? List.of(peer) : last.view().members();
            List<NodeId> nodes = Stream.concat(members.stream(), others.stream())
                    .map(Member::node)
                    .toList();
            if ((last.view().id() == 0 || (last.view().isLedBy(peer) && precedes(peer)))
                    && heard.keySet().containsAll(others)
                    && nodes.stream().distinct().count() == nodes.size()) {
                members.addAll(others);
            }
        });
        return members;
    }

    private void decide(List<Member> members) {
        if (!members.equals(view.members())) {
            long highest = heard.values().stream()
                    .mapToLong(last -> last.view().id())
                    .reduce(view.id(), Math::max);
            install(new View(highest + 1, List.copyOf(members)));
        }
    }

    private void install(View next) {
        view = next;
        listener.accept(next);
    }
}
