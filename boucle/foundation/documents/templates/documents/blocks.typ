// The blocks of a document, one function each. User text arrives as strings, never as markup.
#import "base.typ": *
#let rule = 0.6pt + luma(150)
#let label(it) = text(size: 0.82em, fill: grey, it)


#let prose(item, words) = if item.is_staff {
  block(width: 100%, inset: (left: 10pt, y: 6pt), stroke: (left: 2.5pt))[
    #block(sticky: true, strong(label(words.staff_text)))
    #markdown(item.text)
  ]
} else if content.paper.layout == "booklet" {
  markdown(item.text, custom: (heading: node => heading(level: calc.max(2, node.level - 1), outlined: false, inline(node.children))))
} else { markdown(item.text) }

#let paragraph(item, words) = {
  if item.style == "quote" { block(inset: (left: 1em, y: 2pt), stroke: (left: 2pt + brand), emph(item.text)) }
  else if item.style == "code" { block(width: 100%, inset: 6pt, radius: 3pt, fill: tint, raw(item.text)) }
  else if item.style == "note" { par(label(item.text)) }
  else { par(item.text) }
}

#let bullets(item, words) = {
  list(..item.items.map(each => [#each.text #text(size: 0.9em, fill: grey, each.note)#if each.children != () { list(..each.children) }]))
  if item.total > item.items.len() { par(strong[#words.more #(item.total - item.items.len())]) }
}

#let photo(item, words) = figure(picture(item), caption: label(item.description), numbering: none)

// Tables. Text columns share the width by length; number columns fit their content and header.
#let characters(value) = value.clusters().len()
#let longest(item, at) = calc.max(0, ..item.rows.map(row => row.at(at).split("\n").map(characters)).flatten())
#let width(item, at) = {
  let length = longest(item, at)
  if at > 0 and length == 0 { 12fr } // an empty column, to fill in by hand
  else if item.numbers.at(at, default: false) {
    calc.max(length, ..item.head.at(at).split(regex("[\\s\u{a0}]")).map(characters)) * 0.64em + 9pt
  }
  else if at > 0 and length <= 9 { auto } else { calc.clamp(length, if at == 0 { 24 } else { 14 }, 60) * 1fr }
}
#let cell(words) = words.split("\n").join(linebreak())
// A row's name is bold, but not the text below it.
#let named(words) = {
  let (first, ..rest) = words.split("\n")
  strong(first)
  for line in rest [#linebreak()#line]
}
#let fit-narrow(body) = {
  // Only a long word can overflow a narrow column.
  show regex("\\p{L}{12,}"): set text(hyphenate: true)
  body
}
#let grid(item, words) = {
  if item.caption != "" { block(above: 1.4em, below: 0.6em, sticky: true, strong(item.caption)) }
  let has-head = item.head.any(name => name != "")
  let is-blank = item.row_height_mm > 0 or item.rows.all(row => row.all(value => value.trim() == ""))
  let ticked = item.is_ticked
  let columns = range(item.head.len()).map(at => if item.widths != () { item.widths.at(at) * 1fr } else { width(item, at) })
  set text(size: if ticked { 1em } else { 0.9em }, hyphenate: false)
  show: if item.head.len() > 3 { fit-narrow } else { body => body }
  set par(justify: false)
  let texts = range(item.head.len()).map(at => item.rows.map(row => row.at(at)).join("\n") + "")
  fit-phones((1.6em,) * int(ticked) + columns, ("",) * int(ticked) + texts, columns => table(
    columns: columns,
    align: (x, y) => if item.numbers.at(x - int(ticked), default: false) and x >= int(ticked) { right } else { left },
    stroke: (x, y) => (bottom: hair, left: if x > 0 and is-blank { hair }),
    fill: (x, y) => if y == 0 and has-head { tint },
    inset: (x: 4pt, y: 5pt),
    ..if has-head { (table.header(..(if ticked { ([],) } else { () }), ..item.head.map(name => text(weight: "bold", size: 0.9em, hyphenate: false, name))),) },
    ..item.rows.map(row => {
      let cells = row.enumerate().map(((at, value)) => if at == 0 and item.has_row_headers { named(value) } else { cell(value) })
      if item.row_height_mm > 0 { cells.at(0) = std.grid(columns: (0pt, 1fr), block(height: item.row_height_mm * 1mm - 10pt), cells.at(0)) }
      if ticked { (square,) + cells } else { cells }
    }).flatten(),
  ))
}

#let steps(item) = {
  set par(justify: false)
  for (at, step) in item.steps.enumerate() {
    keep-together(above: 0.9em, std.grid(
      columns: (1.5em, 1.5em, 1fr), column-gutter: 0.3em,
      square, strong(str(at + 1) + "."), markdown(step),
    ))
  }
}

#let begins(item, words) = if item.trigger != "" [#strong(words.begins) #item.trigger]

#let panel(item) = keep-together(above: 0.9em, inset: 0.8em, radius: 6pt, fill: tint)[
  #std.grid(columns: (2.6em, 1fr), column-gutter: 0.8em, align: horizon, image(bytes(item.icon), format: "svg"))[
    #text(size: 1.3em, fill: brand, strong(item.title))#if item.role != "" [ \ #label(item.role)]
  ]
  #enum(numbering: at => text(fill: brand, strong(str(at))), indent: 0.6em, body-indent: 0.9em, ..item.steps.map(markdown))
]

