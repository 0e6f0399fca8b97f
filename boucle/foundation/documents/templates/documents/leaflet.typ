// Fill the six panels of an A4 sheet that folds in three, with the largest text that fits. A part that `begins_page`
// follows the cover panel; if it opens with a picture, that picture spans two panels where there is room.
#let (narrow, wide, tall) = (83mm, 182mm, 187mm)
#let largest = 12 // points

// Cut a part where a panel may end: between its blocks, and between the paragraphs of its prose.
#let cut(part) = {
  if part.is_unbroken or part.is_optional { return (part,) }
  let pieces = part.blocks.map(item => if item.kind == "prose" { item.text.map(node => (..item, text: (node,))) } else { (item,) })
  pieces.flatten().enumerate().map(((at, item)) => (..part, blocks: (item,), ..if at > 0 { (title: "", begins_page: false) }))
}

// Make the rows that are filled in by hand share a whole panel.
#let stretch(item) = if item.at("row_height_mm", default: 0) == 0 { item } else { (..item, row_height_mm: 168 / item.rows.len()) }

// Return each panel's contents, or none if six panels are too few.
#let pack(front, pieces, draw, size, is-wide) = {
  let sized(body, width, size) = block(width: width, spacing: 0pt, breakable: false, text(size: size, body))
  let panels = ((sized(front, narrow, size),),)
  let (used, reserved) = (measure(panels.first().first()).height, 0mm)
  let inside = pieces.position(piece => piece.begins_page)
  for (at, piece) in pieces.enumerate() {
    let is-cover = inside != none and at < inside
    let spans = is-wide and at == inside and panels.len() == 1
    let is-alone = at == pieces.len() - 1 and piece.is_optional and panels.len() < 6
    if is-alone { piece.blocks = piece.blocks.map(stretch) }
    let body = sized(draw(piece), if spans { wide } else { narrow }, if is-cover { calc.min(size, 9.5pt) } else { size })
    let (height, above) = (measure(body).height, if piece.title == "" { 0.9 * size } else { 1.9 * size })
    if is-alone or (at == inside and panels.len() == 1) { used = tall }
    while used + above + height > tall {
      if panels.len() == 6 { return none }
      let is-under-picture = panels.len() == 2 and reserved > 0mm
      panels.push(if is-under-picture { (block(height: reserved, spacing: 0pt),) } else { () })
      used = if is-under-picture { reserved } else { -above }
    }
    if spans { reserved = height }
    panels.last().push(if used < 0mm { body } else { v(above) + body })
    used += above + height
  }
  panels
}

#let fold(front, parts, draw) = {
  let pieces = parts.map(cut).flatten()
  let optional = pieces.filter(piece => piece.is_optional)
  let first = pieces.find(piece => piece.begins_page)
  let has-picture = first != none and first.blocks.first().kind == "drawing"
  // Optional parts go, last first, before the text gets small: (picture is wide, optional parts kept, least size).
  let attempts = ((true, optional.len(), 9), (true, optional.len() - 1, 9), (false, optional.len(), 9), (false, 1, 8.5), (false, 0, 6))
  for (is-wide, count, least) in attempts.filter(attempt => has-picture or not attempt.first()) {
    let dropped = optional.slice(calc.clamp(count, 0, optional.len()))
    let attempt(size) = pack(front, pieces.filter(piece => piece not in dropped), draw, size, is-wide)
    let panels = attempt(least * 1pt)
    if panels == none { continue }
    let (fits, fails) = (int(2 * least), 2 * largest + 1) // in half points; each try lays the whole text out
    while fails - fits > 1 {
      let middle = calc.div-euclid(fits + fails, 2)
      let larger = attempt(middle * 0.5pt)
      if larger == none { fails = middle } else { (fits, panels) = (middle, larger) }
    }
    return panels.map(panel => panel.join()).join(colbreak())
  }
  // Nothing is ever cut off: a text that is too long takes a second sheet.
  set text(size: 9pt)
  front
  for part in parts { v(1em); draw(part) }
}
