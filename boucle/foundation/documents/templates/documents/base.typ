// Shared by every PDF template; `exports.py` puts it beside the template. Users' text is data here, never markup.
#let content = json(bytes(sys.inputs.content))
// The colours of `tokens.css`.
#let (brand, tint, grey) = (rgb("#0b5f58"), rgb("#e1f1ee"), rgb("#4f5f69"))
#let hair = 0.4pt + luma(190)
#let square = box(rect(width: 0.85em, height: 0.85em, stroke: 0.9pt), baseline: 0.1em)
#let dotted(..parts) = parts.pos().filter(part => part != "").join(" · ")
#let phone = regex(sys.inputs.phone)

// `#show: base.with(language: …)` at the top of a template.
#let base(language: "fr", size: 10.5pt, body) = {
  set text(lang: language, font: ("Public Sans", "Libertinus Serif"), size: size * 0.9) // this font runs large
  show heading: set text(fill: brand)
  show link: set text(hyphenate: false)
  show phone: number => context box(width: measure(number).width, number) // with no width, a box may wrap inside
  // A very long word may break anywhere, instead of running off the page.
  let long-word = regex("[\\p{L}\\p{N}_]{32,}")
  if not sys.inputs.content.contains(long-word) { body } else { // the rule slows every paragraph down
    show long-word: word => word.text.clusters().map(box).join()
    body
  }
}

// A block that is kept on one page if it is short. With `breakable: false`, a long one would be cut off.
#let keep-together(above: auto, below: auto, ..style, body) = block(above: above, below: below, layout(area => {
  let height = measure(block(width: area.width, ..style, body)).height
  block(width: 100%, breakable: height > calc.min(page.width, page.height) * 0.8, ..style, body)
}))

// An upper estimate of the lines that data takes. Measuring would lay it out twice.
#let count-lines(data) = { let all = json.encode(data, pretty: false); all.len() / 60 + all.matches("\\n").len() }

// Call `draw` with a table's columns, widening those that are too narrow for a phone number. `texts` has each one's text.
#let fit-phones(columns, texts, draw) = {
  let needs = texts.map(all => calc.max(0, ..all.matches(phone).map(found => found.text.clusters().len())))
  if needs.all(need => need == 0) { return draw(columns) }
  layout(area => {
    let weights = columns.map(each => if type(each) == fraction { each / 1fr } else if each == auto { 14 } else { 0 })
    let needs = needs.map(need => if need == 0 { 0pt } else { need * 0.56em.to-absolute() + 10pt })
    let fitted = columns
    for _ in columns { // widening one narrows the others
      let free = area.width - fitted.filter(each => type(each) == length).sum(default: 0pt).to-absolute()
      let at = range(columns.len()).find(at => weights.at(at) > 0 and free * weights.at(at) / weights.sum() < needs.at(at))
      if at == none { break }
      fitted.at(at) = needs.at(at)
      weights.at(at) = 0
    }
    draw(fitted)
  })
}

#let page-footer(note) = context {
  set text(size: 8.5pt, fill: grey)
  [#note #h(1fr) #counter(page).display("1 / 1", both: true)]
}

#let picture(item) = image(item.file, width: item.cm * 1cm, alt: item.description)

// Render Markdown that was parsed into a tree of nodes.
#let inline(nodes) = nodes.map(node => {
  let inside() = inline(node.children)
  if node.kind == "text" { node.text }
  else if node.kind == "code" { raw(node.text) }
  else if node.kind == "strong" { strong(inside()) }
  else if node.kind == "em" { emph(inside()) }
  else if node.kind == "struck" { strike(inside()) }
  else if node.kind == "link" { link(node.href, underline(inside())) }
  else if node.kind == "photo" { box(picture(node)) }
  else if node.kind == "break" { linebreak() }
  else { inside() }
}).join()

// `custom` maps a kind of node to the function that renders it instead.
#let markdown(nodes, custom: (:)) = for node in nodes {
  let nested(parent) = markdown(parent.children, custom: custom)
  if node.kind in custom { custom.at(node.kind)(node) }
  else if node.kind == "paragraph" { par(inline(node.children)) }
  else if node.kind == "heading" { block(above: 1.3em, below: 0.7em, sticky: true, strong(inline(node.children))) }
  else if node.kind == "bullets" { list(..node.children.map(nested)) }
  else if node.kind == "numbers" { enum(start: node.start, ..node.children.map(nested)) }
  else if node.kind == "quote" { block(inset: (left: 1em), stroke: (left: 2pt + luma(180)), nested(node)) }
  else if node.kind == "pre" { block(inset: 6pt, stroke: hair, width: 100%, raw(node.text)) }
  else if node.kind == "table" {
    let (head, ..rows) = node.children.map(row => row.children.map(cell => [#inline(cell.children)]))
    set text(size: 0.9em, hyphenate: true)
    set par(justify: false)
    let texts = range(head.len()).map(at => json.encode(node.children.map(row => row.children.at(at)), pretty: false))
    fit-phones((auto,) * head.len(), texts, columns => table(columns: columns, stroke: hair, table.header(..head.map(strong)), ..rows.flatten()))
  }
  else if node.kind == "rule" { line(length: 100%, stroke: hair) }
  else { inline((node,)) }
}
