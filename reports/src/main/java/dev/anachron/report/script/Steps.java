package dev.anachron.report.script;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.lock.UnacknowledgedWrites;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.requests.ClientDeadline;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.story.Stories;
import dev.anachron.report.text.Texts;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the steps of a scenario's script with the operations of a run, and words the result of
 * each step, such as "Refused after 5 ms." It also merges the steps with the author's notes and a
 * story, in the order of time, for page and terminal.
 */
public final class Steps {
    /** With more steps or nodes, their table would not fit a slide. */
    private static final int DRAWN_AT_MOST = 10;

    private static final int NODES_AT_MOST = 7;

    private Steps() {}

    /**
     * A step of a script or a note, with its result.
     *
     * @param operation the number of its operation; -1 if there is none
     * @param caption the author's note; may be empty
     * @param result the result of the operation; may be empty if there is a caption
     * @param parties the nodes and clients that the step is about
     */
    public record StepResult(
            long atNanos, int operation, String caption, String result, List<NodeId> parties) {
        /** A step about no particular party. */
        public StepResult(long atNanos, int operation, String caption, String result) {
            this(atNanos, operation, caption, result, List.of());
        }

        /** The note and the result. */
        public String text() {
            return Texts.joined(" ", caption, result);
        }

        public StepResult withoutResult() {
            return new StepResult(atNanos, operation, caption, "", parties);
        }
    }

    private static List<ScriptStep> shortScript(Judged judged) {
        return OfferedLoad.hasShortScript(judged.setup()) ? judged.setup().script() : List.of();
    }

    /** Whether the script is all that clients do, and fits a table of values. */
    public static boolean isDrawn(Judged judged) {
        Setup setup = judged.setup();
        return !OfferedLoad.hasWorkload(judged)
                && !judged.dossier().clientsOnly()
                && !operations(judged).isEmpty()
                && setup.script().size() <= DRAWN_AT_MOST
                && setup.cluster().nodes().size() <= NODES_AT_MOST
                && setup.script().stream()
                        .map(ScriptStep::command)
                        .noneMatch(command -> command.locks()
                                || command instanceof Command.Transaction
                                || command instanceof Command.Generate);
    }

    /** The operations of a short script's steps, in the order of their beginnings. */
    public static List<Operation> operations(Judged judged) {
        return operations(shortScript(judged), judged).values().stream()
                .sorted(Comparator.comparingInt(Operation::id))
                .toList();
    }

    /**
     * Clauses on the last step, on the first other one that failed, and on the slowest other one if
     * it was long overdue.
     */
    public static List<String> outcomes(Judged judged) {
        Dossier run = judged.dossier();
        List<Operation> steps = operations(judged);
        Operation last = steps.getLast();
        List<Operation> earlier = steps.subList(0, steps.size() - 1);
        Optional<Operation> failed =
                earlier.stream().filter(operation -> !operation.ok()).findFirst();
        Optional<Operation> slow = earlier.stream()
                .filter(operation -> operation.ok()
                        && isLate(operation, run)
                        && operation.latencyNanos() >= Outages.NOTABLE_NANOS)
                .max(Comparator.comparingLong(Operation::latencyNanos));
        List<String> clauses = new ArrayList<>(List.of(outcome(last, run)));
        for (Operation step : Stream.concat(failed.stream(), slow.stream()).toList()) {
            clauses.add(
                    (step.precedes(last) || !step.ok() ? "earlier, " : "") + outcome(step, run));
        }
        return clauses;
    }

    private static boolean isLate(Operation step, Dossier run) {
        return step.latencyNanos() >= ClientDeadline.nanos(step, run.load());
    }

    private static String outcome(Operation step, Dossier run) {
        return name(step) + " " + ending(step, run);
    }

    /** {@code the read of x by ann}. */
    public static String name(Operation step) {
        return "the "
                + (step.isRead()
                        ? "read of " + step.command().key()
                        : CommandWords.of(step.command()))
                + " by " + step.client().owner();
    }