#let card(item, words) = if item.icon != "" { panel(item) } else { keep-together(above: 1.4em, inset: 10pt, radius: 6pt, stroke: brand)[
  #block(sticky: true)[#text(size: 1.15em, strong(item.title)) #h(1fr) #label(item.role)]
  #begins(item, words)
  #steps(item)
] }

#let message(item, words) = keep-together(above: 1.4em)[
  #block(below: 0.5em, sticky: true)[#strong(item.title) #h(1fr) #label(item.tags)]
  #block(width: 100%, inset: 9pt, stroke: 0.6pt, cell(item.text))
]

#let person(item) = std.grid(columns: (3fr, 2fr), column-gutter: 1em)[
  #strong(item.function) #if item.affiliation != "" [#linebreak() #label(item.affiliation)]
  #if item.name != "" [#linebreak() #item.name]
  #if item.mail != "" [#linebreak() #label(item.mail)]
][
  #align(right, text(size: 1.1em, weight: "bold", item.phones.join(linebreak())))
]

#let line-of(item, words, lead) = block(spacing: 0pt, breakable: count-lines(item) > 20, inset: (y: 6pt), stroke: (bottom: hair), std.grid(
  columns: (2em, 1fr), lead, {
    person(item)
    if item.deputies.len() > 0 {
      block(above: 0.6em, below: 0.4em, label(words.unanswered))
      for deputy in item.deputies { block(inset: (left: 0.8em), above: 0.5em, stroke: (left: 1.2pt + luma(150)), person(deputy)) }
    }
  },
))

#let directory(item, words) = {
  if item.chain.len() > 0 {
    block(above: 1.2em, below: 0.4em, sticky: true, strong(words.first))
    for each in item.chain { line-of(each, words, text(size: 1.3em, weight: "bold", each.rank)) }
  }
  if item.others.len() > 0 {
    if item.chain.len() > 0 { block(above: 1.4em, below: 0.4em, sticky: true, strong(words.others)) }
    for each in item.others { line-of(each, words, square) }
  }
}

#let lines(item, words) = for _ in range(item.count) { block(above: 0.95cm, below: 0pt, line(length: 100%, stroke: hair)) }

#let boxes(item, words) = keep-together(above: 1em, for (at, row) in item.rows.enumerate() {
  if at > 0 { block(width: 100%, spacing: 5pt, align(center, polygon(fill: brand, (0pt, 0pt), (14pt, 0pt), (7pt, 8pt)))) }
  let across = if row.len() in (5, 6) { 3 } else { calc.min(row.len(), 4) } // no box alone on its line
  let width = if row.len() == 1 and item.rows.len() > 1 { 60% } else { 1fr }
  block(width: 100%, spacing: 0pt, align(center, std.grid(
    columns: (width,) * across, gutter: 6pt, inset: 8pt, fill: (x, y) => if across * y + x < row.len() { tint },
    ..row.map(((title, body)) => [#text(fill: brand, strong(title))#if body != "" [ \ #cell(body)]]),
  )))
})

#let drawing(item, words) = block(width: if content.paper.layout == "board" { 60% } else { auto }, stroke: if item.is_framed { hair }, image(bytes(item.svg), format: "svg", width: 100%, alt: item.description))

#let any(item, words) = {
  let known = (prose: prose, paragraph: paragraph, bullets: bullets, photo: photo,
    table: grid, card: card, message: message, directory: directory, lines: lines, drawing: drawing, boxes: boxes)
  (known.at(item.kind))(item, words)
}
