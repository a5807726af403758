package dev.anachron.plugin;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The parts of the JDK and of Anachron that a student's Java may use, as class files name them.
 * None reaches a file, the network, a thread, the environment or reflection. The build keeps all
 * those out of {@code spi} and {@code base}.
 */
final class AllowedMembers {
    /** All their members are allowed, unless refused below. Only these types may be extended. */
    private static final Pattern TYPES = anyOf("""
            java/lang/(Object|String(Builder|Buffer)?|CharSequence|Appendable|Character|Boolean|Byte|Short|Integer|Long|Float|Double)
            java/lang/(Number|Void|(Strict)?Math|Enum|Record|Comparable|Iterable|Runnable|Cloneable|AutoCloseable)
            java/lang/(Throwable|StackTraceElement|\\w*Exception|\\w*Error|annotation/Annotation)
            java/util/(Abstract\\w+|Array(s|List|Deque)|BitSet|Collections?|Comparator|Deque|Enum(Map|Set|eration)|Hashtable)(\\$\\w+)?
            java/util/((Linked|Identity)?Hash(Map|Set)|(List|Primitive)?Iterator|(Linked)?List|Map|(Priority)?Queue|Set|Stack|Vector)(\\$\\w+)?
            java/util/((Navigable|Sorted|Sequenced|Tree)(Map|Set|Collection)|Objects|Optional\\w*|RandomAccess|\\w+SummaryStatistics|\\w+Exception)
            java/util/(String(Joiner|Tokenizer)|(Splittable)?Random|random/RandomGenerator|Locale|UUID|Base64|HexFormat|zip/CRC32)(\\$\\w+)?
            java/(math|util/function|util/regex)/\\w+
            java/util/stream/((Base|Int|Long|Double)?Stream|Collectors?|Gatherers?)(\\$\\w+)?
            java/util/concurrent/(Callable|Concurrent(Navigable)?Map|Concurrent(Linked|SkipList)\\w+|CopyOnWrite\\w+|\\w*Blocking(Queue|Deque)|\\w+Exception)
            java/util/concurrent/atomic/(Atomic(Integer|Long|Boolean|Reference)(Array)?|(Long|Double)Adder)
            java/util/concurrent/locks/(Reentrant)?(ReadWrite)?Lock(\\$\\w+)?
            java/io/(Serializable|Closeable|(Unchecked)?IOException|(String|Buffered)?(Reader|Writer)|(ByteArray|Data)?(In|Out)putStream)
            java/(nio/Byte(Buffer|Order)|nio/charset/(StandardCharsets|Charset)|security/MessageDigest|text/(Decimal|Number)Format|time/(Duration|Instant)|time/temporal/ChronoUnit)
            dev/anachron/((spi|base)/[\\w$]+|program/JavaProgram)
            """);

    /**
     * Allowed members of other types; a method is followed by its descriptor. ConcurrentHashMap's
     * methods that first take a long use threads.
     */
    private static final Pattern MEMBERS = anyOf("""
            \\[.*\\.clone\\(.*
            java/lang/Class\\.(get(Simple|Type|Canonical)?Name|desiredAssertionStatus|isInstance|isAssignableFrom|cast)\\(.*
            java/lang/System\\.(out|err|(arraycopy|lineSeparator|identityHashCode)\\(.*)
            java/(io/Print(Stream|Writer)|lang/IO)\\.(print|println|printf|format|append|write|flush)\\(.*
            java/io/PrintWriter\\.<init>\\(Ljava/io/(Writer|OutputStream);.*
            java/util/Scanner\\.(<init>\\(Ljava/lang/String;.*|[a-z].*)
            java/util/concurrent/ConcurrentHashMap(\\$KeySetView)?\\.[\\w<>]+\\((?!J).*
            java/util/concurrent/TimeUnit\\.([A-Z]+|(to\\w+|convert|valueOf|values|ordinal|name)\\(.*)
            """);

    private static final Pattern REFUSED = anyOf("""
            java/lang/(Integer\\.getInteger|Long\\.getLong|Boolean\\.getBoolean)
            java/time/Instant\\.now
            java/util/(Locale\\.setDefault|Arrays\\.parallel\\w+|stream/Gatherers\\.mapConcurrent)
            """);

    private static final Pattern REFUSED_EVERYWHERE =
            Pattern.compile("parallel(Stream|Multiply)?\\(.*|wait\\((J|JI)?\\)V");

    /** Advice for a refused member, by a pattern of its name. The first match applies. */
    private static final List<Map.Entry<String, String>> REPLACEMENTS = List.of(
            Map.entry(
                    "java.*Random",
                    "use the node's random numbers: random(least, most) or context.random()"),
            Map.entry(
                    "Logger|logging/",
                    "use the node's log: System.out, or out.log(level, text) in a Protocol"),
            Map.entry("\\.parallel", "use the sequential method, such as stream()"),
            Map.entry(
                    "Thread|Timer|concurrent/|\\.wait$",
                    "start no threads and never wait; use setTimer"),
            Map.entry(
                    "currentTimeMillis|nanoTime|java/time/|Date|Calendar",
                    "use the node's clock: nowMillis() or context.clock()"),
            Map.entry("Format", "use String.format"),
            Map.entry("\\.(exit|halt)$", "throw an exception"),
            Map.entry("java/net/|Socket", "use send"),
            Map.entry("java/n?io/", "use save for the disk, and System.out for text"),
            Map.entry(
                    "getenv|Property|getInteger|getLong|getBoolean",
                    "use a constant, or context.settings()"),
            Map.entry("Class|reflect/|invoke/", "call your code directly, without reflection"),
            Map.entry("^dev/anachron/", "use only spi, base and JavaProgram of Anachron"));

    private AllowedMembers() {}

    private static Pattern anyOf(String lines) {
        return Pattern.compile(String.join("|", lines.lines().toList()));
    }

    static boolean allowsType(String type) {
        return TYPES.matcher(type).matches();
    }

    static boolean allows(String owner, String name, String descriptor) {
        String member = owner + "." + name;
        return (allowsType(owner) || MEMBERS.matcher(member + descriptor).matches())
                && !REFUSED.matcher(member).matches()
                && !refusesInherited(name, descriptor);
    }

    /** Whether a method is refused in every type, since subtypes have it, too. */
    static boolean refusesInherited(String name, String descriptor) {
        return REFUSED_EVERYWHERE.matcher(name + descriptor).matches();
    }

    static String replacement(String member) {
        return REPLACEMENTS.stream()
                .filter(row -> Pattern.compile(row.getKey()).matcher(member).find())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("use plain Java, such as strings, collections and streams");
    }
}
