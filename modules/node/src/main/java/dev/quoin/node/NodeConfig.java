package dev.quoin.node;

import dev.quoin.core.cluster.MemberInfo;
import java.util.Map;
import java.util.Set;

/**
 * The configuration of a node.
 *
 * @param member the member's identity and attributes
 * @param options the feature options
 * @param sharedSettings the values, by flag name, that the member compares with those of its peers; empty for no check
 * @param repairUrls the peer URLs of {@code --initial-cluster} with automatic repair, and otherwise none
 */
public record NodeConfig(
        MemberInfo member, FeatureOptions options, Map<String, String> sharedSettings, Set<String> repairUrls) {
    /** Creates a configuration whose settings are not checked against the cluster. */
    public NodeConfig(MemberInfo member, FeatureOptions options) {
        this(member, options, Map.of(), Set.of());
    }
}
