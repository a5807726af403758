package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.CountedErrors;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.ProofRoles;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Violation;
import dev.anachron.history.Operation;
import dev.anachron.subject.Family;
import dev.anachron.subject.Gravity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts how often a client was told that it had created an object, such as a user name, that
 * another client had got too.
 */
public final class DoubleClaims extends AbstractMeasure implements CountedErrors {
    public DoubleClaims() {
        super(
                "double-claims",
                Family.NONE,
                MeasureWording.count(
                        "double claim(s)",
                        "# claim(s) succeeded for a name that was already taken"),
                "How many times a client was told that it had created an object when another client had been"
                        + " told the same.");
    }

    @Override
    public Gravity gravity() {
        return Gravity.DOUBLE_EFFECT;
    }

    @Override
    public double measure(Dossier run) {
        Map<String, List<Claim>> claims = claims(run);
        return claims.isEmpty()
                ? Double.NaN
                : claims.values().stream().mapToInt(rivals -> rivals.size() - 1).sum();
    }

    /** A client's claim, and the read that had told it that the name was free; null for none. */
    private record Claim(@Nullable Operation looked, Operation took) {}

    /** By name, all claims to it. */
    private static Map<String, List<Claim>> claims(Dossier run) {
        Map<NodeId, Map<String, Operation>> foundNothing = new LinkedHashMap<>();
        Map<String, Operation> created = new LinkedHashMap<>();
        Map<String, List<Claim>> claims = new LinkedHashMap<>();
        for (Operation operation : run.history().operations()) {
            if (!operation.ok()) {
                continue;
            }
            String key = operation.command().key();
            Map<String, Operation> free =
                    foundNothing.computeIfAbsent(operation.client(), _ -> new LinkedHashMap<>());
            if (operation.isRead() && Value.NIL.equals(operation.value())) {
                free.put(key, operation);
            } else if (operation.isRead()) {
                free.remove(key);
            } else {
                Operation looked = free.remove(key); // from now on it knows that the name is taken
                boolean writesBlindly = run.load().client(operation.client()).blind();
                if (isClaim(operation, looked != null && !writesBlindly)) {
                    List<Claim> all = claims.computeIfAbsent(key, _ -> new ArrayList<>());
                    Operation first = created.get(key);
                    if (all.isEmpty() && first != null && !first.sameClient(operation)) {
                        all.add(new Claim(null, first));
                    }
                    if (all.stream().noneMatch(claim -> claim.took().sameClient(operation))) {
                        all.add(new Claim(looked, operation));
                    }
                } else if (operation.command() instanceof Command.Write) {
                    // The first write is a claim, too, even if its client did not look.
                    created.putIfAbsent(key, operation);
                }
            }
        }
        return claims;
    }

    @Override
    public List<Operation> errors(Dossier run) {
        return claims(run).values().stream()
                .flatMap(rivals -> rivals.stream().skip(1))
                .map(Claim::took)
                .sorted(Comparator.comparingInt(Operation::id))
                .toList();
    }

    @Override
    public List<Evidence> example(Dossier run) {
        return claims(run).values().stream()
                .filter(rivals -> rivals.size() > 1)
                .min(Comparator.comparingInt(rivals -> rivals.get(1).took().id()))
                .map(rivals -> example(rivals.get(0), rivals.get(1)))
                .orElse(List.of());
    }

    private static List<Evidence> example(Claim first, Claim second) {
        String name = first.took().command().key();
        List<Evidence> steps = new ArrayList<>();
        for (Claim claim : List.of(first, second)) {
            Operation looked = claim.looked();
            if (looked != null) {
                String text = looked.client().owner() + " asked for " + name
                        + " and was told that it was free.";
                steps.add(new Evidence(looked.id(), looked.returnedNanos(), text));
            }
            Operation took = claim.took();
            String text = took.client().owner() + " took " + name + ", which was acknowledged.";
            steps.add(new Evidence(took.id(), took.returnedNanos(), text));
        }
        steps.sort(Comparator.comparingLong(Evidence::atNanos));
        return steps;
    }

    /**
     * Whether an operation claims a name: a write after a read that found nothing, or a conditional
     * write that took effect.
     */
    private static boolean isClaim(Operation operation, boolean foundNothing) {
        return operation.command() instanceof Command.PutIfAbsent
                ? operation.value().equals(Value.of(true))
                : operation.command() instanceof Command.Write && foundNothing;
    }

    @Override
    public Violation violation(Dossier run, String clients) {
        return ProofRoles.conflict(
                Violation.Conflict.Kind.DOUBLE_CLAIM, ProofRoles.operations(example(run), run));
    }
}
