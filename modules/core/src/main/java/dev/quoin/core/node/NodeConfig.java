package dev.quoin.core.node;

import dev.quoin.core.cluster.MemberInfo;

/**
 * The configuration of a node.
 *
 * @param member the member's identity and attributes
 * @param options the feature options
 */
public record NodeConfig(MemberInfo member, FeatureOptions options) {}
