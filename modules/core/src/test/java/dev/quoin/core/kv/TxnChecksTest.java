package dev.quoin.core.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.quoin.core.fixture.Nesting;
import dev.quoin.core.response.RequestException;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RequestOp;
import dev.quoin.protocol.rpc.TxnRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the duplicate key check with pairs of operations at all positions in nested transactions. */
class TxnChecksTest {
    @ParameterizedTest
    @CsvSource({
        "put b, put b, true",
        "put b, put c, false",
        "put b, delete b, true",
        "put b, delete c, false",
        "put b, delete a c, true",
        "put b, delete b c, true",
        "put b, delete a b, false",
        "delete b, delete a c, false"
    })
    void rejectsConflictOnlyIfBothOperationsCanRun(String one, String other, boolean conflict) {
        assertAtAllPositions(one, other, conflict);
        assertAtAllPositions(other, one, conflict);
    }

    private static void assertAtAllPositions(String one, String other, boolean conflict) {
        for (Nesting common : Nesting.all(1, 2)) {
            for (Nesting first : Nesting.all(0, 2)) {
                for (Nesting second : Nesting.all(0, 2)) {
                    RequestOp left = first.wrap(parse(one));
                    RequestOp right = second.wrap(parse(other));
                    String where = one + " at " + first + " and " + other + " at " + second + " in " + common;
                    assertThat(errorOf(common.txn(left, right)))
                            .as(where)
                            .isEqualTo(conflict ? EtcdError.DUPLICATE_KEY : null);

                    RequestOp either = RequestOp.newBuilder()
                            .setRequestTxn(
                                    TxnRequest.newBuilder().addSuccess(left).addFailure(right))
                            .build();
                    assertThat(errorOf(common.txn(either)))
                            .as("opposite branches: " + where)
                            .isNull();
                }
            }
        }
    }

    private static RequestOp parse(String text) {
        String[] words = text.split(" ");
        ByteString key = ByteString.copyFromUtf8(words[1]);
        ByteString end = ByteString.copyFromUtf8(words.length > 2 ? words[2] : "");
        RequestOp.Builder op = RequestOp.newBuilder();
        if (words[0].equals("put")) {
            op.setRequestPut(PutRequest.newBuilder().setKey(key));
        } else {
            op.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(end));
        }
        return op.build();
    }

    private static @Nullable EtcdError errorOf(TxnRequest txn) {
        try {
            TxnChecks.check(txn, 128);
            return null;
        } catch (RequestException e) {
            return e.error();
        }
    }
}
