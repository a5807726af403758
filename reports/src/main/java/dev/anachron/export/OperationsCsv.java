package dev.anachron.export;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.StoredText;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.check.staleness.ReadStaleness;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.result.Content;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes one operation per line (RFC 4180) after a line of names. Unknown values are empty. Times
 * are nanoseconds from the start of the run.
 */
final class OperationsCsv {
    private static final String NAMES =
            "id,client,process,f,key,argument,invokedNanos,returnedNanos,"
                    + "outcome,value,version,servedBy,stalenessNanos,missedWrites\r\n";

    private OperationsCsv() {}

    static Content of(Run run) {
        return Content.lines(out -> {
            out.append(NAMES);
            Map<Integer, ReadStaleness> reads = new HashMap<>();
            Staleness.of(new Dossier(run.history(), run.trace()))
                    .forEach(read -> reads.put(read.read().id(), read));
            for (Operation operation : run.history().operations()) {
                out.append(line(operation, reads.get(operation.id())));
            }
        });
    }

    private static String line(Operation operation, @Nullable ReadStaleness read) {
        boolean never = operation.returnedNanos() == SimTime.NEVER;
        NodeId servedBy = operation.servedBy();
        return Csv.row(List.of(
                Integer.toString(operation.id()),
                operation.client().name(),
                Integer.toString(operation.process()),
                operation.command().function(),
                operation.command().key(),
                operation.command().argument(),
                Long.toString(operation.invokedNanos()),
                never ? "" : Long.toString(operation.returnedNanos()),
                operation.outcome().text(),
                operation.ok() ? StoredText.of(operation.value()) : "",
                operation.version().equals(Version.NONE)
                        ? ""
                        : operation.version().toString(),
                servedBy == null ? "" : servedBy.name(),
                read == null ? "" : Long.toString(read.staleNanos()),
                read == null ? "" : Integer.toString(read.missedWrites())));
    }
}
