"""Decrees (arrêtés): evacuations, road closures, requisitions, and the decrees that lift them."""
