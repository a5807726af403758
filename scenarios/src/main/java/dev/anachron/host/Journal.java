package dev.anachron.host;

import dev.anachron.spi.Durable;
import dev.anachron.spi.Outbox;

import java.util.ArrayList;
import java.util.List;

/** A node's disk, as a list of objects. A crash loses what was written and not flushed. */
public final class Journal {
    private final Outbox out;
    private final FieldText text;
    private final List<Durable> saved;
    private final ClassLoader release;
    private final List<Foreign> unflushed = new ArrayList<>();

    Journal(Outbox out, FieldText text, List<Durable> saved, ClassLoader release) {
        this.release = release;
        this.out = out;
        this.text = text;
        this.saved = saved;
    }

    /** Appends an object. It is not copied, so it must not change afterwards. */
    public void write(Object record) {
        unflushed.add(new Foreign(text, record, release));
    }

    /**
     * Saves what was written. Messages that were sent before leave first, and later ones wait for
     * the disk.
     */
    public void flush() {
        unflushed.forEach(out::save);
        unflushed.clear();
    }

    /** What the disk kept from earlier processes, oldest first. */
    public List<Object> recovered() {
        return saved.stream()
                .filter(Foreign.class::isInstance)
                .map(record -> ((Foreign) record).objectFor(release))
                .toList();
    }
}
