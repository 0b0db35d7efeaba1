package dev.quoin.server.audit;

import dev.quoin.core.audit.AuditRecord;
import java.util.List;

/**
 * Selects the calls to record. The first matching rule decides, and a call that matches no rule is not recorded. Denied
 * calls are always recorded. Thread-safe.
 *
 * @param rules in evaluation order
 */
record Policy(List<Rule> rules) {
    /** Records every call. */
    static final Policy ALL = new Policy(List.of(Rule.ANYTHING));

    boolean picks(AuditRecord record) {
        if (record.isDenied()) {
            return true;
        }
        // Use an index instead of an iterator, because this loop runs for every call.
        for (int i = 0; i < rules.size(); i++) {
            Rule rule = rules.get(i);
            if (rule.fits(record)) {
                return rule.records();
            }
        }
        return false;
    }
}
