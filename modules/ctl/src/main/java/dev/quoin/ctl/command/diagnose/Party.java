package dev.quoin.ctl.command.diagnose;

import com.google.protobuf.ByteString;
import dev.quoin.ctl.command.cost.Display;
import dev.quoin.protocol.cost.CostRow;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The clients behind some rows. One user or one address may have many programs.
 *
 * @param user empty if the clients have no user, or several
 * @param address empty if the clients have several addresses
 */
record Party(String user, String address) {
    /** Returns the user and the address that have most of a measure. */
    static Party of(Rows rows, ToDoubleFunction<CostRow> measure) {
        return new Party(rows.main(CostRow::getUser, measure), rows.main(CostRow::getClient, measure));
    }

    /** Returns the party by which rows are grouped: the user, or the address of a client without one. */
    static Party owner(CostRow row) {
        return new Party(row.getUser(), row.getUser().isEmpty() ? row.getClient() : "");
    }

    String describe() {
        String at = address.isEmpty() ? "several addresses" : Display.text(address);
        return user.isEmpty() ? "clients at " + at : "user " + Display.text(user) + " at " + at;
    }

    /** Returns the subject of a finding. */
    Map<String, String> subject(ByteString prefix) {
        Map<String, String> subject = new LinkedHashMap<>();
        subject.put("user", user);
        subject.put("client", address);
        subject.put("prefix", prefix.toStringUtf8());
        subject.values().removeIf(String::isEmpty);
        return subject;
    }
}
