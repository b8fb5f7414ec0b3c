/**
 * The Linux system calls that Java lacks, called through JNA. Start at
 * {@link dev.minos.fault.internal.linux.Descriptor} and {@link dev.minos.fault.internal.linux.NetworkNamespace}.
 */
@NullMarked
package dev.minos.fault.internal.linux;

import org.jspecify.annotations.NullMarked;
