/** Commands that etcdctl does not have: {@code top}, {@code ls}, {@code diff} and {@code contexts}. */
@NullMarked
package dev.quoin.ctl.command.view;

import org.jspecify.annotations.NullMarked;
