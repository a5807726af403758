# Plumbing: nothing below needs a change.

_me, _timers = None, {}


def send(dest, body):
    sys.stdout.write(json.dumps({"src": _me, "dest": dest, "body": body}) + "\n")


def reply(client, msg_id, body):
    send(client, {**body, "in_reply_to": msg_id})


def save(values):
    """Changes these keys of the disk at once. None deletes a key."""
    send("disk", {"type": "save", "values": values})


def note(fact, **fields):
    """For example: note("role", role="leader", term=3)"""
    log("@anachron " + json.dumps({"fact": fact, **fields}))


def log(*words):
    """Use it in place of print."""
    sys.stderr.write(" ".join(map(str, words)) + "\n")


def set_timer(name, millis):
    """The timer fires once. It replaces a timer of that name."""
    _timers[name] = time.monotonic_ns() + int(millis * 1e6)


def cancel_timer(name):
    _timers.pop(name, None)


def main():
    global _me
    node, init, unread = None, None, b""
    while True:
        sys.stdout.flush()
        due = min(_timers, key=_timers.get, default=None)
        seconds = None if due is None else max(0, _timers[due] - time.monotonic_ns()) / 1e9
        if not select.select([0], [], [], seconds)[0]:
            del _timers[due]
            node.on_timer(due)
            continue
        data = os.read(0, 1 << 16)
        if not data:
            return
        *lines, unread = (unread + data).split(b"\n")
        for message in map(json.loads, lines):
            body = message["body"]
            if node is not None:
                node.on_message(message["src"], body)
            elif body["type"] == "init":
                _me, init = body["node_id"], body
                reply(message["src"], body["msg_id"], {"type": "init_ok"})
                send("disk", {"type": "load"})
            else:
                node = Raft(_me, [one for one in init["node_ids"] if one != _me], body["values"])


if __name__ == "__main__":
    main()
