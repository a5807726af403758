package dev.anachron.host;

import dev.anachron.base.Description;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;

import org.jspecify.annotations.Nullable;

/**
 * Wraps an object of a hosted library, so that the simulator can send it or save it on a disk. Its
 * text for the trace is made when first needed.
 */
final class Foreign implements Message, Durable {
    private final FieldText text;
    private final Object object;

    /** The loader of the classes of the node that made it. */
    private final ClassLoader release;

    private @Nullable String fields;

    Foreign(FieldText text, Object object, ClassLoader release) {
        this.text = text;
        this.object = object;
        this.release = release;
    }

    /** The object itself, or a copy for a node of another release. */
    Object objectFor(ClassLoader reader) {
        return reader.equals(release) ? object : new FieldCopy(reader).of(object);
    }

    @Override
    public String type() {
        return object instanceof Message own ? own.type() : text.type(object);
    }

    @Override
    public void describe(Description to) {
        if (fields == null) {
            fields = text.content(object);
        }
        to.word(type());
        if (!fields.isEmpty()) {
            to.value(fields);
        }
    }
}
