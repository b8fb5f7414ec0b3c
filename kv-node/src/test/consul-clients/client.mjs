// Uses npm's consul against the address in CONSUL_HTTP_ADDR. Passes on a real Consul and on a node.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { log } from "node:console";
import { on } from "node:events";
import { env } from "node:process";
import Consul from "consul";

const [host, port] = env.CONSUL_HTTP_ADDR.split(":");
const consul = new Consul({ host, port });
const { kv, session } = consul;

async function keysAndValues() {
  const bytes = Buffer.from([0, 255, 10, 128]);
  assert.equal(await kv.get("js/a") ?? null, null);
  assert.equal(await kv.set("js/a", bytes, { flags: 7, cas: 0 }), true);
  assert.ok(!(await kv.set("js/a", "again", { cas: 0 })));
  const entry = await kv.get({ key: "js/a", buffer: true, consistent: true });
  assert.deepEqual([entry.Value, entry.Flags], [bytes, 7]);
  assert.deepEqual(await kv.get({ key: "js/a", raw: true }), bytes);
  assert.equal(await kv.set("js/a", "new", { cas: entry.ModifyIndex }), true);
  assert.ok(!(await kv.del({ key: "js/a", cas: entry.ModifyIndex })));
  await kv.set("js/b/é +?", "odd");
  assert.deepEqual(await kv.keys({ key: "js/", separator: "/" }), ["js/a", "js/b/"]);
  assert.deepEqual((await kv.get({ key: "js/", recurse: true })).map((e) => e.Key), ["js/a", "js/b/é +?"]);
}

async function transaction() {
  const create = [{ KV: { Verb: "cas", Key: "js/t", Value: "MQ==", Index: 0 } }];
  const done = await consul.transaction.create(create);
  assert.equal(done.Results[0].KV.ModifyIndex, (await kv.get("js/t")).ModifyIndex);
  await assert.rejects(consul.transaction.create(create), { statusCode: 409 });
}

async function watchPrefix() {
  const watch = consul.watch({ method: kv.get, options: { key: "js/w/", recurse: true } });
  const changes = on(watch, "change");
  const sees = async (expected) => {
    for (;;) {
      const [entries] = (await changes.next()).value;
      if ((entries ?? []).map((e) => e.Value).join() === expected) return;
    }
  };
  await sees("");
  await kv.set("js/w/1", "one");
  await sees("one");
  await kv.set("js/w/2", "two");
  await sees("one,two");
  await kv.del("js/w/1");
  await sees("two");
  watch.end();
}

async function lockDelay() {
  const first = await session.create({ name: "js", ttl: "30s", lockdelay: "30s" });
  const second = await session.create({ checks: [] });
  assert.equal((await session.renew(first.ID))[0].Name, "js");
  assert.equal(await kv.set("js/delayed", "first", { acquire: first.ID }), true);
  await session.destroy(first.ID);
  const entry = await kv.get("js/delayed");
  assert.deepEqual([entry.Value, entry.Session], ["first", undefined]);
  assert.ok(!(await kv.set("js/delayed", "second", { acquire: second.ID })));
  await assert.rejects(session.renew(first.ID), { statusCode: 404 });
  await session.destroy(second.ID);
}

async function incrementUnderLock(times) {
  const { ID } = await session.create({ ttl: "60s" });
  for (let i = 0; i < times; i++) {
    while (!(await kv.set("js/lock", "", { acquire: ID }))) {
      const lock = await kv.get("js/lock");
      if (lock.Session) await kv.get({ key: "js/lock", index: lock.ModifyIndex, wait: "30s" });
    }
    await kv.set("js/count", String(Number((await kv.get("js/count")).Value) + 1));
    assert.equal(await kv.set("js/lock", "", { release: ID }), true);
  }
  await session.destroy(ID);
}

async function lock() {
  await kv.set("js/count", "0");
  await Promise.all([10, 10, 10, 10].map(incrementUnderLock));
  assert.equal((await kv.get("js/count")).Value, "40");
  assert.equal((await kv.get("js/lock")).LockIndex, 40);
}

assert.ok((await consul.status.peers()).includes(await consul.status.leader()));
assert.ok((await consul.agent.self()).Config.NodeName);
for (const check of [keysAndValues, transaction, watchPrefix, lockDelay, lock]) await check();
await kv.del({ key: "js/", recurse: true });
assert.equal(await kv.get("js/a") ?? null, null);
log("client: consul for Node.js ok");
