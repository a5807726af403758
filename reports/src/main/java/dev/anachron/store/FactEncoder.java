package dev.anachron.store;

import static dev.anachron.store.Layout.*;

import dev.anachron.base.Described;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.store.Layout.Recent;
import dev.anachron.trace.TraceEvent.Noted;

/**
 * Writes the facts that nodes note, for an {@link Encoder}. Several types of facts share a code,
 * and flags select the type, as {@link Layout} lists.
 */
final class FactEncoder {
    private final Encoder encoder;
    private final Bytes out;
    private final Recent recent;

    FactEncoder(Encoder encoder) {
        this.encoder = encoder;
        this.out = encoder.out;
        this.recent = encoder.recent;
    }

    void write(Noted noted) {
        switch (noted.fact()) {
            case Fact.Append append -> proposal(0, append.entry(), append.content(), noted);
            case Fact.Accepted accepted ->
                proposal(TRUE, accepted.proposal(), accepted.value(), noted);
            case Fact.Chosen chosen -> {
                proposal(LATE, chosen.proposal(), chosen.value(), noted);
                encoder.command(
                        chosen.command(), recent.commands, chosen.proposal().position());
            }
            case Fact.Apply apply -> {
                boolean known = remembers(apply.entry(), apply.content());
                begin(APPLY, (known ? KNOWN : 0) | (apply.effective() ? TRUE : 0), noted);
                entry(apply.entry(), apply.content(), known);
                encoder.command(apply.command(), recent.commands, apply.entry().position());
            }
            case Fact.Commit commit -> {
                begin(COMMIT, 0, noted);
                out.signed(commit.index());
            }
            case Fact.Truncate truncate -> {
                begin(TRUNCATE, 0, noted);
                out.signed(truncate.fromIndex());
            }
            case Fact.Recover recover -> {
                begin(RECOVER, 0, noted);
                out.signed(recover.lastIndex());
            }
            case Fact.Snapshot snapshot -> {
                begin(RECOVER, KNOWN | (snapshot.installed() ? TRUE : 0), noted);
                encoder.version(snapshot.last());
            }
            case Fact.SessionEnds ends -> {
                begin(RECOVER, LATE, noted);
                out.text(ends.session());
                out.signed(ends.silentNanos());
                out.signed(ends.timeoutNanos());
            }
            case Fact.Informed informed -> informed(informed, noted);
            case Fact.Written written -> written(written, noted);
            case Fact.Acknowledged acknowledged -> {
                begin(COMMIT, KNOWN, noted);
                encoder.version(acknowledged.version());
            }
            case Fact.Stored stored -> {
                begin(COMMIT, TRUE, noted);
                stored(stored);
            }
            case Fact.Served served -> served(served, noted);
            case Fact.Progress progress -> progress(progress, noted);
            case Fact.Lease lease -> {
                begin(SERVED, TRUE, noted);
                out.text(lease.lock());
                encoder.party(lease.client());
                out.signed(lease.token());
                out.text(lease.change().name());
            }
            case Fact.Event event -> {
                begin(SERVED, KNOWN, noted);
                out.text(event.kind().name());
                encoder.many(event.time().counts(), out::signed);
            }
            case Fact.Role role -> {
                begin(ROLE, role.leads() ? LATE : 0, noted);
                out.text(role.role());
                out.text(role.era());
                out.signed(role.epoch());
                out.text(role.kind().name());
            }
            case Fact.Voted voted -> {
                begin(ROLE, TRUE, noted);
                encoder.party(voted.candidate());
                out.text(voted.era());
                out.signed(voted.epoch());
            }
            case Fact.Ring ring -> {
                begin(ROLE, KNOWN, noted);
                out.text(ring.step().name());
            }
        }
    }

    private void informed(Fact.Informed informed, Noted noted) {
        begin(RECOVER, TRUE, noted);
        out.text(informed.path());
        out.oneByte((informed.children() ? 1 : 0) + (informed.seen() == null ? 0 : 2));
        if (informed.seen() != null) {
            encoder.value(informed.seen());
        }
        encoder.version(informed.at());
    }

    private void written(Fact.Written written, Noted noted) {
        begin(COMMIT, KNOWN | TRUE, noted);
        encoder.version(written.version());
        encoder.party(written.client());
        encoder.command(written.command(), recent.commands, written.version().position());
        encoder.value(written.value());
        out.natural(written.madeOf() == null ? 0 : written.madeOf().size() + 1);
        if (written.madeOf() != null) {
            written.madeOf().forEach(encoder::version);
        }
        out.natural(written.past() == null ? 0 : 1);
        if (written.past() != null) {
            ClientMessages.write(written.past(), encoder);
        }
    }

    private void served(Fact.Served served, Noted noted) {
        begin(SERVED, 0, noted);
        encoder.party(served.client());
        out.signed(served.serial());
        encoder.tokens.write(served.how());
        out.signed(served.heard().size());
        for (Fact.Served.Heard heard : served.heard()) {
            encoder.party(heard.replica());
            encoder.version(heard.version());
        }
    }

    private void progress(Fact.Progress progress, Noted noted) {
        int stage = switch (progress.stage()) {
            case RUNS -> 0;
            case COMMITTED -> LATE;
            case ABORTED -> TRUE;
        };
        begin(TRUNCATE, KNOWN | stage, noted);
        encoder.party(progress.client());
        out.signed(progress.serial());
        encoder.tokens.write(progress.what());
        encoder.value(progress.answer());
        out.natural(progress.waitNanos());
    }

    private void begin(int kind, int flags, Noted noted) {
        encoder.head(kind, flags, noted);
        encoder.party(noted.node());
    }

    private void proposal(int flag, Version at, Described value, Noted noted) {
        boolean known = remembers(at, value);
        begin(APPEND, flag | (known ? KNOWN : 0), noted);
        entry(at, value, known);
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private boolean remembers(Version entry, Described content) {
        return recent.contents[Recent.slot(entry.position())] == content; // the very object
    }

    private void entry(Version entry, Described content, boolean known) {
        encoder.version(entry);
        if (!known) {
            encoder.tokens.write(content);
            recent.contents[Recent.slot(entry.position())] = content;
        }
    }

    void stored(Fact.Stored stored) {
        encoder.version(stored.version());
        out.text(stored.holding().name());
        Fact.Stored.Content content = stored.content();
        out.natural(content == null ? 0 : 1);
        if (content != null) {
            out.text(content.key());
            encoder.value(content.value());
        }
    }
}
