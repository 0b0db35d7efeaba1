package dev.quoin.protocol.method;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import dev.quoin.protocol.check.CheckProto;
import dev.quoin.protocol.cost.CostProto;
import dev.quoin.protocol.election.ElectionProto;
import dev.quoin.protocol.health.HealthProto;
import dev.quoin.protocol.lock.LockProto;
import dev.quoin.protocol.quota.QuotaProto;
import dev.quoin.protocol.record.RecordProto;
import dev.quoin.protocol.reflection.ReflectionAlphaProto;
import dev.quoin.protocol.reflection.ReflectionProto;
import dev.quoin.protocol.rpc.AuthRpcProto;
import dev.quoin.protocol.rpc.ClusterProto;
import dev.quoin.protocol.rpc.KvProto;
import dev.quoin.protocol.rpc.LeaseProto;
import dev.quoin.protocol.rpc.MaintenanceProto;
import dev.quoin.protocol.rpc.WatchProto;
import dev.quoin.protocol.watchers.WatchersProto;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The descriptors of all services and their imports. Building them would add tens of milliseconds to startup, so the
 * schema is created on demand.
 */
public final class ApiSchema {
    private final Map<String, FileDescriptor> files = new LinkedHashMap<>();
    private final Map<String, FileDescriptor> symbols = new HashMap<>();

    public ApiSchema() {
        List.of(
                        KvProto.getDescriptor(),
                        WatchProto.getDescriptor(),
                        LeaseProto.getDescriptor(),
                        ClusterProto.getDescriptor(),
                        MaintenanceProto.getDescriptor(),
                        AuthRpcProto.getDescriptor(),
                        LockProto.getDescriptor(),
                        ElectionProto.getDescriptor(),
                        CheckProto.getDescriptor(),
                        CostProto.getDescriptor(),
                        HealthProto.getDescriptor(),
                        ReflectionProto.getDescriptor(),
                        ReflectionAlphaProto.getDescriptor(),
                        QuotaProto.getDescriptor(),
                        RecordProto.getDescriptor(),
                        WatchersProto.getDescriptor())
                .forEach(this::add);
    }

    /** Returns all files, each after the files that it imports. */
    public Collection<FileDescriptor> files() {
        return files.values();
    }

    /** Returns all services. */
    public List<ServiceDescriptor> services() {
        return files.values().stream()
                .flatMap(file -> file.getServices().stream())
                .toList();
    }

    /** Returns the file with the given name, or null if there is none. */
    public @Nullable FileDescriptor file(String name) {
        return files.get(name);
    }

    /** Returns the file that declares a fully qualified symbol, or null if there is none. */
    public @Nullable FileDescriptor declaring(String symbol) {
        return symbols.get(symbol);
    }

    private void add(FileDescriptor file) {
        if (!files.containsKey(file.getName())) {
            file.getDependencies().forEach(this::add);
            files.put(file.getName(), file);
            file.getMessageTypes().forEach(this::add);
            file.getEnumTypes().forEach(this::add);
            file.getServices().forEach(service -> {
                add((GenericDescriptor) service);
                service.getMethods().forEach(this::add);
            });
        }
    }

    private void add(Descriptor message) {
        add((GenericDescriptor) message);
        message.getFields().forEach(this::add);
        message.getEnumTypes().forEach(this::add);
        message.getNestedTypes().forEach(this::add);
    }

    private void add(EnumDescriptor values) {
        add((GenericDescriptor) values);
        values.getValues().forEach(this::add);
    }

    private void add(GenericDescriptor symbol) {
        symbols.put(symbol.getFullName(), symbol.getFile());
    }
}
