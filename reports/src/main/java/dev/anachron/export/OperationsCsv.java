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

    private static String line(Operation o, @Nullable ReadStaleness read) {
        boolean never = o.returnedNanos() == SimTime.NEVER;
        NodeId servedBy = o.servedBy();
        return Csv.row(List.of(
                Integer.toString(o.id()),
                o.client().name(),
                Integer.toString(o.process()),
                o.command().function(),
                o.command().key(),
                o.command().argument(),
                Long.toString(o.invokedNanos()),
                never ? "" : Long.toString(o.returnedNanos()),
                o.outcome().text(),
                o.ok() ? StoredText.of(o.value()) : "",
                o.version().equals(Version.NONE) ? "" : o.version().toString(),
                servedBy == null ? "" : servedBy.name(),
                read == null ? "" : Long.toString(read.staleNanos()),
                read == null ? "" : Integer.toString(read.missedWrites())));
    }
}
