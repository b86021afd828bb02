"""A process that has stood still, as under a CPU quota, still answers the calls that are on time."""

import signal
import time
from concurrent.futures import ThreadPoolExecutor

from reviews import padded, review, service


def test_a_call_that_arrives_at_the_end_of_a_stall_gets_its_whole_time(serve):
    server = serve("--body-timeout=3s")
    connections = [server.connect() for _ in range(4)]
    assert all(server.post("validate", review(service()), connection).status == 200 for connection in connections)
    server.signal(signal.SIGSTOP)
    with ThreadPoolExecutor(len(connections)) as pool:
        try:
            time.sleep(3.2)
            calls = [pool.submit(server.post, "validate", padded(800_000), connection) for connection in connections]
            time.sleep(0.3)
        finally:
            server.signal(signal.SIGCONT)
        assert [call.result().status for call in calls] == [200] * len(calls)
