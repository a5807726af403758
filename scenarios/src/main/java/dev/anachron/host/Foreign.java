package dev.anachron.host;

import dev.anachron.base.Description;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;

/** An object of a library as a message, or on the disk. Its text is made once. */
record Foreign(String type, String fields, Object object) implements Message, Durable {
    @Override
    public void describe(Description to) {
        to.word(type);
        if (!fields.isEmpty()) {
            to.value(fields);
        }
    }
}
