/**
 * The named health checks of a member; see docs/checks.md. {@link dev.quoin.node.check.NamedCheck} lists them.
 *
 * <p>A check reads only facts that the member has anyway, so requests do no work for it. A fault that restarts and busy
 * machines also cause for a moment must last for some time before it is reported.
 */
@NullMarked
package dev.quoin.node.check;

import org.jspecify.annotations.NullMarked;
