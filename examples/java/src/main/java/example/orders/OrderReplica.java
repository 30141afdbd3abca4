package example.orders;

import io.quorate.apps.log.client.LogPosition;
import io.quorate.sdk.Log;
import io.quorate.sdk.LogConsumer;
import io.quorate.sdk.ProvenEntry;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * One of several replicas of a service that copy a log into one database, each order once. The database has the tables
 * {@code orders (text)} and {@code positions (log, last)}, where the log's row begins with the position {@code 0}.
 */
final class OrderReplica {
    private final Log log;
    private final Connection database;
    private LogConsumer consumer;

    OrderReplica(Log log, Connection database) throws SQLException {
        this.log = log;
        this.database = database;
        database.setAutoCommit(false);
        this.consumer = log.follow(storedPosition());
    }

    /** Waits up to a minute for new orders, and returns how many this replica has copied. After an exception, create a new replica. */
    int copyNext() throws SQLException {
        LogPosition before = consumer.position();
        List<ProvenEntry> entries = consumer.poll(Duration.ofMinutes(1));
        try (PreparedStatement move = database.prepareStatement("UPDATE positions SET last = ? WHERE log = ? AND last = ?")) {
            move.setString(1, consumer.position().toString());
            move.setString(2, log.name());
            move.setString(3, before.toString());
            if (move.executeUpdate() == 0) { // another replica was faster
                consumer = log.follow(storedPosition());
                return 0;
            }
            insertOrders(entries);
            database.commit();
            return entries.size();
        } finally {
            database.rollback(); // undoes whatever was not committed
        }
    }

    private LogPosition storedPosition() throws SQLException {
        try (PreparedStatement select = database.prepareStatement("SELECT last FROM positions WHERE log = ?")) {
            select.setString(1, log.name());
            ResultSet row = select.executeQuery();
            if (!row.next()) {
                throw new SQLException("the table positions has no row for " + log.name());
            }
            return LogPosition.parse(row.getString(1));
        }
    }

    private void insertOrders(List<ProvenEntry> entries) throws SQLException {
        try (PreparedStatement insert = database.prepareStatement("INSERT INTO orders (text) VALUES (?)")) {
            for (ProvenEntry entry : entries) {
                insert.setString(1, entry.text());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }
}
