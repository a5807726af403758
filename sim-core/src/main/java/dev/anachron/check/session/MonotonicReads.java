package dev.anachron.check.session;

import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.Dependencies;
import dev.anachron.history.Operation;

/**
 * Monotonic reads (Terry and others, 1994): once a client has read a change, its later reads return
 * this change or a newer one. Judged by the versions of the values; reads without a known version
 * are skipped. In a history without any versions, judged by which change each read returned.
 */
public final class MonotonicReads extends AbstractChecker {
    public MonotonicReads() {
        super(
                "monotonic-reads",
                "A client never reads an older version of an object than it has read before.");
    }

    @Override
    public Verdict check(Dossier part) {
        Dependencies on = Dependencies.of(part);
        Verdict byValue = on.byVersionsAndAnswers(SeenBySession::monotonicReads);
        return on.knowledge().byStore()
                ? ReadsGoBack.judge(
                        part, Operation::isRead, "no client read the same object twice.", byValue)
                : byValue;
    }
}
