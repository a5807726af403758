package dev.anachron.export;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.result.Content;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Writes Plume's text format, which AWDIT also reads: {@code r(key,value,session,transaction)} and
 * {@code w(…)} for registers, one session after the other. After an operation of unknown outcome, a
 * client continues in a new session, since that operation may take effect later. All values are
 * whole numbers: objects are numbered in alphabetical order, and the values of each from 1 in the
 * order of writing; 0 is the initial value. Each operation is a transaction of its own, and -1 is
 * the transaction of a failed write. Writes of unknown outcome are included only if they were read.
 */
final class PlumeText {
    private final Run run;
    private final PlumeLines lines;
    private final Map<String, Map<String, Integer>> valueNumbers = new TreeMap<>();
    private final Map<String, Set<Value>> valuesRead = new TreeMap<>();

    private PlumeText(Run run) {
        this.run = run;
        this.lines = new PlumeLines(
                Ranks.among(run.history().keys().stream()),
                Ranks.among(run.history().operations().stream().map(Operation::process)));
        run.history()
                .reads()
                .forEach(operation -> valuesRead
                        .computeIfAbsent(operation.command().key(), key -> new HashSet<>())
                        .add(operation.value()));
    }

    static Content of(Run run) throws NotExportableException {
        if (IsolationChecker.judges(run.history())) {
            return TransactionsPlume.of(run);
        }
        PlumeText plume = new PlumeText(run);
        for (Operation operation : run.history().operations()) {
            Command command = operation.command();
            if (!(command instanceof Command.Read || command instanceof Command.Write)) {
                throw new NotExportableException("Plume's text has reads and writes only; "
                        + operation.text() + " is neither");
            }
            plume.numberValue(command);
        }
        return Content.lines(plume::write);
    }

    private void numberValue(Command command) throws NotExportableException {
        if (command instanceof Command.Write write) {
            Map<String, Integer> known =
                    valueNumbers.computeIfAbsent(write.key(), key -> new TreeMap<>());
            if (known.putIfAbsent(write.value().text(), known.size() + 1) != null) {
                throw new NotExportableException("Plume's text tells writes by their values, but "
                        + write.value().text() + " was written to " + write.key() + " twice");
            }
        }
    }

    private void write(Writer out) throws IOException {
        List<Operation> bySession = new ArrayList<>(run.history().operations());
        bySession.sort(Comparator.comparingInt(Operation::process));
        for (Operation operation : bySession) {
            if (isExported(operation)) {
                out.append(line(operation));
            }
        }
    }

    private boolean isExported(Operation operation) {
        if (operation.command() instanceof Command.Write write
                && operation.outcome() == Outcome.INFO) {
            return valuesRead.getOrDefault(write.key(), Set.of()).contains(write.value());
        }
        return operation.ok() || !operation.isRead();
    }

    private String line(Operation operation) {
        String key = operation.command().key();
        Value value = operation.command() instanceof Command.Write write
                ? write.value()
                : operation.value();
        Map<String, Integer> written = valueNumbers.getOrDefault(key, Map.of());
        // A value that was never written needs a new number, because 0 means the initial value.
        int number = written.getOrDefault(
                value.text(), value.equals(Value.NIL) ? 0 : written.size() + 1);
        boolean failed = operation.outcome() == Outcome.FAIL;
        return lines.line(operation, failed, !operation.isRead(), key, number);
    }
}
