#!/usr/bin/env python3
"""Looks for texts that cost more than the budget allows: cost_fuzzer.py BUILD_DIRECTORY SECONDS

It counts the instructions of whole reviews with callgrind, not the program's own steps, so it also finds a loop that
charges for nothing. A text is a short one in which one piece is repeated; what costs more per byte than its parent
lives on, and is changed again. It starts from every shape in shapes.py. Sizes and the policy's limits are a fraction
of the real ones, and so is the bound: what grows faster than the text passes it long before it takes seconds. What
passes it is counted once more at full size, which decides.

First the twin with a planted loop must be found out, or the search proves nothing.
"""
import concurrent.futures
import itertools
import json
import pathlib
import random
import re
import subprocess
import sys
import tempfile
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import instruction_shapes  # noqa: E402
import shapes  # noqa: E402

FRACTION = 128  # of the default textLimits, and of the bound
BYTES = (4 << 20) // FRACTION
# What does not depend on the text's size: describing a hundred findings, writing the answer.
FIXED = 8_000_000
BOUND = instruction_shapes.MOST // FRACTION + FIXED
SEED_BYTES = 600
MOST_KEPT = 200
PROOF_SECONDS = 600  # found within a minute, unless the machine is busy

FIELDS = ", ".join(f"{{path: {field}, max: 20000000}}" for field in shapes.FIELDS)
CHANGES = f"changes: {{immutable: [{', '.join(shapes.FIELDS)}], removalAnnotation: example.com/remove}}"
RULES = shapes.rules(f"{shapes.OVERRIDES}, limits: [{FIELDS}], {CHANGES}",
                     f"{shapes.DECLARED}, tenantIds: {{charset: dns-label, deny: ['*a*b*']}}, {CHANGES}")
POLICIES = (RULES, "tempo: {expandEnv: true, legacyOverrides: true}\n" + RULES)
FULL_SIZE_SECONDS = 480  # callgrind counts about 3e7 instructions a second: the bound takes two minutes


def limits(fraction):
    size = (4 << 20) // fraction + 1024
    return f"textLimits: {{bytes: {size}, nodes: {250_000 // fraction}, steps: {12_000_000 // fraction}}}\n"


class Text:
    """head, then piece as often as it fits, then tail. {n} in the piece is the number of its repetition."""

    def __init__(self, head, piece, tail, key):
        self.head, self.piece, self.tail, self.key = head, piece, tail, key

    def of_size(self, size):
        start = self.head.replace("{n}", "0")
        end = self.tail.replace("{n}", "0")
        return shapes.repeat(size - len(end), self.piece or " ", start) + end

    def short(self):
        return self.head + self.piece * 2 + self.tail


def seeds():
    for name, shape in shapes.SHAPES.items():
        yield recut(shape(SEED_BYTES), "overrides.yaml", random.Random(name))
    for name, (key, _, shape) in shapes.UNDER_POLICIES.items():
        yield recut(shape(SEED_BYTES), key, random.Random(name))


def recut(text, key, chance):
    """Another piece of the same text is repeated: some lines, or some characters of one."""
    text = text[:4 * SEED_BYTES]
    if chance.random() < 0.5:
        ends = [0, *(found.end() for found in re.finditer("\n", text))]
        first = chance.randrange(len(ends))
        begin, end = ends[first], ends[min(first + chance.choice((1, 1, 2, 4)), len(ends) - 1)]
    else:
        begin = chance.randrange(len(text) + 1)
        end = begin + chance.choice((1, 2, 4, 8, 16, 40))
    piece = text[begin:end]
    if piece.strip() and "{n}" not in piece and chance.random() < 0.5:
        words = [found.end() for found in re.finditer(r"\w+", piece)]
        at = chance.choice(words or [len(piece)])
        piece = piece[:at] + "{n}" + piece[at:]
    return Text(text[:begin], piece, text[end:], key)


def mutated(parent, other, chance):
    text = parent.short()
    what = chance.randrange(4)
    if what == 0:  # a part of another text
        source, at = other.short(), chance.randrange(len(text) + 1)
        begin = chance.randrange(len(source) + 1)
        text = text[:at] + source[begin:begin + chance.choice((2, 8, 40, 200))] + text[at:]
    elif what == 1:  # less
        begin = chance.randrange(len(text) + 1)
        text = text[:begin] + text[begin + chance.choice((1, 4, 20)):]
    elif what == 2:  # something that means something
        at = chance.randrange(len(text) + 1)
        text = text[:at] + chance.choice(WORDS) + text[at:]
    return recut(text, parent.key, chance)


WORDS = ("[", "]", "{", "}", "[[", "]]", "*a", "&a ", "<<: *a", "? ", ": ", "- ", ",", "|\n", ">\n", "'", '"', "\\'", "# ", "\t",
         "!!str ", "!a ", "~", "${A}", "${A:-b}", "\n", "\n  ", "\n    ", "---\n", "0x1", "1e9", "5m", "\u00e4", "(a|b)*")


