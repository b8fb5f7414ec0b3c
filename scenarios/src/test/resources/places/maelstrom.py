"""A Maelstrom node that only acknowledges its initialisation."""
import json
import sys

for line in sys.stdin:
    message = json.loads(line)
    if message["body"]["type"] == "init":
        body = {"type": "init_ok", "in_reply_to": message["body"]["msg_id"]}
        print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
