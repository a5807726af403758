package dev.anachron.spi;

/**
 * Group commit (DeWitt and others, "Implementation techniques for main memory database systems",
 * 1984). The engine does it for every protocol that lists this setting.
 */
public final class GroupCommit {
    public static final Setting SETTING = Setting.flag(
            "group-commit",
            "false",
            "Whether all writes that wait for a node share one flush, and their messages leave together after it.");

    private GroupCommit() {}

    /** A protocol's own setting of the same name does not count. */
    public static boolean isOn(Protocol protocol, Settings settings) {
        return settings.has(SETTING.name())
                && protocol.settings().contains(SETTING)
                && settings.flag(SETTING.name());
    }
}