    /** {@code returned 2}, {@code was acknowledged after 5 ms} or {@code got no answer for 1 s}. */
    public static String ending(Operation step, Dossier run) {
        if (step.returnedNanos() == SimTime.NEVER) {
            return switch (Replies.to(step, run)) {
                case NONE -> "got no answer";
                case SOME_REFUSALS -> "got no result";
                case ONLY_REFUSALS -> "was refused until the run ended";
            };
        }
        String length = SimTime.length(step.latencyNanos());
        if (!step.ok()) {
            StepMessages messages = new StepMessages(List.of(step), run.trace());
            return isRefused(step, run, messages)
                    ? "failed after " + length
                    : switch (Replies.to(step, messages)) {
                        case NONE -> "got no answer for " + length;
                        case SOME_REFUSALS -> "got no result for " + length;
                        case ONLY_REFUSALS -> "was refused for " + length;
                    };
        } else if (step.value().equals(Value.of(false)) && step.command().conditional()) {
            return "was rejected" + (isLate(step, run) ? " after " + length : "");
        } else if (step.isRead() || step.command() instanceof Command.Dequeue) {
            return "returned "
                    + (Value.isEmpty(step.value()) ? "nothing" : Value.brief(step.value()))
                    + (isLate(step, run) ? " after " + length : "");
        }
        return "was acknowledged after " + length;
    }

    /**
     * The end of a request that did not succeed, in a word or two: {@code refused} or
     * {@code no answer}.
     */
    public static String failure(Operation request, Dossier run) {
        return failure(request, run, new StepMessages(List.of(request), run.trace()));
    }

    /** The {@link #failure} of each of these requests that did not succeed, by its number. */
    public static Map<Integer, String> failures(List<Operation> requests, Dossier run) {
        List<Operation> failed =
                requests.stream().filter(request -> !request.ok()).toList();
        StepMessages messages = new StepMessages(failed, run.trace());
        Map<Integer, String> words = new TreeMap<>();
        failed.forEach(operation -> words.put(operation.id(), failure(operation, run, messages)));
        return words;
    }

    private static String failure(Operation request, Dossier run, StepMessages messages) {
        Replies replies = Replies.to(request, messages);
        if (replies == Replies.ONLY_REFUSALS
                && !(request.command() instanceof Command.Transaction)) {
            return "refused";
        } else if (request.outcome() == Outcome.FAIL) {
            return "failed";
        } else if (request.returnedNanos() != SimTime.NEVER && isRefused(request, run, messages)) {
            return request.isRead() || isFencedOff(request, run) ? "refused" : "error";
        }
        return replies == Replies.NONE ? "no answer" : "no result";
    }

    private static boolean isRefused(Operation operation, Dossier run, StepMessages messages) {
        return isFencedOff(operation, run)
                || (endedBeforeTimeout(operation, run) && messages.ended(operation));
    }

    /** Whether the storage refused a write under a lock, and took none of its attempts. */
    private static boolean isFencedOff(Operation operation, Dossier run) {
        UnacknowledgedWrites writes = UnacknowledgedWrites.of(run);
        return writes.refused().contains(operation) && writes.takenAs(operation) == null;
    }

    private static boolean endedBeforeTimeout(Operation operation, Dossier run) {
        return operation.latencyNanos() < run.load().client(operation.client()).timeoutNanos();
    }

    /** The steps of a short script in order of time, with client and command as their captions. */
    public static List<StepResult> results(Judged judged) {
        List<ScriptStep> script = shortScript(judged);
        Map<Integer, Operation> operations = operations(script, judged);
        StepMessages messages =
                new StepMessages(operations.values(), judged.dossier().trace());
        List<StepResult> results = new ArrayList<>();
        for (int i = 0; i < script.size(); i++) {
            ScriptStep step = script.get(i);
            String caption = step.client().owner() + " " + CommandWords.of(step.command());
            results.add(step(step, operations.get(i), caption, judged.dossier(), messages));
        }
        results.sort(Comparator.comparingLong(StepResult::atNanos));
        return List.copyOf(results);
    }

