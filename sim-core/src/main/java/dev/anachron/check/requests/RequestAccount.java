package dev.anachron.check.requests;

import dev.anachron.base.Command;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.check.requests.Quantiles.Sample;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.trace.LoadCounts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Counts what became of the requests of one kind that were due in the measuring window, and holds
 * their latencies, for measures and reports. Each request is in exactly one of the first five
 * groups.
 *
 * @param answered those that succeeded
 * @param timedOut those that their client gave up after its {@code timeout}
 * @param abandoned the others without an answer: given up earlier, or overdue when the run ended
 * @param refused those that were refused or aborted
 * @param pending the number of those that were under way when the run ended, and not overdue
 * @param sent the latencies of all that were sent, except pending ones
 * @param due the same with estimates for the requests that busy clients skipped
 */
public record RequestAccount(
        OperationKind kind,
        List<Operation> answered,
        List<Operation> timedOut,
        List<Operation> abandoned,
        List<Operation> refused,
        long pending,
        Quantiles sent,
        Quantiles due) {
    /** With fewer operations than this, there is no typical latency. */
    public static final int FEWEST = 5;

    /**
     * If at least one request in this many is pending at the end, the pending ones may be a backlog
     * of overload.
     */
    private static final int MANY_PENDING_ONE_IN = 10;

    private static final double OVERDUE_FACTOR = 1.5;

    /**
     * With only reads and writes, kinds and measures divide the requests in the same way, and share
     * their accounts.
     */
    private static final Dossier.Retained<Boolean> ONLY_READS_AND_WRITES =
            RequestAccount::hasOnlyReadsAndWrites;

    /**
     * The key of the account of one kind. {@code clients} names a client, group or region, or is
     * empty for all.
     */
    private record OfKind(OperationKind kind, String clients)
            implements Dossier.Retained<RequestAccount> {
        @Override
        public RequestAccount answer(Dossier run) {
            return count(run, kind, command -> OperationKind.of(command) == kind, clients);
        }
    }

    private record ReadsOrWrites(boolean reads, String clients)
            implements Question<RequestAccount> {
        @Override
        public RequestAccount answer(Dossier run) {
            OperationKind kind = reads ? OperationKind.READ : OperationKind.WRITE;
            return run.answer(ONLY_READS_AND_WRITES)
                    ? run.answer(new OfKind(kind, clients))
                    : count(
                            run,
                            kind,
                            command ->
                                    !command.locks() && (command instanceof Command.Read) == reads,
                            clients);
        }
    }

    /** Makes an account for each kind of operation that has a latency. */
    public static List<RequestAccount> of(Dossier run) {
        return of(run, "").stream().filter(account -> account.sent.count() > 0).toList();
    }

    /**
     * Makes an account for each kind that a client, group or region offered; the empty name means
     * all.
     */
    public static List<RequestAccount> of(Dossier run, String clients) {
        return (run.answer(ONLY_READS_AND_WRITES)
                        ? Stream.of(OperationKind.READ, OperationKind.WRITE)
                        : Stream.of(OperationKind.values()))
                .map(kind -> run.answer(new OfKind(kind, clients)))
                .filter(account -> account.offered() > 0)
                .toList();
    }

    /**
     * Divides the requests as measures do: plain reads, or all other operations except those on
     * locks.
     */
    public static RequestAccount of(Dossier run, boolean reads, String clients) {
        return run.answer(new ReadsOrWrites(reads, clients));
    }

    /** Gives the account of the reads, which is empty if there were none. */
    public static Optional<RequestAccount> ofReads(Dossier run) {
        return of(run).stream()
                .filter(account -> account.kind == OperationKind.READ)
                .findFirst();
    }

    private static boolean hasOnlyReadsAndWrites(Dossier run) {
        for (Operation request : run.history().operations()) {
            if (!isReadOrWrite(request.command())) {
                return false;
            }
        }
        for (LoadCounts.Skipped request : run.load().skipped()) {
            if (!isReadOrWrite(request.command())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isReadOrWrite(Command command) {
        return command instanceof Command.Read || OperationKind.of(command) == OperationKind.WRITE;
    }

    private static RequestAccount count(
            Dossier run, OperationKind kind, Predicate<Command> commands, String name) {
        LoadCounts load = run.load();
        Predicate<NodeId> clients = load.measuring().clients(name);
        List<Operation> answered = new ArrayList<>();
        List<Operation> timedOut = new ArrayList<>();
        List<Operation> abandoned = new ArrayList<>();
        List<Operation> refused = new ArrayList<>();
        List<Sample> samples = new ArrayList<>();
        List<Operation> unended = new ArrayList<>();
        Predicate<Operation> counts = request -> clients.test(request.client())
                && commands.test(request.command())
                && request.process() != Operation.BEFORE_ALL
                && run.counts(request);
        // With a loop here, Java takes nearly a second of each sweep to compile this method.
        candidates(run, clients).stream()
                .filter(counts)
                .map(run::asRecorded)
                .forEachOrdered(request -> {
                    if (RequestWaits.isPending(request, run)) {
                        unended.add(request);
                        return;
                    }
                    Sample sample = RequestWaits.sample(request, run);
                    samples.add(sample);
                    if (request.ok()) {
                        answered.add(request);
                    } else if (sample.nanos() >= load.client(request.client()).timeoutNanos()) {
                        timedOut.add(request);
                    } else {
                        (request.outcome() == Outcome.INFO ? abandoned : refused).add(request);
                    }
                });
        Quantiles ended = new Quantiles(samples);
        List<Operation> overdue = overdue(unended, ended.answered(), samples.size(), run);
        abandoned.addAll(overdue);
        int pending = unended.size() - overdue.size();
        Quantiles sent = ended.plus(overdue.stream()
                .map(operation -> RequestWaits.sample(operation, run))
                .toList());

        return new RequestAccount(
                kind,
                answered,
                timedOut,
                abandoned,
                refused,
                pending,
                sent,
                sent.plus(SkippedRequests.estimates(run, commands, clients)));
    }

    /**
     * The operations to examine: only those of one client if just one matches, which saves a pass
     * over the whole history.
     */
    private static List<Operation> candidates(Dossier run, Predicate<NodeId> clients) {
        List<NodeId> some =
                run.byClient().keySet().stream().filter(clients).limit(2).toList();
        return some.size() == 1
                ? run.byClient().getOrDefault(some.getFirst(), List.of())
                : run.history().operations();
    }

    /**
     * The open operations that waited far longer than any answer of their kind took; all of them if
     * they are a growing backlog.
     */
    private static List<Operation> overdue(
            List<Operation> unended, Quantiles answerTimes, int ended, Dossier run) {
        if (unended.isEmpty() || answerTimes.count() < FEWEST) {
            return List.of();
        }

        boolean backlog = unended.size() > FEWEST
                && MANY_PENDING_ONE_IN * unended.size() >= ended + unended.size()
                && RequestWaits.waitNanos(unended.getFirst(), run.endNanos())
                        > OVERDUE_FACTOR * answerTimes.meanMillis() * SimTime.MILLI;
        return unended.stream()
                .filter(operation -> backlog
                        || RequestWaits.waitNanos(operation, run.endNanos())
                                > OVERDUE_FACTOR * answerTimes.max().nanos())
                .toList();
    }

    /** The number of all requests that were due. */
    public long offered() {
        return due.count() + pending;
    }

    /** The number of requests that a client with a rate did not send, since it was busy. */
    public long skipped() {
        return due.count() - sent.count();
    }

    /** Whether a client waited for any request to the end. */
    public boolean measured() {
        return sent.count() > refused.size();
    }

    /** All requests that were sent, except pending ones. */
    public Stream<Operation> requests() {
        return Stream.of(answered, timedOut, abandoned, refused).flatMap(List::stream);
    }

    /** Lists the requests that got not even a refusal. */
    public List<Operation> unanswered() {
        return Stream.concat(timedOut.stream(), abandoned.stream()).toList();
    }

    /**
     * Lists the requests that were overdue when the run ended, and might have been answered later.
     */
    public List<Operation> unfinished() {
        return abandoned.stream()
                .filter(operation -> operation.returnedNanos() == SimTime.NEVER)
                .toList();
    }

    /** The words for what happened to the requests that did not succeed. */
    public String fate() {
        return fate(Stream.of(this));
    }

    /** Tells what became of the requests of several kinds or variants together. */
    public static String fate(Stream<RequestAccount> accounts) {
        List<RequestAccount> all = accounts.toList();
        if (all.stream()
                .allMatch(account -> account.abandoned.isEmpty() && account.refused.isEmpty())) {
            return "timed out";
        }
        if (all.stream().allMatch(account -> account.unanswered().isEmpty())) {
            return "failed";
        }
        // A client gives up before its timeout only on a refusal or an error.
        return all.stream()
                        .allMatch(account -> account.refused.isEmpty()
                                && account.abandoned.size()
                                        == account.unfinished().size())
                ? "got no answer"
                : "got no result";
    }

    /** {@code 190 of 535 reads timed out}; empty if all succeeded. */
    public Optional<String> losses() {
        long lost = sent.count() - answered.size();
        return lost == 0
                ? Optional.empty()
                : Optional.of(Digits.grouped(lost) + " of "
                        + Counts.grouped(sent.count(), kind.noun()) + " "
                        + (unfinished().size() > FEWEST
                                ? "had not succeeded when the run ended"
                                : fate()));
    }
}
