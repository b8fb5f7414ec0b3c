/** The file format of backups: {@link dev.minos.kv.internal.backup.BackupWriter} defines it. */
@NullMarked
package dev.minos.kv.internal.backup;

import org.jspecify.annotations.NullMarked;
