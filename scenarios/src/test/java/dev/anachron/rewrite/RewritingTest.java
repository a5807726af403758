package dev.anachron.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each row of a table is a piece of a library, and what it gives when it runs rewritten in a node.
 */
@Tag("long")
class RewritingTest {
    private static final String LIBRARY = """
            import java.net.*; import java.nio.channels.*; import java.time.*; import java.util.*; import java.util.concurrent.*;
            import java.util.concurrent.locks.*; import java.util.function.*; import java.util.stream.*;
            public class Library {
                static final Random SHARED = new Random();
                static final long LOADED = System.nanoTime() + new Random().nextInt(1);
                enum Role { A, B, C, D, E }
                static class Peer {}
                static class Worker extends Thread { void rest() throws Exception { sleep(5); } }
                static class Promise extends CompletableFuture<String> {}
                static class Dice extends Random {}
                static class Late { static final long NUMBER = new Random().nextLong(); }
                static class Broken { static final int NUMBER = Integer.parseInt("x"); }
                interface Dated { default Supplier<Year> year() { return Year::now; } static Sent<Date> date() { return Date::new; } }
                interface Sent<T> extends Supplier<T>, java.io.Serializable {}
                static class Own { private long at(long a, int b) { return a + b; } BiFunction<Long, Integer, Long> sum() { return this::at; } }
                static Object sent(Sent<?> reference) throws Exception {
                    var bytes = new java.io.ByteArrayOutputStream();
                    new java.io.ObjectOutputStream(bytes).writeObject(reference);
                    return ((Sent<?>) new java.io.ObjectInputStream(new java.io.ByteArrayInputStream(bytes.toByteArray())).readObject()).get();
                }
                %s
            }
            """;

    @TempDir
    Path folder;

    /** Its wall clock shows one second, and its monotonic one 7 ns. */
    private static final class Node implements Environment.Machine {
        final List<String> log = new ArrayList<>();
        private final SplittableRandom random;

        Node(long seed) {
            this.random = new SplittableRandom(seed);
        }

        @Override
        public Instant now() {
            return Instant.ofEpochSecond(1);
        }

        @Override
        public long nanoTime() {
            return 7;
        }

        @Override
        public long nextLong() {
            return random.nextLong();
        }

        @Override
        public boolean keepsLog() {
            return true;
        }

        @Override
        public void log(String level, String text) {
            log.add(level + " " + text);
        }
    }

    private record Piece(Class<?> library, int number) {
        String in(Node node) {
            Object[] result = new Object[1];
            new Environment("n1", node).handle(() -> result[0] = call());
            return String.valueOf(result[0]);
        }

        Object call() {
            try {
                return library.getMethod("piece" + number).invoke(null);
            } catch (InvocationTargetException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw new IllegalStateException(e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new LinkageError(e.getMessage(), e);
            }
        }
    }

    /**
     * A row is an expression or statements with a semicolon, then {@code =>} and what is expected.
     */
    private Stream<DynamicTest> table(String rows, BiConsumer<Piece, String> check)
            throws Exception {
        List<String[]> cells = rows.lines().map(row -> row.split(" +=> ")).toList();
        Class<?> library = compiled(cells.stream().map(row -> row[0]).toList());
        return IntStream.range(0, cells.size())
                .mapToObj(i -> DynamicTest.dynamicTest(
                        cells.get(i)[0],
                        () -> check.accept(
                                new Piece(library, i), cells.get(i)[cells.get(i).length - 1])));
    }

    private Class<?> compiled(List<String> pieces) throws IOException, ClassNotFoundException {
        StringBuilder methods = new StringBuilder();
        for (int i = 0; i < pieces.size(); i++) {
            String code = pieces.get(i);
            methods.append("public static Object piece" + i + "() throws Exception { ")
                    .append(
                            code.endsWith(";")
                                    ? "if (true) { " + code + " } return null;"
                                    : "return " + code + ";")
                    .append(" }\n");
        }
        Path source =
                Files.writeString(folder.resolve("Library.java"), LIBRARY.replace("%s", methods));
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        return new RewritingClassLoader(
                        "test", List.of(folder.toUri().toURL()), getClass().getClassLoader())
                .loadClass("Library");
    }

