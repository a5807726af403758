package dev.anachron.engine.loop;

/** Something that happens at an instant of virtual time. */
public interface Event {
    void happen();

    /** For messages to people: {@code the timer ElectionTimeout of n1}. */
    String text();
}