    /** Whether there are notes, or steps of clients that react to what they are told. */
    public static boolean captioned(Judged judged) {
        return !captions(judged).isEmpty() || !new Stories(judged).chronicle().isEmpty();
    }

    /**
     * Lists all steps in order of time. Without notes there are none if the script is long or
     * clients have workloads, too.
     */
    public static List<StepResult> of(Judged judged) {
        return of(judged, new Stories(judged).chronicle());
    }

    private static List<StepResult> of(Judged judged, List<Evidence> chronicle) {
        List<Caption> captions = captions(judged);
        List<ScriptStep> script = judged.setup().script();

        List<StepResult> steps = new ArrayList<>();
        chronicle.forEach(step ->
                steps.add(new StepResult(step.atNanos(), -1, "", step.text(), step.parties())));
        if (captions.isEmpty()
                && (OfferedLoad.hasWorkload(judged)
                        || script.size() > OfferedLoad.SHORT_SCRIPT_AT_MOST)) {
            return List.copyOf(steps);
        }
        Map<Integer, Operation> operations = operations(script, judged);
        Map<Integer, String> captionByStep = captions.stream()
                .filter(caption -> caption.step() != Caption.NO_STEP)
                .collect(Collectors.toMap(Caption::step, caption -> withFullStop(caption.text())));
        captions.stream()
                .filter(caption -> caption.step() == Caption.NO_STEP)
                .map(caption ->
                        new StepResult(caption.atNanos(), -1, withFullStop(caption.text()), ""))
                .forEach(steps::add);
        StepMessages messages =
                new StepMessages(operations.values(), judged.dossier().trace());
        for (int i = 0; i < script.size(); i++) {
            steps.add(step(
                    script.get(i),
                    operations.get(i),
                    captionByStep.getOrDefault(i, ""),
                    judged.dossier(),
                    messages));
        }
        steps.sort(Comparator.comparingLong(StepResult::atNanos));
        return List.copyOf(steps);
    }

    /**
     * The sentences of a story with the steps between them, in order of time. The result of an
     * operation that the story is about is left out, since the story has it.
     */
    public static List<StepResult> among(List<StepResult> story, Judged judged) {
        // The story of a violation has the steps of the chronicle that matter; the others would
        // follow its conclusion.
        List<Evidence> chronicle =
                story.isEmpty() || ViolationRanking.mostTelling(judged).isEmpty()
                        ? new Stories(judged).chronicle()
                        : List.of();
        if (chronicle.isEmpty() && captions(judged).isEmpty()) {
            return story;
        }
        Set<Integer> storyOperations = story.stream()
                .map(StepResult::operation)
                .filter(id -> id >= 0)
                .collect(Collectors.toSet());
        List<StepResult> all = new ArrayList<>();
        for (StepResult step : of(judged, chronicle)) {
            if (story.stream()
                    .anyMatch(sentence -> sentence.atNanos() == step.atNanos()
                            && sentence.text().equals(step.text()))) {
                continue; // a fault may be part of both
            }
            if (!storyOperations.contains(step.operation())) {
                all.add(step);
            } else if (!step.caption().isEmpty()) {
                all.add(step.withoutResult());
            }
        }
        all.addAll(story);
        all.sort(Comparator.comparingLong(StepResult::atNanos));
        return List.copyOf(all);
    }

    /** The author's notes; none if the run did not go as the author expected. */
    private static List<Caption> captions(Judged judged) {
        return judged.met() ? judged.variant().captions() : List.of();
    }

