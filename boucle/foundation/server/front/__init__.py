"""The ASGI application in front of the WSGI one, so that a rush of one kind of request never holds up the others.

`router` answers cached pages and live polls on the event loop, and sends every other request to the pool of threads for
its kind. `pools` take turns, and `bridge` runs WSGI in them. `refusal` is the page shown when a queue is full.
"""
