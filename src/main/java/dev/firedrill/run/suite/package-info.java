/** A change and the disasters of the same cluster, with one page for its owner. */
@NullMarked
package dev.firedrill.run.suite;

import org.jspecify.annotations.NullMarked;
