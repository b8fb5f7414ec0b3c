/**
 * What handlers share: authorization, reading bodies, and the paths of reads and writes to the Raft groups. Not API.
 */
@NullMarked
package dev.minos.kv.http.access;

import org.jspecify.annotations.NullMarked;
