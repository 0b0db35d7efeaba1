package dev.quoin.protocol;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import dev.quoin.protocol.check.CheckProto;
import dev.quoin.protocol.cost.CostProto;
import dev.quoin.protocol.election.ElectionProto;
import dev.quoin.protocol.health.HealthProto;
import dev.quoin.protocol.internal.MetadataProto;
import dev.quoin.protocol.internal.RaftRequestProto;
import dev.quoin.protocol.lock.LockProto;
import dev.quoin.protocol.peer.RelayProto;
import dev.quoin.protocol.quota.QuotaProto;
import dev.quoin.protocol.raft.RaftProto;
import dev.quoin.protocol.record.ChangesProto;
import dev.quoin.protocol.record.RecordProto;
import dev.quoin.protocol.reflection.ReflectionAlphaProto;
import dev.quoin.protocol.rpc.ClusterProto;
import dev.quoin.protocol.rpc.WatchProto;
import dev.quoin.protocol.watchers.WatchersProto;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** The descriptors of all generated code. */
public final class Schema {
    private static final Set<FileDescriptor> FILES = withDependencies(
            RaftRequestProto.getDescriptor(),
            MetadataProto.getDescriptor(),
            RelayProto.getDescriptor(),
            ClusterProto.getDescriptor(),
            WatchProto.getDescriptor(),
            ElectionProto.getDescriptor(),
            LockProto.getDescriptor(),
            CheckProto.getDescriptor(),
            CostProto.getDescriptor(),
            HealthProto.getDescriptor(),
            ReflectionAlphaProto.getDescriptor(),
            QuotaProto.getDescriptor(),
            RecordProto.getDescriptor(),
            ChangesProto.getDescriptor(),
            WatchersProto.getDescriptor(),
            RaftProto.getDescriptor());

    private Schema() {}

    public static Collection<FileDescriptor> files() {
        return FILES;
    }

    /** Returns all top-level message types. Nested types are left out, but the only nested types are map entries. */
    public static Stream<Descriptor> messages() {
        return FILES.stream().flatMap(file -> file.getMessageTypes().stream());
    }

    public static Stream<MethodDescriptor> methods() {
        return FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream());
    }

    /** Returns the default instance of the class generated for a message. */
    public static Message prototype(Descriptor message) {
        String name = message.getFile().getOptions().getJavaPackage() + "." + message.getName();
        try {
            return Internal.getDefaultInstance(Class.forName(name).asSubclass(Message.class));
        } catch (ClassNotFoundException e) {
            throw new AssertionError("no class was generated for " + message.getFullName(), e);
        }
    }

    private static Set<FileDescriptor> withDependencies(FileDescriptor... files) {
        Set<FileDescriptor> all = new LinkedHashSet<>();
        for (FileDescriptor file : files) {
            all.addAll(withDependencies(file.getDependencies().toArray(FileDescriptor[]::new)));
            all.add(file);
        }
        return all;
    }
}
