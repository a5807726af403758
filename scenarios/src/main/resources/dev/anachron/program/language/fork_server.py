"""Forks the nodes of a Python program from one started interpreter. The program itself runs only in the copies.

Each line of input is a request in JSON, and gets one line of numbers as its answer:
  {"start": file for standard error, "core": ..., "folder": ..., "environment": {...}}  process, and the pipes of its input and output
  {"end": process}                                                                      its exit code
"""
import os
import sys

# These hold neither times nor random numbers, so an early import changes nothing for the program.
EARLY = """base64 bisect collections contextlib copy dataclasses enum functools hashlib heapq itertools json math pickle
queue re select selectors socket struct subprocess threading traceback typing""".split()


def replace_urandom(random):
    """A Python that was built without getrandom reads /dev/urandom, which is not simulated."""
    draw, seed = ctypes.CDLL(None).getrandom, random.Random.seed

    def urandom(size):
        buffer = ctypes.create_string_buffer(size)
        draw(buffer, ctypes.c_size_t(size), 0)
        return buffer.raw

    def seed_anew(self, a=None, version=2):
        seed(self, int.from_bytes(urandom(624 * 4), "little") if a is None else a, version)

    os.urandom = random._urandom = urandom
    random.Random.seed = seed_anew
    random.seed = random._inst.seed


class LateSeed:
    """Loads `random` early, but draws its seed when the program imports it, as in an interpreter of its own."""

    def __init__(self):
        self.module = __import__("random")
        if not hasattr(os, "getrandom"):
            replace_urandom(self.module)

    def find_spec(self, name, path, target=None):
        return type(self.module.__spec__)(name, self) if name == "random" else None

    def create_module(self, spec):
        return self.module

    def exec_module(self, module):
        module.setstate(module.Random().getstate())


def prepare(script):
    """Returns the compiled program, or ends if it needs an interpreter of its own."""
    with open(script, "rb") as file:
        code = compile(file.read(), script, "exec")
    for name in EARLY:
        if name in code.co_names:
            __import__(name)
    sys.meta_path.insert(0, LateSeed())
    folder = os.path.dirname(os.path.realpath(script))
    if any(os.path.exists(os.path.join(folder, name + ending))
           for name in list(sys.modules) for ending in (".py", "/__init__.py")):
        sys.exit("a module of the program has the name of one of Python's")
    del sys.modules["random"]
    sys.path.insert(0, folder)
    return code


def serve():
    """Returns only in a copy, with its request."""
    requests = open(0, "rb", closefd=False)
    pipes = []
    os.write(1, b"0\n")
    for line in requests:
        while pipes:
            os.close(pipes.pop())
        request = json.loads(line)
        if "end" in request:
            os.kill(request["end"], 9)
            status = os.waitpid(request["end"], 0)[1]
            os.write(1, b"%d\n" % (128 + os.WTERMSIG(status) if os.WIFSIGNALED(status) else os.WEXITSTATUS(status)))
            continue
        with contextlib.suppress(OSError):
            os.sched_setaffinity(0, [request["core"]])
        reads, to_node = os.pipe()
        from_node, writes = os.pipe()
        errors = os.open(request["start"], os.O_WRONLY | os.O_APPEND)
        process = os.fork()
        if process == 0:
            for number, file in enumerate((reads, writes, errors)):
                os.dup2(file, number)
            os.close(to_node)
            os.close(from_node)
        for file in (reads, writes, errors):
            os.close(file)
        if process == 0:
            return request
        pipes = [to_node, from_node]
        os.write(1, b"%d %d %d\n" % (process, to_node, from_node))
    sys.exit()


def run(code, request):
    os.chdir(request["folder"])
    rename(os.fsencode(request["environment"]["ANACHRON_NODE"]))
    os.environ.update(request["environment"])
    attach()
    sys.stderr.reconfigure(line_buffering=True)  # as it is since Python 3.9
    main = sys.modules["__main__"] = type(sys)("__main__")
    main.__file__ = sys.argv[0]
    try:
        exec(code, main.__dict__)
    except Exception as error:
        own = error.with_traceback(error.__traceback__.tb_next)
        sys.excepthook(type(own), own, own.__traceback__)
        sys.exit(1)


if not getattr(sys.flags, "safe_path", False):
    del sys.path[0]
del sys.argv[0]
import contextlib
import ctypes
import gc
import json

rename = ctypes.CDLL(None).anachron_rename
attach = ctypes.CDLL(None).anachron_attach
program = prepare(sys.argv[0])
gc.freeze()  # otherwise a collection would copy all shared pages
run(program, serve())
