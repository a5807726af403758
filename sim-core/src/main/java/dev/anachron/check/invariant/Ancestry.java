package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.order.version.WriteOrder.Write;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which changes a version of an object includes or has overwritten. A write replaces
 * everything before it. An addition replaces nothing: a change that the coordinator did not know
 * when it computed the sum is not in this sum.
 */
final class Ancestry {
    private final DistinctVersions versions;

    private final Map<Version, Computed> computed = new LinkedHashMap<>();

    /**
     * A version that was computed from others, such as a sum.
     *
     * @param place the number of such versions that were made before
     * @param shortcuts ancestors that lead to the same overwriting versions as the sources, in
     *     fewer steps
     */
    private record Computed(int place, List<Version> sources, List<Version> shortcuts) {}

    Ancestry(DistinctVersions versions) {
        this.versions = versions;
    }

    /** Takes the next write of the trace. */
    void add(Write write) {
        List<Version> sources = write.what().madeOf();
        if (sources == null || replaces(write)) {
            return;
        }
        Set<Version> shortcuts = new LinkedHashSet<>();
        for (Version source : sources) {
            Computed earlier = computed.get(source);
            shortcuts.addAll(
                    earlier == null || earlier.shortcuts().size() > 1
                            ? List.of(source)
                            : earlier.shortcuts());
        }
        computed.put(
                write.version(), new Computed(computed.size(), sources, List.copyOf(shortcuts)));
    }

    /**
     * The versions from which one was computed; null if it overwrites all older versions instead.
     */
    @Nullable
    List<Version> sources(Version version) {
        Computed known = computed.get(version);
        return known == null ? null : known.sources();
    }

    /** Whether a version includes another one, or something that overwrote it. */
    boolean keeps(Version current, Version version) {
        if (!computed.containsKey(current)) {
            return current.equals(version) || versions.precedes(version, current);
        }
        Computed sought = computed.get(version);
        // Sources are made before their results, so the search need not go further back.
        boolean includes = sought != null
                && reaches(
                        current,
                        made -> made.place() > sought.place() ? made.sources() : List.of(),
                        version::equals);
        return includes
                || reaches(
                        current,
                        Computed::shortcuts,
                        candidate -> !computed.containsKey(candidate) && keeps(candidate, version));
    }

    private boolean reaches(
            Version from, Function<Computed, List<Version>> steps, Predicate<Version> goal) {
        Set<Version> seen = new LinkedHashSet<>();
        Deque<Version> next = new ArrayDeque<>(List.of(from));
        while (!next.isEmpty()) {
            Version version = next.remove();
            if (goal.test(version)) {
                return true;
            }
            Computed known = computed.get(version);
            if (known != null && seen.add(version)) {
                next.addAll(steps.apply(known));
            }
        }
        return false;
    }

    /** Whether the write of a version replaces the earlier versions. */
    boolean replaces(Version version) {
        Write write = versions.find(version);
        return write != null && replaces(write);
    }

    /**
     * Whether a write replaces the earlier versions. If its condition was not met, it changed
     * nothing.
     */
    private static boolean replaces(Write write) {
        Command command = write.command();
        Value value = write.what().value();
        return command instanceof Command.Write
                || command instanceof Command.Delete
                || (command instanceof Command.CompareAndSet cas && value.equals(cas.value()))
                || (command instanceof Command.PutIfAbsent put && value.equals(put.value()));
    }
}
