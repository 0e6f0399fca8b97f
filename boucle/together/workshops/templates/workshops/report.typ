// The blocks of `results/report.py`: the report on A4, or one step's board on A3.
#import "base.typ": *
#let is-board = content.paper == "a3"
#set document(title: content.title)
#set page(paper: content.paper, flipped: is-board, margin: 18mm, header: page-header(content.title), footer: page-footer(""))
#show: base.with(language: content.language, size: if is-board { 15pt } else { 10.5pt })
#set text(hyphenate: true)
#show heading: set block(above: 1.5em, below: 0.8em)
#show heading: set text(hyphenate: false)

#let lines(cell) = cell.map(line => block(above: 0.9em, below: 0.9em, line)).join()

#let show-table(part) = {
  let width(index) = if index in part.wide { 1fr } else if index == 0 and (part.head == () or part.wide.len() > 1) {
    if part.wide.len() > 3 { 8em } else { 11em }
  } else { auto }
  set text(size: if part.wide.len() > 3 { 0.85em } else { 1em })
  table(
    columns: range(part.rows.first().len()).map(width),
    stroke: hair,
    ..if part.head != () { (table.header(..part.head.map(title => table.cell(fill: luma(240), strong(title)))),) },
    ..part.rows.map(row => row.map(cell => [#lines(cell)])).flatten(),
  )
}

// Empty columns keep their height, to be filled in by hand.
#let show-columns(part) = table(
  columns: part.head.map(_ => 1fr),
  stroke: 0.5pt,
  table.header(..part.head.map(strong)),
  ..part.rows.first().map(cell => [#lines(cell) #if cell.len() < 4 { v(110mm) }]),
)

#let show-plane(part) = {
  let side = if is-board { 130mm } else { 85mm }
  let at(point, radius, body) = place(dx: side * point.at(0) / 100 - radius, dy: side * (1 - point.at(1) / 100) - radius, body)
  let chart = box(width: side, height: side, stroke: hair, {
    place(dy: side / 2, line(length: side, stroke: hair))
    place(dx: side / 2, line(angle: 90deg, length: side, stroke: hair))
    for card in part.points { for point in card.places { at(point, 0.8mm, circle(radius: 0.8mm, fill: luma(170))) } }
    for (number, card) in part.points.enumerate(start: 1) {
      if card.median != none {
        at(card.median, 3mm, circle(radius: 3mm, fill: black, inset: 0pt, align(center + horizon, text(9pt, white)[#number])))
      }
    }
  })
  block(breakable: false, grid(
    columns: (1fr, side, 1fr), gutter: 4mm, align: (right + horizon, center + horizon, left + horizon),
    [], part.axes.top, [], part.axes.left, align(top + left, chart), part.axes.right, [], part.axes.bottom, [],
  ))
}

#text(size: if is-board { 1em } else { 1.9em }, weight: "bold", hyphenate: false, content.title)

#for part in content.blocks {
  if part.kind == "heading" { heading(level: part.level - 1, part.text) }
  else if part.kind == "markdown" { markdown(part.nodes) }
  else if part.kind == "quote" { block(inset: (left: 1em, y: 2pt), stroke: (left: 2pt + luma(180)), emph(part.text)) }
  else if part.kind == "list" { list(..part.items.map(item => [#item.first() #if item.len() > 1 { list(..item.slice(1)) }])) }
  else if part.kind == "table" { if part.rows != () { show-table(part) } }
  else if part.kind == "columns" { show-columns(part) }
  else if part.kind == "plane" { show-plane(part) }
  else if part.kind == "photo" { figure(image(part.file, width: 100%, height: 90mm, fit: "contain"), caption: part.text, numbering: none) }
  else { par(part.text) }
}