    /** The operation of each step, by the number of the step. */
    public static Map<Integer, Operation> operations(List<ScriptStep> script, Judged judged) {
        if (script.isEmpty()) {
            return Map.of();
        }
        Map<Similar, Deque<Operation>> unmatched = new HashMap<>();
        script.forEach(step ->
                unmatched.put(new Similar(step.client(), step.command()), new ArrayDeque<>()));
        for (Operation operation : judged.operations()) {
            Deque<Operation> similar =
                    unmatched.get(new Similar(operation.client(), operation.command()));
            if (similar != null) {
                similar.add(operation);
            }
        }
        Map<Integer, Operation> found = new HashMap<>();
        IntStream.range(0, script.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> script.get(i).atNanos()))
                .forEach(i -> takeMatching(script.get(i), unmatched)
                        .ifPresent(request -> found.put(i, request)));
        return Collections.unmodifiableMap(found);
    }

    /**
     * The key by which operations are matched with steps. It leaves out the arguments, since a
     * lock's token is not known in advance.
     */
    private record Similar(NodeId client, String function, String key) {
        Similar(NodeId client, Command command) {
            this(client, command.function(), command.key());
        }
    }

    /**
     * Removes the first operation that fits a step, and those that began too early for it and all
     * later steps.
     */
    private static Optional<Operation> takeMatching(
            ScriptStep step, Map<Similar, Deque<Operation>> unmatched) {
        Iterator<Operation> similar = unmatched
                .getOrDefault(new Similar(step.client(), step.command()), new ArrayDeque<>())
                .iterator();
        while (similar.hasNext()) {
            Operation operation = similar.next();
            if (operation.invokedNanos() < step.atNanos()) {
                similar.remove();
            } else if (isPlanned(step.command(), operation.command())) {
                similar.remove();
                return Optional.of(operation);
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a command is the planned one. Commands under a lock get their token only when they
     * are sent.
     */
    private static boolean isPlanned(Command planned, Command asked) {
        boolean locked =
                planned.locks() || (planned instanceof Command.Write write && write.fenced());
        return planned.equals(asked)
                || (locked
                        && planned.function().equals(asked.function())
                        && planned.key().equals(asked.key()));
    }

    private static StepResult step(
            ScriptStep step,
            @Nullable Operation operation,
            String caption,
            Dossier run,
            StepMessages messages) {
        if (operation == null) {
            String why = step.client().owner() + " did not ask for "
                    + CommandWords.named(step.command()) + "." + whySkipped(step, run);
            return new StepResult(step.atNanos(), -1, caption, why);
        }
        // The result of a read names its node already.
        String result = result(operation, run, messages)
                + detour(operation, run, !operation.isRead(), messages);
        return new StepResult(
                operation.invokedNanos(),
                operation.id(),
                caption,
                caption.isEmpty() ? asked(operation) + ". " + result : result);
    }

    /** A sentence after a space for a write under a lock; otherwise empty. */
    private static String whySkipped(ScriptStep step, Dossier run) {
        if (!(step.command() instanceof Command.Write write) || !write.fenced()) {
            return "";
        }
        List<Operation> asked = run.history().operations().stream()
                .filter(operation -> operation.client().equals(step.client())
                        && operation.command() instanceof Command.Acquire
                        && operation.invokedNanos() <= step.atNanos())
                .toList();
        if (asked.isEmpty()) {
            return " It held no lock, since it had not sent 'acquire'.";
        }
        return asked.stream().anyMatch(operation -> operation.value() instanceof Value.Grant)
                ? " A client writes only while its lease lasts, by its own clock."
                : " It had not been granted the lock.";
    }

    /**
     * A sentence after a space if another node answered than the one that the client asked first;
     * otherwise empty.
     */
    public static String detour(Operation step, Dossier run) {
        return detour(step, run, true, new StepMessages(List.of(step), run.trace()));
    }

    private static String detour(
            Operation step, Dossier run, boolean withServer, StepMessages messages) {
        NodeId server = step.servedBy();
        if (!step.ok() || server == null || server.equals(step.client())) {
            return "";
        }
        List<Sent> sent = messages.attemptsDuring(step);
        for (Sent attempt : sent) {
            if (attempt.from().equals(step.client())
                    && attempt.message() instanceof Request request
                    && request.command().equals(step.command())) {
                // A router passes every request on, which is no detour.
                boolean direct = attempt.to().equals(server)
                        || !run.part(step).shard().nodes().contains(attempt.to());
                return direct
                        ? ""
                        : " " + step.client().owner() + " first asked " + attempt.to()
                                + refusal(attempt, request, sent)
                                + (withServer ? ", but " + server + " answered." : ".");
            }
        }
        return "";
    }

    private static String refusal(Sent asked, Request request, List<Sent> sent) {
        boolean behind = sent.stream()
                .anyMatch(answer -> answer.from().equals(asked.to())
                        && answer.to().equals(asked.from())
                        && answer.message() instanceof Response.Behind reply
                        && reply.serial() == request.serial());
        return behind ? ", which was behind" : "";
    }

    /** {@code c1 asked for x}, or {@code c1 asked for write x=3}. */
    public static String asked(Operation operation) {
        Command command = operation.command();
        return operation.client().owner() + " asked for "
                + (operation.isRead() ? command.key() : CommandWords.of(command));
    }

    private static String result(Operation operation, Dossier run, StepMessages messages) {
        return switch (operation.outcome()) {
            case OK -> answer(operation, ClientDeadline.nanos(operation, run.load()));
            // A client that was paused gets its refusal later than its timeout.
            case FAIL ->
                (endedBeforeTimeout(operation, run) || messages.ended(operation)
                                ? "Refused after "
                                : Replies.to(operation, messages) == Replies.ONLY_REFUSALS
                                        ? "Refused for "
                                        : "Timed out after ")
                        + SimTime.length(operation.latencyNanos()) + ".";
            case INFO -> unknownResult(operation, run, messages);
        };
    }

    private static String unknownResult(Operation operation, Dossier run, StepMessages messages) {
        String got = switch (Replies.to(operation, messages)) {
            case NONE -> "No answer";
            case SOME_REFUSALS -> "No result";
            case ONLY_REFUSALS -> "Refused";
        };
        if (operation.returnedNanos() == SimTime.NEVER) {
            return got + " until the run ended.";
        }
        String length = SimTime.length(operation.latencyNanos());
        if (!isRefused(operation, run, messages)) {
            return got + " for " + length + ", then it gave up.";
        }
        return operation.isRead() || isFencedOff(operation, run)
                ? "Refused after " + length + "."
                : "An error after " + length + "; it may have taken effect.";
    }

    private static String answer(Operation operation, long deadlineNanos) {
        Value value = operation.value();
        NodeId node = operation.servedBy();
        String after = " after " + SimTime.length(operation.latencyNanos());
        if (operation.isRead()) {
            String who = node == null || node.equals(operation.client())
                    ? operation.client().owner() + " showed "
                    : node + " answered ";
            // A slow read may return the value of a later step.
            return who + (Value.isEmpty(value) ? "that there is nothing" : Value.brief(value))
                    + (operation.latencyNanos() < deadlineNanos ? "" : "," + after) + ".";
        }
        if (value instanceof Value.Flag flag && !flag.truth()) {
            return (operation.command() instanceof Command.PutIfAbsent
                            ? "Refused, since there is a value already,"
                            : "Refused, since there is another value,")
                    + after + ".";
        }
        if (value instanceof Value.Grant grant) {
            return "Granted with token " + grant.token() + after + ".";
        }
        if (operation.command() instanceof Command.Transaction transaction
                && value instanceof Value.Actions did) {
            return "Committed" + after + Effects.of(transaction.statements(), did.actions());
        }
        return "Done" + after + ".";
    }

    /** Ends the text with a full stop. */
    private static String withFullStop(String text) {
        return ".!?…".indexOf(text.charAt(text.length() - 1)) < 0 ? text + "." : text;
    }
}
