"""Server-side SVG charts, each with a headline and a data table.

A `Figure` combines the three. The engine has one module per chart type, plus meters and sparklines for table cells.
"""
