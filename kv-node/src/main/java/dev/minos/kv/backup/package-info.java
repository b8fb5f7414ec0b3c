/** The file format of backups: {@link dev.minos.kv.backup.BackupWriter} defines it. */
@NullMarked
package dev.minos.kv.backup;

import org.jspecify.annotations.NullMarked;
