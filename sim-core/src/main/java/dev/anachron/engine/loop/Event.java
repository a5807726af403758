package dev.anachron.engine.loop;

/**
 * Something that happens at an instant of virtual time. It is a class, since Java calls and casts
 * those faster than interfaces.
 */
public abstract class Event {
    public abstract void happen();

    /** For messages to people: {@code the timer ElectionTimeout of n1}. */
    public abstract String text();
}
