"""Pure SVG drawing. Colours are CSS classes; geometry is in attributes."""