    @TestFactory
    Stream<DynamicTest> clocksAndOrdersAreTheNodes() throws Exception {
        return table(
                """
                System.nanoTime()                                                      => 7
                ((LongSupplier) System::currentTimeMillis).getAsLong()                 => 1000
                ((Supplier<Instant>) Instant::now).get()                               => 1970-01-01T00:00:01Z
                LocalDateTime.now()                                                    => 1970-01-01T00:00:01
                OffsetDateTime.now(ZoneOffset.ofHours(2))                              => 1970-01-01T02:00:01+02:00
                Clock.systemDefaultZone().millis()                                     => 1000
                new Date().getTime() + Calendar.getInstance().getTimeInMillis()        => 2000
                ((Supplier<LocalDate>) LocalDate::now).get()                           => 1970-01-01
                Optional.of(ZoneOffset.UTC).map(Year::now).get()                       => 1970
                ((Supplier<Date>) Date::new).get().getTime()                           => 1000
                new Dated() {}.year().get()                                            => 1970
                ((Date) sent(Dated.date())).getTime()                                  => 1000
                sent(System::nanoTime) + " " + sent("bound"::length) + " " + sent(() -> 1) => 7 5 1
                new Own().sum().apply(1L, 2)                                           => 3
                BiFunction<Integer, Integer, Set<Integer>> of = Set::of; return of.apply(1, 2) + "" + of.apply(2, 1); => [1, 2][2, 1]
                LOADED                                                                 => 0
                new Random(42).nextInt()                                               => -1170105035
                Random random = new Random(); random.setSeed(42); return random.nextInt(); => -1170105035
                UUID.randomUUID().version() + " " + UUID.randomUUID().variant()        => 4 2
                Set.of(5, 1, 4, 2, 3)                                                  => [5, 1, 4, 2, 3]
                Set.of(new Integer[] {5, 1, 4, 2, 3})                                  => [5, 1, 4, 2, 3]
                Map.of(5, 'a', 1, 'b', 4, 'c', 2, 'd')                                 => {5=a, 1=b, 4=c, 2=d}
                Map.copyOf(Map.ofEntries(Map.entry(5, 0), Map.entry(1, 0), Map.entry(4, 0))) => {5=0, 1=0, 4=0}
                Set.copyOf(List.of(5, 1, 4, 1, 2))                                     => [5, 1, 4, 2]
                new HashSet<>(List.of(Role.E, Role.A, Role.D, Role.B))                 => [E, A, D, B]
                Stream.of(5, 1, 4).collect(Collectors.toCollection(HashSet::new))      => [5, 1, 4]
                Stream.of(5, 1, 4).collect(Collectors.toSet())                         => [5, 1, 4]
                Stream.of(5, 1, 4, 2).collect(Collectors.toUnmodifiableSet())          => [5, 1, 4, 2]
                Stream.of(5, 1).collect(Collectors.toUnmodifiableMap(i -> i, i -> 0))  => {5=0, 1=0}
                Stream.of(5, 2, 1).collect(Collectors.groupingBy(i -> i % 2))          => {1=[5, 1], 0=[2]}
                new HashMap<Integer, Integer>() {{ put(5, 0); put(1, 0); }}            => {5=0, 1=0}
                try { return Set.of(1, 1); } catch (IllegalArgumentException e) { }  return "refused"; => refused
                new Peer().hashCode() == new Peer().hashCode()                         => false
                Peer peer = new Peer(); return System.identityHashCode(peer) == peer.hashCode(); => true
                Executors.newSingleThreadExecutor().isShutdown()                       => false
                ((Supplier<String>) CompletableFuture.completedFuture("done")::join).get() => done
                Callable<String> get = CompletableFuture.completedFuture("done")::get; return get.call(); => done
                new LinkedBlockingQueue<>().poll(0, TimeUnit.SECONDS)                  => null
                CompletableFuture.supplyAsync(() -> 1, Runnable::run).get()            => 1
                """, (piece, expected) -> assertThat(piece.in(new Node(1))).isEqualTo(expected));
    }

    @TestFactory
    Stream<DynamicTest> randomNumbersFollowTheSeed() throws Exception {
        return table(
                """
                new Random().nextLong()
                SHARED.nextGaussian()
                new Dice().nextInt()
                ThreadLocalRandom random = ThreadLocalRandom.current(); return random.nextLong(5, Long.MAX_VALUE);
                ((Supplier<Random>) Random::new).get().nextDouble()
                new SplittableRandom().nextLong()
                new java.security.SecureRandom().nextLong()
                ((Supplier<SplittableRandom>) SplittableRandom::new).get().nextLong()
                ((LongSupplier) ThreadLocalRandom.current()::nextLong).getAsLong()
                Math.random()
                UUID.randomUUID()
                List<Role> all = Arrays.asList(Role.values()); Collections.shuffle(all); return all;
                Late.NUMBER + " " + SHARED.nextInt() + " " + new Peer().hashCode()
                """,
                (piece, _) -> assertThat(piece.in(new Node(1)))
                        .isEqualTo(piece.in(new Node(1)))
                        .isNotEqualTo(piece.in(new Node(2))));
    }

