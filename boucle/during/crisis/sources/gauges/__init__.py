"""River gauges: their water heights, thresholds and chart."""