class Counter:
    """One process under callgrind. It writes the counts of each answer to a file of its own."""

    def __init__(self, program, policy):
        self.directory = tempfile.TemporaryDirectory()
        self.path = pathlib.Path(self.directory.name)
        (self.path / "policy.yaml").write_text(policy)
        self.answers = itertools.count(1)
        self.process = subprocess.Popen(
            ["valgrind", "--tool=callgrind", "--toggle-collect=counted_answer", "--dump-after=counted_answer",
             f"--callgrind-out-file={self.path}/counts", program, self.path / "policy.yaml"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)

    def close(self):
        self.process.kill()
        self.process.wait()
        self.directory.cleanup()

    def count(self, body, most_seconds=None):
        """Instructions of the answer; infinite if it takes longer than most_seconds."""
        review = self.path / "review.json"
        review.write_text(json.dumps(body))
        guard = threading.Timer(most_seconds or 0, self.process.kill)
        if most_seconds:
            guard.start()
        print(review, file=self.process.stdin, flush=True)
        answer = self.process.stdout.readline()
        guard.cancel()
        if answer != "answered\n":
            if most_seconds:
                return float("inf")
            sys.exit("cost fuzzer: the program under callgrind ended")
        counts = self.path / f"counts.{next(self.answers)}"
        found = re.search(r"(?m)^(?:summary|totals): (\d+)", counts.read_text())
        counts.unlink()
        return int(found.group(1))


def review(text, size, is_update):
    written = text.of_size(size)
    return instruction_shapes.review(written + "\n# new\n", written if is_update else None, text.key)


class Search:
    def __init__(self, program, policy, seed, decides_at_full_size):
        self.program, self.policy = program, policy
        self.decides_at_full_size = decides_at_full_size
        self.counter = Counter(program, limits(FRACTION) + policy)
        self.chance = random.Random(seed)
        self.kept = []  # (instructions, text)
        self.tried = 0

    def cost(self, text, is_update):
        """Instructions of a CREATE of the text, or of an UPDATE that adds a comment to it."""
        self.tried += 1
        return self.counter.count(review(text, BYTES, is_update))

    def is_too_much(self, text, is_update):
        if not self.decides_at_full_size:
            return True
        counter = Counter(self.program, limits(1) + self.policy)
        try:
            cost = counter.count(review(text, 4 << 20, is_update), FULL_SIZE_SECONDS)
        finally:
            counter.close()
        return cost > instruction_shapes.MOST

    def run(self, until, over):
        """A text above the bound and what it costs, or None. The first one found ends all searches."""
        for text in self.candidates():
            if time.monotonic() > until or over.is_set():
                return None
            is_update = self.chance.random() < 0.5
            cost = self.cost(text, is_update)
            if cost > BOUND and self.is_too_much(text, is_update):
                over.set()
                return cost, text
            self.keep(cost, text)

    def candidates(self):
        yield from seeds()
        while True:
            (_, parent), (_, other) = self.chance.choices(self.kept, k=2)
            yield mutated(parent, other, self.chance)

    def keep(self, cost, text):
        self.kept.append((cost, text))
        self.kept.sort(key=lambda entry: -entry[0])
        # Half of them the costliest, half of them any: what is cheap today may lead somewhere.
        while len(self.kept) > MOST_KEPT:
            self.kept.pop(self.chance.randrange(MOST_KEPT // 2, len(self.kept)))


def search(program, seconds, decides_at_full_size=True):
    """(texts above the bound, how many were tried, instructions of the worst below it)"""
    until, over = time.monotonic() + seconds, threading.Event()
    searches = [Search(program, policy, seed, decides_at_full_size) for seed, policy in enumerate(POLICIES)]
    try:
        with concurrent.futures.ThreadPoolExecutor(len(searches)) as pool:
            found = [each for each in pool.map(lambda one: one.run(until, over), searches) if each]
    finally:
        for each in searches:
            each.counter.close()
    worst = max((each.kept[0][0] for each in searches if each.kept), default=0)
    return found, sum(each.tried for each in searches), worst


def main():
    build, seconds = pathlib.Path(sys.argv[1]) / "bench" / "pure_path", float(sys.argv[2])
    found, tried, _ = search(build / "counted_reviews_planted", PROOF_SECONDS, decides_at_full_size=False)
    if not found:
        sys.exit(f"cost fuzzer: did NOT find the planted loop in {tried} texts")
    print(f"cost fuzzer: found the planted loop after {tried} texts", flush=True)
    found, tried, worst = search(build / "counted_reviews", seconds)
    for cost, text in found:
        print(f"{cost:,} instructions, {cost / BOUND:.1f} times the bound, for {BYTES:,} bytes ({text.key}) of\n"
              f"  {text.head!r}\n  and again and again {text.piece!r}\n  {text.tail!r}")
    if found:
        sys.exit("cost fuzzer: something is not charged for, or too little")
    print(f"cost fuzzer: {tried} texts; at 1/{FRACTION} of the size, the worst takes {worst / BOUND:.2f} of the scaled bound. "
          "Each one above 1 was counted again at full size, and is within the bound.")


if __name__ == "__main__":
    main()
