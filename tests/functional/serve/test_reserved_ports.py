"""A port that the tests choose for a server is nobody else's, before the server starts and after it ends."""

import socket

import pytest
from harness.processes import free_port


def test_the_kernel_gives_a_reserved_port_to_nobody_else():
    reserved = {free_port() for _ in range(100)}
    for reuse in (0, 1) * 2000:
        with socket.socket() as other:
            other.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, reuse)
            other.bind(("127.0.0.1", 0))
            assert other.getsockname()[1] not in reserved


def test_servers_take_turns_on_a_reserved_port():
    address = ("127.0.0.1", free_port())
    for _ in range(2):
        with pytest.raises(ConnectionRefusedError):
            socket.create_connection(address)
        with socket.create_server(address):
            socket.create_connection(address).close()
