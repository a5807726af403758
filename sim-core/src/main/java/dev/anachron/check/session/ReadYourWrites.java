package dev.anachron.check.session;

import dev.anachron.base.Value;
import dev.anachron.check.AbstractChecker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;
import dev.anachron.subject.Promise;

/**
 * Read your writes (Terry and others, 1994): after a client's write was acknowledged, its reads
 * return this write or a newer one. Writes of unknown outcome do not count.
 */
public final class ReadYourWrites extends AbstractChecker {
    public ReadYourWrites() {
        super(
                Promise.READ_YOUR_WRITES,
                "A client never reads an older version of an object than it has written itself.");
    }

    @Override
    public Verdict check(Dossier part) {
        Dependencies deps = Dependencies.of(part);
        Verdict byValue = OrderChecker.byVersionsAndAnswers(deps, SeenBySession::readYourWrites);
        return new ReadsGoBack(part, ReadYourWrites::wrote)
                .verdict("no client read what it had written.", byValue);
    }

    private static boolean wrote(Operation operation) {
        return !operation.isRead() && !operation.value().equals(Value.of(false));
    }
}
