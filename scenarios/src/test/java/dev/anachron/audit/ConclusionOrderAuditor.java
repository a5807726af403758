package dev.anachron.audit;

import dev.anachron.explain.Claim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A conclusion comes at or after every event that it names, and an earlier step tells of that
 * event. The events are found by reflection, so that a new kind of conclusion is checked, too.
 */
final class ConclusionOrderAuditor {
    private ConclusionOrderAuditor() {}

    /** What is wrong with the conclusions of a story, each line beginning with its name. */
    static List<String> faults(String name, List<Claim> story) {
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < story.size(); i++) {
            Claim claim = story.get(i);
            if (ShortAnswer.concludes(claim)) {
                faults(claim, story.subList(0, i))
                        .forEach(fault -> faults.add(
                                name + ": " + claim.getClass().getSimpleName() + " " + fault));
            }
        }
        return faults;
    }

    private static List<String> faults(Claim conclusion, List<Claim> steps) {
        List<String> faults = new ArrayList<>();
        if (steps.stream().anyMatch(step -> step.atNanos() > conclusion.atNanos())) {
            faults.add("is earlier than one of its steps");
        }
        List<Object> told =
                steps.stream().flatMap(ConclusionOrderAuditor::parts).toList();
        for (Object named : parts(conclusion).skip(1).toList()) {
            switch (named) {
                case Operation operation
                when earliestNanos(operation) > conclusion.atNanos() ->
                    faults.add("comes before " + operation.text());
                case Operation operation
                when !tells(told, operation) && !tellsEnd(conclusion, operation) ->
                    faults.add("has no step for " + operation.text());
                case TraceEvent event
                when event.atNanos() > conclusion.atNanos() -> faults.add("comes before " + event);
                case Claim step
                when step.atNanos() > conclusion.atNanos() -> faults.add("comes before " + step);
                default -> {}
            }
        }
        return faults;
    }

    /**
     * The value of a read is known only at its end, while a write may take effect before it is
     * acknowledged.
     */
    private static long earliestNanos(Operation operation) {
        return operation.ok() && operation.isRead()
                ? operation.returnedNanos()
                : operation.invokedNanos();
    }

    /** A conclusion at the moment of an answer is itself the step for that answer. */
    private static boolean tellsEnd(Claim conclusion, Operation operation) {
        return conclusion.atNanos() == operation.returnedNanos();
    }

    /** A step about a node has only the command of a change. */
    private static boolean tells(List<Object> told, Operation operation) {
        return told.contains(operation)
                || (!operation.isRead() && told.contains(operation.command()));
    }

    /** A value, and all that it consists of. An operation counts as a whole. */
    private static Stream<Object> parts(@Nullable Object whole) {
        Stream<Object> inner = switch (whole) {
            case Operation _ -> Stream.empty();
            case Collection<?> all -> all.stream().flatMap(ConclusionOrderAuditor::parts);
            case Record record ->
                Stream.of(record.getClass().getRecordComponents())
                        .flatMap(component -> parts(value(component, record)));
            case null, default -> Stream.empty();
        };
        return Stream.concat(Stream.ofNullable(whole), inner);
    }

    private static @Nullable Object value(RecordComponent component, Record record) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(component.toString(), e);
        }
    }
}
