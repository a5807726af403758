package dev.anachron.real.system;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.real.process.Sockets;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Executes clients' reads, writes and transactions on one PostgreSQL server, through a pool of JDBC
 * connections. It also creates the tables, reports the server's role, and sorts SQL errors into
 * aborts, unknown outcomes and our own bugs.
 */
final class PostgreSqlClient implements ServerClient {
    static final String USER = "anachron";

    /**
     * The class of SQLSTATE for a rollback: a serialization failure or a deadlock (manual, appendix
     * A).
     */
    private static final String ROLLED_BACK = "40";

    /** The classes for a wrong statement: unsupported feature, cardinality, data, syntax, limit. */
    private static final List<String> OUR_ERRORS = List.of("0A", "21", "22", "42", "54");

    private static final String INSERT =
            "insert into objects (value, key) values (?, ?) on conflict (key) do ";

    private final PGSimpleDataSource source = new PGSimpleDataSource();
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
    /** Null if this server is the primary. */
    private final @Nullable NodeId primary;

    private final Setup setup;

    PostgreSqlClient(int port, String password, @Nullable NodeId primary, Setup setup) {
        this.primary = primary;
        this.setup = setup;
        source.setUrl(
                "jdbc:postgresql://" + Sockets.HOST + ":" + port + "/postgres?sslmode=disable");
        source.setUser(USER);
        source.setPassword(password);
    }

    void createTables() throws IOException {
        rows("""
                set local synchronous_commit = local;
                create table objects (key text primary key, value text, version bigint default 0, writer text default '');
                create table changes (id text)""");
        for (String key : SqlTransaction.initialKeys(setup)) {
            rows(INSERT + "nothing", KeyValueCommands.encode(SqlTransaction.initially(setup)), key);
        }
    }

    boolean hasTables() throws IOException {
        return !rows("select 1 from pg_tables where tablename = 'changes'").isEmpty();
    }

    /** Opens a connection for each client beforehand, as an application's pool does. */
    void openConnections() throws IOException {
        for (int i = 0; i < setup.clients().size(); i++) {
            idle.push(connect());
        }
    }

    int standbys() throws IOException {
        return rows("select pid from pg_stat_replication where state = 'streaming'")
                .size();
    }

    @Override
    public Fact.Role role() throws IOException {
        return rows("select 1 where pg_is_in_recovery()").isEmpty()
                ? new Fact.Role("primary", "timeline", 1, true, RoleKind.LEADER)
                : new Fact.Role("standby", "timeline", 1, false, RoleKind.OTHER);
    }

    @Override
    public int blocked() throws IOException {
        return rows("select pid from pg_locks where not granted").size();
    }

    @Override
    public @Nullable String get(String key, boolean strong) throws IOException {
        if (strong) {
            requirePrimary();
        }
        List<List<String>> found = rows("select value from objects where key = ?", key);
        return found.isEmpty() ? null : found.get(0).get(0);
    }

    @Override
    public void put(String key, String text, String id) throws IOException {
        change(INSERT + "update set value = excluded.value", text, key, id);
    }

    @Override
    public boolean compareAndPut(String key, @Nullable String expected, String text, String id)
            throws IOException {
        return expected == null
                ? change(INSERT + "nothing", text, key, id)
                : change(
                        "update objects set value = ? where key = ? and value = ?",
                        text,
                        key,
                        expected,
                        id);
    }

    private boolean change(String sql, Object... parameters) throws IOException {
        requirePrimary();
        return !rows(
                        "with changed as (" + sql
                                + " returning key) insert into changes select ? from changed returning id",
                        parameters)
                .isEmpty();
    }

    private void requirePrimary() throws RefusedException {
        if (primary != null) {
            throw new RefusedException("the server is a standby", primary);
        }
    }

    @Override
    public Set<String> changes() throws IOException {
        return rows("select id from changes").stream()
                .map(row -> row.get(0))
                .collect(Collectors.toSet());
    }

    @Override
    public Value execute(Request request, Pacing pacing) throws IOException, InterruptedException {
        if (!(request.command() instanceof Command.Transaction transaction)) {
            return KeyValueCommands.execute(request, this);
        }
        AtomicBoolean commits = new AtomicBoolean();
        try {
            return withConnection(connection -> {
                connection.setAutoCommit(false);
                Value actions =
                        new SqlTransaction(connection, request, setup).run(transaction, pacing);
                commits.set(true);
                connection.commit();
                return actions;
            });
        } catch (IOException e) {
            // Only an error during the commit leaves the outcome unknown.
            throw commits.get() || e instanceof RefusedException
                    ? e
                    : new RefusedException(String.valueOf(e.getMessage()), null);
        }
    }

    private List<List<String>> rows(String sql, Object... parameters) throws IOException {
        return withConnection(connection -> Sql.rows(connection, sql, parameters));
    }

    private interface Work<T, E extends Exception> {
        T on(Connection connection) throws SQLException, E;
    }

    private <T, E extends Exception> T withConnection(Work<T, E> work) throws IOException, E {
        Connection pooled = idle.poll();
        Connection connection = pooled == null ? connect() : pooled;
        try {
            return work.on(connection);
        } catch (SQLException e) {
            throw outcome(e);
        } finally {
            release(connection);
        }
    }

    private Connection connect() throws RefusedException {
        try {
            return source.getConnection();
        } catch (SQLException e) {
            throw new RefusedException(message(e), null);
        }
    }

    static IOException outcome(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (OUR_ERRORS.stream().anyMatch(state::startsWith)) {
            throw new IllegalStateException(message(e), e);
        }
        return state.startsWith(ROLLED_BACK)
                ? new AbortedException(message(e))
                : new IOException(message(e), e);
    }

    private static String message(SQLException e) {
        return e.getSQLState() + " "
                + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    private void release(Connection connection) {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
                connection.setAutoCommit(true);
            }
            idle.push(connection);
        } catch (SQLException broken) {
            close(connection);
        }
    }

    @Override
    public void disconnect() {
        for (Connection connection = idle.poll(); connection != null; connection = idle.poll()) {
            close(connection);
        }
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            // The server has closed it already.
        }
    }
}
