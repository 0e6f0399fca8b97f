"""An SMS gateway that only checks the rate. That of the tests would take a tenth of a processor from the site."""

import asyncio
import threading
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from typing import Any

import uvloop

from benchmarks import sms
from benchmarks.night import read_message

ACCEPTED = b'HTTP/1.1 201 Created\r\nContent-Length: 22\r\n\r\n{"messageId":%8d}'
TOO_FAST = b"HTTP/1.1 429 Too Many Requests\r\nContent-Length: 0\r\n\r\n"


@contextmanager
def serve() -> Iterator[Any]:
    from tests.gateways import Gateway

    gateway = Gateway("brevo")
    gateway.rate = sms.RATE

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer), suppress(OSError, EOFError):
            while await read_message(reader, decodes=False):
                await asyncio.sleep(sms.LATENCY_SECONDS)
                if gateway.check_rate():
                    writer.write(TOO_FAST)
                else:
                    gateway.times.append(time.monotonic())
                    writer.write(ACCEPTED % len(gateway.times))

    async def listen() -> None:
        async with await asyncio.start_server(answer, sock=gateway.socket):
            await asyncio.to_thread(gateway.released.wait)

    threading.Thread(target=uvloop.run, args=[listen()], daemon=True).start()
    try:
        yield gateway
    finally:
        gateway.released.set()
