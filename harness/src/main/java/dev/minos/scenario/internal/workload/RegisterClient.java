package dev.minos.scenario.internal.workload;

import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.ClientLog;
import dev.minos.scenario.internal.client.ClientSlot;
import dev.minos.scenario.internal.client.RateLimiter;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;

/** A client of registers: asks its node, once, waits for the answer, and asks again at its pace. */
final class RegisterClient implements Runnable {
    private final ClientContext shift;
    private final ClientSlot seat;
    private final Generator generator;
    private final WriteOnceKeys writeOnce;
    private final ClientLog log;

    RegisterClient(ClientContext shift, ClientSlot seat) {
        this.shift = shift;
        this.seat = seat;
        this.generator = new Generator(seat.number(), shift.workload().keys(), seat.group(), seat.random());
        this.writeOnce = new WriteOnceKeys(shift.writeOnceInterval());
        this.log = shift.log(seat.number());
    }

    @Override
    public void run() {
        try (SystemClient client =
                shift.system().client(seat.home(), shift.workload().timeout())) {
            new RateLimiter(shift.state(), seat.group().rate())
                    .keep(() -> once(client, writeOnce.divert(generator.next())));
        }
    }

    private Reply once(SystemClient client, Request request) {
        Reply reply = log.record(ClientLog.Entry.of(request, seat.home()), () -> client.execute(request));
        generator.learn(request, reply);
        return reply;
    }
}
