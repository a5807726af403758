package dev.anachron.base;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches a description, at any depth, for a named number, such as the term in
 * {@code AppendEntries term=3 […]}, or for a key. So code can read a message without knowing its
 * protocol.
 */
public final class DescriptionSearch extends SimpleDescriptionVisitor {
    private final String name;
    private final LongPredicate wanted;
    private final String key;
    private boolean found;
    private OptionalLong number = OptionalLong.empty();
    private Predicate<Version> wantedVersion = version -> false;
    private @Nullable Predicate<Value> wantedValue;

    private DescriptionSearch(String name, LongPredicate wanted, String key) {
        this.name = name;
        this.wanted = wanted;
        this.key = key;
    }

    /** Whether the description contains {@code name=number}. */
    public static boolean saysNumber(Described described, String name, long number) {
        return new DescriptionSearch(name, value -> value == number, "").searchIn(described);
    }

    /** The first number with this name. */
    public static OptionalLong number(Described described, String name) {
        DescriptionSearch search = new DescriptionSearch(name, value -> true, "");
        search.searchIn(described);
        return search.number;
    }

    /** Whether the description contains this key. */
    public static boolean saysKey(Described described, String key) {
        return new DescriptionSearch("", value -> false, key).searchIn(described);
    }

    /** Whether the description contains this version, with or without a name. */
    public static boolean saysVersion(Described described, Version wanted) {
        return saysVersion(described, wanted::equals);
    }

    /** Whether the description contains a version that {@code wanted} accepts. */
    public static boolean saysVersion(Described described, Predicate<Version> wanted) {
        DescriptionSearch search = new DescriptionSearch("", value -> false, "");
        search.wantedVersion = wanted;
        return search.searchIn(described);
    }

    /**
     * Whether the description contains this item in an object's state. An item that a command names
     * does not count.
     */
    public static boolean holdsItem(Described described, Value item) {
        DescriptionSearch search = new DescriptionSearch("", value -> false, "");
        search.wantedValue = value -> value.equals(item) || Value.items(value).contains(item);
        return search.searchIn(described);
    }

    /** Whether the description is a value with siblings, or contains one in an object's state. */
    static boolean holdsSiblings(Described described) {
        DescriptionSearch search = new DescriptionSearch("", value -> false, "");
        search.wantedValue = Value.Siblings.class::isInstance;
        search.value(described);
        return search.found;
    }

    private boolean searchIn(Described described) {
        described.describe(this);
        return found;
    }

    @Override
    public Description put(String givenName, long value) {
        if (!found && givenName.equals(name) && wanted.test(value)) {
            found = true;
            number = OptionalLong.of(value);
        }
        return this;
    }

    @Override
    public Description key(String givenName) {
        found |= givenName.equals(key);
        return this;
    }

    @Override
    public Description assign(String givenName, long value) {
        return key(givenName);
    }

    @Override
    public Description assign(String givenName, long value, long other) {
        return key(givenName);
    }

    @Override
    public Description value(Described other) {
        if (wantedValue != null && other instanceof Value value) {
            found |= wantedValue.test(value);
        } else if (wantedValue == null || !(other instanceof Command)) {
            other.describe(this);
        }
        return this;
    }

    @Override
    public Description assign(String givenName, Value value) {
        return wantedValue != null ? value(value) : super.assign(givenName, value);
    }

    @Override
    public Description list(List<? extends Described> items) {
        items.forEach(this::value);
        return this;
    }

    @Override
    public Description put(String givenName, String givenText) {
        return this;
    }

    @Override
    public Description put(String givenName, Version value) {
        return value(value);
    }

    @Override
    public Description value(Version value) {
        found |= !value.equals(Version.NONE) && wantedVersion.test(value);
        return this;
    }

    @Override
    public Description operation(NodeId client, long serial) {
        return this;
    }
}
