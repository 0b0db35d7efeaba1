package dev.quoin.ctl.print;

import dev.quoin.cli.print.Table;
import dev.quoin.cli.text.Raw;
import dev.quoin.protocol.quota.QuotaListResponse;
import dev.quoin.protocol.quota.UsageResponse;
import dev.quoin.protocol.rpc.*;
import java.io.PrintStream;
import java.util.List;

/** Prints lists of members, endpoints and quotas as tables. */
final class TablePrinter extends Printer {

    TablePrinter(PrintStream out) {
        super("table", out);
    }

    @Override
    public void memberList(MemberListResponse response) {
        draw(Tables.MEMBER_TITLES, Tables.members(response));
    }

    @Override
    public void health(List<Health> members) {
        draw(Tables.HEALTH_TITLES, Tables.health(members));
    }

    @Override
    public void status(List<AtEndpoint<StatusResponse>> members) {
        draw(Tables.STATUS_TITLES, Tables.status(members));
    }

    @Override
    public void hashKv(List<AtEndpoint<HashKVResponse>> members) {
        draw(Tables.HASH_TITLES, Tables.hashes(members));
    }

    @Override
    public void usage(UsageResponse response) {
        UsageTable table = new UsageTable(response);
        draw(table.titles(), table.rows());
        table.summary().ifPresent(out::println);
    }

    @Override
    public void quotas(QuotaListResponse response) {
        if (response.getQuotasCount() > 0 || response.getLimitsCount() == 0) {
            draw(
                    QuotaRows.TITLES,
                    response.getQuotasList().stream().map(QuotaRows::of).toList());
        }
        if (response.getLimitsCount() > 0) {
            draw(
                    QuotaRows.LIMIT_TITLES,
                    response.getLimitsList().stream().map(QuotaRows::of).toList());
        }
    }

    private void draw(List<String> titles, List<List<String>> rows) {
        List<List<String>> texts =
                rows.stream().map(row -> row.stream().map(Raw::text).toList()).toList();
        out.print(Raw.ofText(Table.of(titles, texts)));
    }
}
