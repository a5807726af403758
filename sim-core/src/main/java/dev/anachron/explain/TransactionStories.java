package dev.anachron.explain;

import dev.anachron.check.Dossier;
import java.util.List;
import dev.anachron.check.Verdict;

/** Chooses the story for a run of transactions. */
public final class TransactionStories {
private TransactionStories() {}

/** Empty if a general story is better. */
static List<Claim> of(String subject, Verdict verdict, Dossier run, Causes causes) { return List.of(); }

/** Whether this measure has a story about transactions. */
public static boolean explains(String measure, Dossier run) { return false; }

/** How the transactions of a short run met, whether or not a promise broke; empty for other runs. */
public static List<Claim> ofScript(Dossier run) { return List.of(); }
}
