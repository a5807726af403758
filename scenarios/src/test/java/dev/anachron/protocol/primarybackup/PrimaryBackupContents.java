package dev.anachron.protocol.primarybackup;

import dev.anachron.spi.Node;
import dev.anachron.truth.Contents;

import java.util.List;

/** Reads the log of a primary or backup. */
public final class PrimaryBackupContents {
    private PrimaryBackupContents() {}

    public static Contents of(Node node) {
        Replica replica = Contents.field(node, "replica", Replica.class);
        List<Contents.Entry> entries = replica.log.between(1, replica.log.lastPosition()).stream()
                .map(PrimaryBackupContents::entry)
                .toList();
        return new Contents.Log(
                replica.epoch(), replica.role() instanceof Primary, entries, (int) replica.done());
    }

    private static Contents.Entry entry(Entry entry) {
        return switch (entry.content()) {
            case Entry.Change change ->
                new Contents.Entry(entry.version(), change.client(), change.serial());
            case Entry.EpochBegins _ -> new Contents.Entry(entry.version(), null, 0);
        };
    }
}
