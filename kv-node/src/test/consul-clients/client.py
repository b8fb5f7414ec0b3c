"""Uses python-consul against the address in CONSUL_HTTP_ADDR. Passes on a real Consul and on a node."""
import os
import threading
from concurrent.futures import ThreadPoolExecutor

import consul

HOST, PORT = os.environ["CONSUL_HTTP_ADDR"].split(":")


def connect():
    return consul.Consul(host=HOST, port=int(PORT))


def expect(actual, expected):
    if actual != expected:
        raise AssertionError(f"expected {expected!r}, got {actual!r}")


def keys_and_values(client):
    kv = client.kv
    expect(kv.get("python/a")[1], None)
    expect(kv.put("python/a", bytes(range(256)), flags=2**64 - 1, cas=0), True)
    expect(kv.put("python/a", "again", cas=0), False)
    entry = kv.get("python/a", consistency="consistent")[1]
    expect((entry["Value"], entry["Flags"]), (bytes(range(256)), 2**64 - 1))
    expect(kv.put("python/a", "new", cas=entry["ModifyIndex"]), True)
    expect(kv.delete("python/a", cas=entry["ModifyIndex"]), False)
    expect(kv.put("python/b/c d", None), True)
    expect(kv.get("python/", keys=True, separator="/")[1], ["python/a", "python/b/"])
    expect([e["Value"] for e in kv.get("python/", recurse=True)[1]], [b"new", None])


def blocking_query(client):
    index, _ = client.kv.get("python/a")
    expect(client.kv.get("python/a", index=index, wait="100ms")[0], index)
    delete = threading.Timer(0.2, connect().kv.delete, ["python/a"])
    delete.start()
    later, entry = client.kv.get("python/a", index=index, wait="30s")
    delete.join()
    expect((int(later) > int(index), entry), (True, None))


def sessions(client):
    session = client.session.create(name="python", ttl=30, behavior="delete", lock_delay=0)
    expect(client.session.renew(session)["TTL"], "30s")
    expect(client.session.info(session)[1]["Name"], "python")
    expect(session in [s["ID"] for s in client.session.list()[1]], True)
    expect(client.kv.put("python/ephemeral", "here", acquire=session), True)
    expect(client.session.destroy(session), True)
    expect(client.kv.get("python/ephemeral")[1], None)
    expect(client.session.info(session)[1], None)


def increment_under_lock(times):
    client = connect()
    session = client.session.create(ttl=60)
    for _ in range(times):
        while not client.kv.put("python/lock", "", acquire=session):
            index, lock = client.kv.get("python/lock")
            if "Session" in lock:
                client.kv.get("python/lock", index=index, wait="30s")
        client.kv.put("python/count", str(int(client.kv.get("python/count")[1]["Value"]) + 1))
        expect(client.kv.put("python/lock", "", release=session), True)
    client.session.destroy(session)


def lock(client):
    client.kv.put("python/count", "0")
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(increment_under_lock, [10] * 4))
    expect(client.kv.get("python/count")[1]["Value"], b"40")
    expect(client.kv.get("python/lock")[1]["LockIndex"], 40)


def main():
    client = connect()
    expect(client.status.leader() in client.status.peers(), True)
    for check in keys_and_values, blocking_query, sessions, lock:
        check(client)
    expect(client.kv.delete("python/", recurse=True), True)
    expect(client.kv.get("python/", recurse=True)[1], None)
    print(f"client: python-consul {consul.__version__} ok")


main()
