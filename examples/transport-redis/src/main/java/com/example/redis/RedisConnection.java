package com.example.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.quoin.api.support.CallException;
import dev.quoin.api.support.SocketConnection;
import dev.quoin.api.support.SocketTransport;
import dev.quoin.protocol.error.EtcdError;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.AuthenticateRequest;
import dev.quoin.protocol.rpc.AuthenticateResponse;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.DeleteRangeResponse;
import dev.quoin.protocol.rpc.PutRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Translates the commands of one client. The transport provides TLS, limits and a thread that may block. */
final class RedisConnection implements SocketTransport.Session {
    private static final int MAX_ARGUMENTS = 128;
    private static final Set<String> STALE_TOKEN_ERRORS =
            Set.of(EtcdError.INVALID_AUTH_TOKEN.text(), EtcdError.AUTH_OLD_REVISION.text());

    private final SocketConnection connection;
    private Optional<String> token = Optional.empty();

    RedisConnection(SocketConnection connection) {
        this.connection = connection;
    }

    @Override
    public boolean serveRequest() throws IOException {
        try {
            execute(readCommand());
        } catch (CallException e) {
            writeLine("-ERR " + e.getMessage());
            // Connection pools send AUTH only on a new connection.
            return !STALE_TOKEN_ERRORS.contains(e.getMessage());
        } catch (ProtocolException e) {
            // The start of the next command is unknown, so the connection must end.
            writeLine("-ERR Protocol error: " + e.getMessage());
            return false;
        }
        return true;
    }

    private void execute(List<ByteString> command) throws IOException, CallException {
        String name = command.getFirst().toStringUtf8().toUpperCase(Locale.ROOT);
        switch (name + "/" + (command.size() - 1)) {
            case "PING/0" -> writeLine("+PONG");
            case "AUTH/2" -> logIn(command.get(1), command.get(2));
            case "GET/1" -> get(command.get(1));
            case "SET/2" -> {
                call(
                        EtcdMethods.KV_PUT,
                        PutRequest.newBuilder().setKey(command.get(1)).setValue(command.get(2)));
                writeLine("+OK");
            }
            case "DEL/1" -> {
                ByteBuffer response = call(
                        EtcdMethods.KV_DELETE_RANGE,
                        DeleteRangeRequest.newBuilder().setKey(command.get(1)));
                writeLine(":" + DeleteRangeResponse.parseFrom(response).getDeleted());
            }
            default -> writeLine("-ERR unknown command '%.40s' with %d arguments".formatted(name, command.size() - 1));
        }
    }

    /** Gets a token. A failed login keeps the previous user. */
    private void logIn(ByteString user, ByteString password) throws IOException, CallException {
        ByteBuffer response = call(
                EtcdMethods.AUTHENTICATE,
                AuthenticateRequest.newBuilder().setName(user.toStringUtf8()).setPassword(password.toStringUtf8()));
        token = Optional.of(AuthenticateResponse.parseFrom(response).getToken());
        writeLine("+OK");
    }

    private void get(ByteString key) throws IOException, CallException {
        RangeResponse response = RangeResponse.parseFrom(
                call(EtcdMethods.KV_RANGE, RangeRequest.newBuilder().setKey(key)));
        if (response.getKvsCount() == 0) {
            writeLine("$-1");
            return;
        }
        ByteString value = response.getKvs(0).getValue();
        writeLine("$" + value.size());
        value.writeTo(connection.output());
        writeLine("");
    }

    private ByteBuffer call(EtcdMethods method, MessageLite.Builder request) throws IOException, CallException {
        return connection.call(method.path(), request.build().toByteArray(), token.orElse(null));
    }

    /** Reads an array of bulk strings, such as {@code *1\r\n$4\r\nPING\r\n}. */
    private List<ByteString> readCommand() throws IOException {
        int count = readLength('*');
        if (count < 1 || count > MAX_ARGUMENTS) {
            throw new ProtocolException("invalid number of arguments: " + count);
        }
        List<ByteString> command = new ArrayList<>();
        while (command.size() < count) {
            command.add(ByteString.copyFrom(connection.input().readNBytes(readLength('$'))));
            expect('\r');
            expect('\n');
        }
        return command;
    }

    private int readLength(char type) throws IOException {
        expect(type);
        InputStream input = connection.input();
        int length = 0;
        for (int digit = input.read(); digit != '\r'; digit = input.read()) {
            if (digit < '0' || digit > '9' || length >= Integer.MAX_VALUE / 10) {
                throw new ProtocolException("invalid length");
            }
            length = 10 * length + digit - '0';
        }
        expect('\n');
        return length;
    }

    private void expect(char expected) throws IOException {
        if (connection.input().read() != expected) {
            throw new ProtocolException("expected " + (expected < ' ' ? "CRLF" : "'" + expected + "'"));
        }
    }

    /** Writes one line. An error may quote the client's text, whose line breaks would start another response. */
    private void writeLine(String line) throws IOException {
        connection.output().write((line.replace('\r', ' ').replace('\n', ' ') + "\r\n").getBytes(UTF_8));
    }
}
