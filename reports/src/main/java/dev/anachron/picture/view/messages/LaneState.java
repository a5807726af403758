package dev.anachron.picture.view.messages;

import dev.anachron.picture.view.messages.LaneValues.Shown;
import dev.anachron.report.messages.NodeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the bar of a node or client in a space-time diagram shows from one moment on. It words what
 * changed since the state before.
 *
 * @param role the protocol's word; empty if it tells nothing
 * @param reign such as {@code term 2}; empty unless the diagram is about an election
 * @param detail an entry that is not applied yet, a hint, the holder of a lock, an outcome, or the
 *     terms in its log
 * @param fields the fields that the node reports
 */
public record LaneState(
        NodeStatus status,
        String role,
        String reign,
        List<Shown> shown,
        List<Phrase> detail,
        List<Phrase> fields,
        Source source) {
    /**
     * How a new value came, or an entry went. If no drawn arrow explains it, the bar has a * that
     * the legend explains.
     */
    public enum Source {
        DRAWN(""),
        LOG(" applied"),
        DISK(" from disk"),
        NOT_DRAWN("*");

        final String sign;

        Source(String sign) {
            this.sign = sign;
        }

        /** Of two facts in one instant, the one that explains more counts. */
        Source or(Source other) {
            return this == NOT_DRAWN || other == DRAWN ? other : this;
        }
    }

    static LaneState bare(NodeStatus status, String role, String reign) {
        return new LaneState(status, role, reign, List.of(), List.of(), List.of(), Source.DRAWN);
    }

    LaneState from(Source other) {
        return new LaneState(status, role, reign, shown, detail, fields, other);
    }

    public boolean leads() {
        return status.leads();
    }

    /** Whether the lane has values that it does not show. */
    public boolean hasOthers() {
        return shown.contains(LaneValues.OTHERS);
    }

    /** The whole {@code key=value} of each object whose value it shows. */
    public List<String> objects() {
        return shown.stream()
                .map(Shown::whole)
                .filter(whole -> !whole.isEmpty())
                .toList();
    }

    Optional<String> object(String key) {
        return shown.stream()
                .filter(shown -> shown.key().equals(key) && !shown.whole().isEmpty())
                .map(Shown::whole)
                .findFirst();
    }

    /** The labels of the lane's objects. */
    public String value() {
        return joined(shown.stream().map(shown -> shown.label().form(0)));
    }

    /**
     * The texts for the state's bar, the fullest first: what has changed since the state before, or
     * else what is left.
     */
    public List<String> wordings(@Nullable LaneState before) {
        LaneState old = before == null ? bare(NodeStatus.RUNS, "", "") : before;
        return Stream.of(
                        status.isStopped() ? List.of(status.words()) : changesSince(old),
                        changesSince(bare(status, role, reign)),
                        old.detail.isEmpty() ? List.<String>of() : List.of("no longer pending"))
                .filter(texts -> !texts.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<String> changesSince(LaneState old) {
        List<Phrase> rest = Stream.concat(detail.stream(), fields.stream())
                .filter(phrase -> !old.detail.contains(phrase) && !old.fields.contains(phrase))
                .toList();
        String sign = source == Source.NOT_DRAWN && old.shown.containsAll(shown) ? source.sign : "";
        return IntStream.range(0, Phrase.FORMS)
                .mapToObj(form -> joined(Stream.concat(
                        Stream.of(newRole(old).form(form), newValues(old, form)),
                        rest.stream().map(phrase -> phrase.form(form)))))
                .filter(text -> !text.isEmpty())
                .map(text -> text + sign)
                .distinct()
                .toList();
    }

    /**
     * The words for a change of role. Their short forms leave room for values, since the frame of a
     * bar already shows who leads.
     */
    private Phrase newRole(LaneState old) {
        if (status == NodeStatus.OUTVOTED) {
            return status == old.status
                    ? Phrase.of("")
                    : Phrase.of(status.words(), "old leader", "");
        } else if (role.isEmpty()) {
            String ended = old.reign.isEmpty() ? "" : "no longer " + old.role;
            return Phrase.of(old.leads() ? "leads no more" : ended, "");
        } else if (role.equals(old.role) && reign.equals(old.reign) && status == old.status) {
            return Phrase.of("");
        }
        String whole = joined(Stream.of(role, reign));
        return reign.isEmpty()
                ? Phrase.of(role, role, "")
                : Phrase.of(whole, whole, leads() ? role : reign);
    }

    /** The fullest form names all objects, so that none seems to have replaced another. */
    private String newValues(LaneState old, int form) {
        boolean all = form == 0 && !old.shown.containsAll(shown);
        boolean added =
                !old.objects().isEmpty() && objects().size() > old.objects().size();
        String sign = source == Source.LOG && form > 0 ? "" : source.sign;
        Stream<String> labels = shown.stream()
                .filter(shown -> all || !old.shown.contains(shown))
                .map(shown -> shown.label().form(form)
                        + (shown.whole().isEmpty() || old.shown.contains(shown) ? "" : sign));
        return (added && !all ? "+ " : "") + joined(labels);
    }

    private static String joined(Stream<String> texts) {
        return texts.filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }
}
