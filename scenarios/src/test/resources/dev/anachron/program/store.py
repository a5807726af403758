# Keeps registers and a counter in lin-kv. It writes equal JSON values in different ways.
import json, sys


def send(to, body, **style):
    print(json.dumps({"src": "n1", "dest": to, "body": body}, **style), flush=True)


def ask(body, **style):
    send("lin-kv", dict(body, msg_id=1), **style)
    return json.loads(next(sys.stdin))["body"]


for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    print("got", request["type"], file=sys.stderr, flush=True)
    answer = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if request["type"] != "init":
        key = [request.get("key", "sum"), "\u00e9"]
        old = ask({"type": "read", "key": key}, ensure_ascii=False).get("value", {"value": None, "about": [1, 2]})
        answer["value"] = old["value"]
        if request["type"] != "read":
            new = {"value": request.get("value") or (old["value"] or 0) + request["delta"], "about": [1, 2]}
            change = {"type": "cas", "key": key, "from": dict(sorted(old.items())), "to": new, "create_if_not_exists": True}
            if ask(change, separators=(",", ":"))["type"] == "error":
                answer.update(type="error", code=30)
    send(message["src"], answer)
