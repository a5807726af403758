package dev.anachron.explain.evidence;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimpleDescriptionVisitor;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the log entries, commands and client from a message or saved record of any protocol, by
 * visiting the object's description of itself.
 */
public final class Contents extends SimpleDescriptionVisitor {
    /**
     * Each nested value, paired with the version that the description named just before it, or with
     * {@code Version.NONE}.
     */
    private final List<Fact.Append> parts = new ArrayList<>();

    private Version pendingVersion = Version.NONE;
    private @Nullable NodeId client;
    private long serial;

    public Contents(Described whole) {
        value(whole);
    }

    /** The entry that a fact stores, decides or executes; null for other facts. */
    public static Fact.@Nullable Append entry(Fact fact) {
        return switch (fact) {
            case Fact.Accepted accepted -> new Fact.Append(accepted.proposal(), accepted.value());
            case Fact.Chosen chosen -> new Fact.Append(chosen.proposal(), chosen.value());
            case Fact.Apply apply -> new Fact.Append(apply.entry(), apply.content());
            case Fact.Append append -> append;
            default -> null;
        };
    }

    /** The entry of a fact that is known to have one. */
    public static Fact.Append entry(Noted noted) {
        return Objects.requireNonNull(entry(noted.fact()));
    }

    /**
     * Whether the contents include the content of an entry, without naming another position for it.
     */
    public boolean has(Fact.Append entry) {
        return parts.stream()
                .anyMatch(part -> part.content().equals(entry.content())
                        && (part.entry().equals(Version.NONE)
                                || part.entry().position() == entry.entry().position()));
    }

    /** The version under which this content appears. */
    public Optional<Version> version(Described content) {
        return parts.stream()
                .filter(part -> part.content().equals(content))
                .map(Fact.Append::entry)
                .findFirst();
    }

    /** The command among the contents, if there is exactly one. */
    public Optional<Described> command() {
        List<Described> all = parts.stream()
                .map(Fact.Append::content)
                .filter(Command.class::isInstance)
                .toList();
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }

    public Optional<NodeId> client() {
        return Optional.ofNullable(client);
    }

    /**
     * A key that is equal for all entries of one request: its client and serial, if named. The
     * content alone may differ, as in Zab.
     */
    public static Object request(Fact.Apply apply) {
        Contents contents = new Contents(apply.content());
        return contents.client == null
                ? apply.content()
                : List.<Object>of(contents.client, contents.serial);
    }

    @Override
    public Description value(Described part) {
        parts.add(new Fact.Append(pendingVersion, part));
        pendingVersion = Version.NONE;
        if (!(part instanceof Command)) {
            part.describe(this);
        }
        return this;
    }

    @Override
    public Description value(Version next) {
        pendingVersion = next;
        return this;
    }

    @Override
    public Description list(List<? extends Described> items) {
        items.forEach(this::value);
        return this;
    }

    @Override
    public Description operation(NodeId asking, long serial) {
        client = asking;
        this.serial = serial;
        return this;
    }

    // Named fields are neither entries nor commands, so the remaining methods skip them.

    @Override
    public Description put(String name, Version other) {
        return this;
    }

    @Override
    public Description put(String name, long number) {
        return this;
    }

    @Override
    public Description put(String name, String text) {
        return this;
    }

    @Override
    public Description assign(String key, long number) {
        return this;
    }

    @Override
    public Description assign(String key, long number, long other) {
        return this;
    }
}
