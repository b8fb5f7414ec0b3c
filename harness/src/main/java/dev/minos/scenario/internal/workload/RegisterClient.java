package dev.minos.scenario.internal.workload;

import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;

/** A client of registers: sends each request once, to its own node. */
final class RegisterClient implements WorkloadClients.Client {
    private final ClientSession session;
    private final Generator generator;
    private final WriteOnceKeys writeOnce;

    RegisterClient(WorkloadRun run, ClientSession session) {
        this.session = session;
        this.generator = new Generator(session.number(), run.workload().keys(), session.random());
        this.writeOnce =
                new WriteOnceKeys(run.checksForLostWrites() ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER);
    }

    @Override
    public Reply perform(OperationKind kind) {
        Request request = writeOnce.divert(generator.next(kind));
        Reply reply = session.execute(request);
        generator.learn(request, reply);
        return reply;
    }
}
