/**
 * Continuous backup. Every member copies the commands that it applies into a bounded buffer, and the leader uploads
 * them. Three rules keep histories from mixing:
 *
 * <ul>
 *   <li>A segment is written with a conditional write, so only one uploader can extend a timeline.
 *   <li>A member continues a timeline only if its own buffer holds the timeline's last command. Commands carry unique
 *       request IDs, so this proves a common history. Equal cluster IDs, indexes or terms would not.
 *   <li>A base is uploaded only after the timeline has all commands up to the base.
 * </ul>
 */
@NullMarked
package dev.quoin.backup.upload;

import org.jspecify.annotations.NullMarked;
