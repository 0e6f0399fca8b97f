"""Municipal orders (arrêtés): evacuations, road closures, requisitions, and the orders that lift them."""
