/** The file format of backups. Start at {@link dev.minos.kv.backup.BackupWriter}, which defines it. */
@NullMarked
package dev.minos.kv.backup;

import org.jspecify.annotations.NullMarked;
