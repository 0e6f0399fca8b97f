"""What a household must do. `engine.decide` says it, and every channel displays its answer.

No other module of the room tests an address against an order.
"""
