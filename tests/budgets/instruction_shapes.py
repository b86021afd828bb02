#!/usr/bin/env python3
"""Holds the instructions of a whole review of every costly shape below a bound: instruction_shapes.py PURE_PATH [PART OF A NAME]

Each shape is reviewed at x, 4x and 16x, as the text of a CREATE, and at the size that took most as both texts of an UPDATE. No review may
take more than its bound, and from one size to the next they may grow 1.3 times as fast as the text does, unless
the budget has stopped the larger one.
"""
import concurrent.futures
import json
import pathlib
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parent))
import counting  # noqa: E402
import rollout_shapes  # noqa: E402
import shapes  # noqa: E402

MOST = 3_200_000_000
MOST_FOR_A_RESOURCE = 2 * MOST  # both of its states are checked for each Tempo that the operator may run
FASTEST = 1.3
SIZES = (104_000, 416_000, 1_664_000)
OTHER_SIZES = {"four nests": (20_000, 80_000, 320_000), "as deep as may be": SIZES, "nest": (2_500, 10_000, 40_000),
               "colons in": (256_000, 1_024_000, 4_096_000),  # as large as gzip lets a text be
               "look like numbers": (256_000, 1_024_000, 4_096_000), "blank lines after": (256_000, 1_024_000, 4_096_000),
               "one long tag": (256_000, 1_024_000, 4_096_000),
               "much in the deep": (5_000, 20_000, 80_000),
               "tempo.yaml:": (52_000, 208_000, 832_000)}  # with more, the limit of nodes ends the reading early
CAPPED = 300_000_000  # the budget stops a text; whatever takes more may be one of those


def sizes_of(name):
    return next((sizes for part, sizes in OTHER_SIZES.items() if part in name), SIZES)


def config_map(content, generation):
    content = dict(content)
    return {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "tempo-runtime", "namespace": "tempo", "generation": generation,
                         "labels": {"app.kubernetes.io/name": "tempo", "app.kubernetes.io/version": "3.0.3"},
                         "annotations": content.pop("annotations", {})}, **content}


def review(text, stored=None, key="overrides.yaml"):
    return review_of({"data": {key: text}}, None if stored is None else {"data": {key: stored}})


def review_of(new, stored):
    request = {"uid": "7f0c2a4e-0000-4000-8000-000000000001", "kind": {"group": "", "version": "v1", "kind": "ConfigMap"},
               "resource": {"group": "", "version": "v1", "resource": "configmaps"}, "name": "tempo-runtime",
               "namespace": "tempo", "operation": "CREATE" if stored is None else "UPDATE",
               "userInfo": {"username": "somebody"}, "object": config_map(new, 2)}
    if stored is not None:
        request["oldObject"] = config_map(stored, 1)
    return {"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request}


def instructions(pure_path, body, policy=None):
    with tempfile.NamedTemporaryFile("w", suffix=".json") as file, tempfile.NamedTemporaryFile("w") as rules:
        json.dump(body, file)
        file.flush()
        rules.write(policy or "")
        rules.flush()
        return counting.instructions(pure_path, "answer", file.name, 1, *([rules.name] if policy else []))


def all_names():
    return [*shapes.SHAPES, *shapes.UNDER_POLICIES, *shapes.OBJECTS]


def text_of(name):
    """(data key, policy, shape) of a shape that is one text."""
    return shapes.UNDER_POLICIES.get(name) or ("overrides.yaml", None, shapes.SHAPES[name])


def updates_of(text, key, policy):
    """Reviews with this stored text: a comment is added to it; under a policy, also: all of it is removed."""
    emptied = "tenants: []\n" if key == "tenants.yaml" else shapes.GOOD
    return [review(text + "# new\n", text, key), *([review(emptied, text, key)] if policy else [])]


def largest(name):
    """(policy, reviews) of a shape at its full size: the first is a CREATE where there is one."""
    size = max(sizes_of(name))
    if name in shapes.OBJECTS:
        policy, shape = shapes.OBJECTS[name]
        return policy, [review_of(*shape(size))]
    key, policy, shape = text_of(name)
    text = shape(size)
    return policy, [review(text, key=key), *updates_of(text, key, policy)]


def measure(pure_path, name, base):
    if name in rollout_shapes.REVIEWS:
        return measure_reading(pure_path, name, base)
    if name in shapes.OBJECTS:
        return measure_object(pure_path, name, base)
    key, policy, shape = text_of(name)
    texts = [shape(size) for size in sizes_of(name)]

    def cost_of(body):
        return instructions(pure_path, body, policy) - base

    costs = [cost_of(review(text, key=key)) for text in texts]
    worst = texts[costs.index(max(costs))]
    update = max(map(cost_of, updates_of(worst, key, policy)))
    return report(name, costs, [update], [len(text) for text in texts])


def measure_object(pure_path, name, base):
    policy, shape = shapes.OBJECTS[name]
    bodies = [review_of(*shape(size)) for size in sizes_of(name)]
    costs = [instructions(pure_path, body, policy) - base for body in bodies]
    return report(name, costs, [], [len(json.dumps(body)) for body in bodies])


def measure_reading(pure_path, name, base):
    """The reviews of a server that reads ConfigMaps."""
    shape = rollout_shapes.REVIEWS[name]
    costs = []
    for update in map(shape.at, shape.sizes):
        with tempfile.TemporaryDirectory() as directory:
            folder = pathlib.Path(directory)
            for stored in update.stored:
                (folder / f"{stored['metadata']['name']}.json").write_text(json.dumps(stored))
            (folder / "review.json").write_text(json.dumps(update.review()))
            (folder / "policy.yaml").write_text(shape.policy)
            costs.append(counting.instructions(pure_path, "reading", folder / "review.json", 1, folder / "policy.yaml") - base)
    return report(name, costs, [], shape.sizes)


def report(name, costs, update, sizes):
    growth = [b / a / (y / x) for a, b, x, y in zip(costs, costs[1:], sizes, sizes[1:])]
    most = MOST_FOR_A_RESOURCE if name.startswith("TempoStack") else MOST
    faults = [f"{name}: {cost:,} instructions" for cost in (*costs, *update) if cost > most]
    faults += [f"{name}: grows {rate:.2f} times as fast as the text" for rate, cost in zip(growth, costs[1:])
               if rate > FASTEST and cost < CAPPED]
    line = " ".join(f"{cost / 1e6:8.1f}" for cost in (*costs, *update))
    print(f"{name:42} {line}  {' '.join(f'{rate:.2f}' for rate in growth)}", flush=True)
    return faults


def main():
    pure_path, *part = sys.argv[1:]
    names = [name for name in (*all_names(), *rollout_shapes.REVIEWS) if not part or part[0] in name]
    # Only what every run pays is subtracted. A policy with rules for Services also loads the well-known annotations.
    base = instructions(pure_path, review(""), shapes.rules(shapes.OVERRIDES))
    print(f"{'millions of instructions':42} {'x':>8} {'4x':>8} {'16x':>8} {'update':>8}  growth")
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        faults = [fault for found in pool.map(lambda name: measure(pure_path, name, base), names) for fault in found]
    if faults:
        sys.exit("\n".join(faults))


if __name__ == "__main__":
    main()
