package dev.anachron.store;

import dev.anachron.trace.TraceEvent;

/** Writes events and reads them back, without a file. */
final class RoundTrip {
    private final Encoder encoder;
    private final Decoder decoder;

    RoundTrip(Words words) {
        this.encoder = new Encoder(new Bytes(words, 0));
        this.decoder = new Decoder(new Cursor(words));
    }

    TraceEvent copy(TraceEvent event) {
        encoder.out.length = 0;
        encoder.take(event);
        decoder.in.over(encoder.out.array, encoder.out.length);
        return decoder.next();
    }
}