    @TestFactory
    Stream<DynamicTest> whatCannotBeSimulatedIsRefusedAtItsPlace() throws Exception {
        return table(
                """
                new Worker().start();                                          => it starts a thread (Thread.start)
                List.of(new Thread()).forEach(Thread::start);                  => it starts a thread (Thread.start)
                Executors.newCachedThreadPool().execute(() -> {});             => it starts a thread (in a pool)
                new ScheduledThreadPoolExecutor(2).submit(() -> {});           => it starts a thread (in a pool)
                new ThreadPoolExecutor(1, 1, 0, TimeUnit.DAYS, new SynchronousQueue<>()).execute(() -> {}); => it starts a thread
                new Timer()                                                    => it starts a thread (new Timer)
                CompletableFuture.supplyAsync(() -> 1)                         => it starts a thread (CompletableFuture.supplyAsync)
                List.of(1).parallelStream()                                    => it starts a thread (List.parallelStream)
                ((Supplier<Executor>) Executors::newCachedThreadPool).get().execute(() -> {}); => it starts a thread (in a pool)
                ((Runnable) new Worker()::start).run();                        => it starts a thread (Thread.start)
                Optional.of(List.of(1)).map(List::parallelStream)              => it starts a thread
                ((Runnable) IntStream.of(1)::parallel).run();                  => it starts a thread
                ((Supplier<Socket>) Socket::new).get()                         => it opens a socket (new Socket)
                LongStream.of(5).forEach(LockSupport::parkNanos);              => it blocks in LockSupport.parkNanos
                LongStream.generate(System::nanoTime).limit(30_000_000).sum()  => it spins
                new Socket()                                                   => it opens a socket (new Socket)
                ServerSocketChannel.open()                                     => it opens a socket (ServerSocketChannel.open)
                new Worker().rest();                                           => it blocks in Thread.sleep
                synchronized (SHARED) { SHARED.wait(5); } ;                    => it blocks in Object.wait
                LockSupport.parkNanos(5);                                      => it blocks in LockSupport.parkNanos
                new Promise().get(5, TimeUnit.MILLISECONDS)                    => it blocks in Future.get
                new CountDownLatch(1).await(5, TimeUnit.MILLISECONDS)          => it blocks in CountDownLatch.await
                new LinkedBlockingQueue<>().poll(5, TimeUnit.MILLISECONDS)     => it blocks in BlockingQueue.poll
                try { Thread.sleep(5); } catch (Throwable ignored) { } ;       => it blocks in Thread.sleep
                for (int i = 0; i < 30_000_000 && System.nanoTime() < 8; i++) ; => it spins: its loops have turned 20,000,000 times
                IntStream.iterate(0, i -> i + 1).limit(30_000_000).sum()       => it spins
                var both = new ReentrantReadWriteLock(); both.readLock().lock(); both.writeLock().lock(); => it blocks in Lock.lock
                Broken.NUMBER                                                  => a class cannot be initialized: java.lang.NumberFormat
                """,
                (piece, expected) -> assertThatThrownBy(() -> piece.in(new Node(1)))
                        .hasMessageStartingWith(expected)
                        .hasStackTraceContaining("(Library.java:"));
    }

    @TestFactory
    Stream<DynamicTest> linesGoToTheNodesLog() throws Exception {
        return table(
                """
                System.out.println("term " + 3);                                             => [info term 3]
                java.util.logging.Logger.getLogger("a").warning("late");                     => [warn late]
                java.util.logging.Logger.getLogger("a").fine("detail");                      => []
                System.getLogger("a").log(System.Logger.Level.ERROR, "term {0}", 3);         => [error term 3]
                """,
                (piece, expected) -> {
                    Node node = new Node(1);
                    piece.in(node);
                    assertThat(node.log).hasToString(expected);
                });
    }

    @Test
    void outsideOfANodeNothingIsRefused() throws Exception {
        Piece piece = new Piece(
                compiled(List.of("Thread.sleep(0); return System.currentTimeMillis();")), 0);
        assertThat((Long) piece.call()).isGreaterThan(Environment.START.toEpochMilli());
    }
}
