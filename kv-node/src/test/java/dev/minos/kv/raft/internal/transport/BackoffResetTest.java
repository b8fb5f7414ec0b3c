package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.ratis.server.leader.FollowerInfo.ErrorState;
import org.junit.jupiter.api.Test;

final class BackoffResetTest {
    private long nanos;
    private int errors = 30;
    private final BackoffReset backoff = new BackoffReset(new Errors(), () -> nanos);

    private final class Errors implements ErrorState {
        @Override
        public int updateErrorCount(boolean isError) {
            errors = isError ? errors + 1 : 0;
            return errors;
        }

        @Override
        public int getErrorCountToDelay() {
            return errors;
        }
    }

    private void refuseAfter(long silenceNanos) {
        nanos += silenceNanos;
        errors++;
        backoff.replied();
    }

    @Test
    void onlyTheFirstReplyAfterASilenceEndsTheBackoff() {
        refuseAfter(0);
        assertEquals(0, errors);
        for (int i = 0; i < 20; i++) {
            refuseAfter(BackoffReset.SILENCE_NANOS - 1);
        }
        assertEquals(20, errors);
        refuseAfter(BackoffReset.SILENCE_NANOS);
        assertEquals(0, errors);
    }
}
