package dev.anachron.host;

import dev.anachron.base.Described;
import dev.anachron.base.StoredText;
import dev.anachron.spi.Message;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Describes objects of a library by their fields, for traces and hashes. The text is the same in
 * every process: fields, sets and maps are sorted, and no {@code toString} of the library is
 * called. Null fields are left out.
 */
public final class FieldText {
    /** Simple names of classes, and all fields. */
    public static final FieldText PLAIN = new FieldText(name -> name, Set.of());

    /** Deeper objects, and further items of a collection, are shown as a checksum of their text. */
    private static final int SHOWN_DEPTH = 4;

    /** Still deeper ones are left out, which ends cycles. */
    private static final int HASHED_DEPTH = 8;

    private static final int SHOWN_ITEMS = 8;

    private final UnaryOperator<String> typeNames;
    private final Set<String> omitted;

    private final ClassValue<List<Field>> fields = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(
                            type, ancestor -> !isOfJava(ancestor), Class::getSuperclass)
                    .flatMap(ancestor -> Stream.of(ancestor.getDeclaredFields()))
                    .filter(field -> !field.isSynthetic()
                            && !Modifier.isStatic(field.getModifiers())
                            && !Modifier.isTransient(field.getModifiers())
                            && !omitted.contains(field.getName())
                            && field.trySetAccessible())
                    .sorted(Comparator.comparing(Field::getName))
                    .toList();
        }
    };

    private final ClassValue<String> types = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return type.isSynthetic() || type.isAnonymousClass()
                    ? "Object"
                    : typeNames.apply(type.getSimpleName());
        }
    };

    private FieldText(UnaryOperator<String> typeNames, Set<String> omitted) {
        this.typeNames = typeNames;
        this.omitted = omitted;
    }

    /**
     * Changes the simple names of classes. The results are the types of messages that faults name.
     */
    public FieldText naming(UnaryOperator<String> names) {
        return new FieldText(names, omitted);
    }

    /** Leaves out the fields with these names, too. */
    public FieldText without(String... names) {
        return new FieldText(
                typeNames,
                Stream.concat(omitted.stream(), Stream.of(names))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** The text without the type. */
    String content(Object object) {
        if (object instanceof Message message) {
            String text = StoredText.of(message);
            return (text.startsWith(message.type())
                            ? text.substring(message.type().length())
                            : text)
                    .strip();
        }
        return hasOwnFields(object) ? fields(object, 1) : text(object, 1);
    }

    /** The object with its type, such as {@code Vote{granted=true term=3}}. */
    public String of(@Nullable Object object) {
        return text(object, 0);
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    static boolean isOfJava(Class<?> type) {
        return type.getClassLoader() == null
                || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private static boolean hasOwnFields(Object object) {
        return !isOfJava(object.getClass())
                && !object.getClass().isArray()
                && !(object instanceof Described
                        || object instanceof Enum<?>
                        || object instanceof Collection<?>
                        || object instanceof Map<?, ?>);
    }

    String type(Object object) {
        return types.get(object.getClass());
    }

    private String text(@Nullable Object object, int depth) {
        return switch (object) {
            case null -> "null";
            case Described described -> StoredText.of(described);
            case Enum<?> constant -> constant.name();
            default -> depth > HASHED_DEPTH ? "…" : contents(object, depth);
        };
    }

    private String contents(Object object, int depth) {
        if (hasOwnFields(object)) {
            String inner = fields(object, depth + 1);
            return type(object) + "{" + (depth > SHOWN_DEPTH ? checksum(inner) : inner) + "}";
        }
        return switch (object) {
            case Set<?> set ->
                list(set.stream().map(item -> text(item, depth + 1)).sorted());
            case Collection<?> items -> list(items.stream().map(item -> text(item, depth + 1)));
            case Map<?, ?> map ->
                list(map.entrySet().stream()
                        .map(entry -> text(entry.getKey(), depth + 1) + "="
                                + text(entry.getValue(), depth + 1))
                        .sorted());
            case byte[] bytes -> checksum(ByteBuffer.wrap(bytes));
            case Optional<?> optional -> text(optional.orElse(null), depth);
            default ->
                object.getClass().isArray()
                        ? list(IntStream.range(0, Array.getLength(object))
                                .mapToObj(i -> text(Array.get(object, i), depth + 1)))
                        : plain(object);
        };
    }

    private String plain(Object object) {
        return switch (object) {
            case ByteBuffer buffer -> checksum(buffer.duplicate());
            case Double number -> digits(number);
            case Float number -> digits(number.doubleValue());
            case OptionalInt optional ->
                optional.isPresent() ? Integer.toString(optional.getAsInt()) : "null";
            case OptionalLong optional ->
                optional.isPresent() ? Long.toString(optional.getAsLong()) : "null";
            case CharSequence _,
                    Number _,
                    Boolean _,
                    Character _,
                    UUID _,
                    TemporalAccessor _,
                    TemporalAmount _ -> object.toString();
            default -> type(object);
        };
    }

    /** Plain digits, at most 16: 1 and 0.3, not 1.0 and 0.30000000000000004. */
    private static String digits(double number) {
        return Double.isFinite(number)
                ? new BigDecimal(number)
                        .round(MathContext.DECIMAL64)
                        .stripTrailingZeros()
                        .toPlainString()
                : Double.toString(number);
    }

    private static String checksum(ByteBuffer bytes) {
        int length = bytes.remaining();
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return length + " bytes #" + Long.toHexString(crc.getValue());
    }

    private static String checksum(String text) {
        return "#" + Integer.toHexString(text.hashCode());
    }

    private static String list(Stream<String> texts) {
        List<String> items = texts.toList();
        if (items.size() <= SHOWN_ITEMS) {
            return items.toString();
        }
        List<String> more = items.subList(SHOWN_ITEMS, items.size());
        return "[" + String.join(", ", items.subList(0, SHOWN_ITEMS)) + " and " + more.size()
                + " more " + checksum(more.toString()) + "]";
    }

    private String fields(Object object, int depth) {
        List<String> texts = new ArrayList<>();
        for (Field field : fields.get(object.getClass())) {
            try {
                Object value = field.get(object);
                if (value != null) {
                    texts.add(field.getName() + "=" + text(value, depth));
                }
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("a field that was opened is closed", e);
            }
        }
        return String.join(" ", texts);
    }
}
