// A document. The content is JSON in `sys.inputs.content`.
#import "blocks.typ" as blocks
#import "leaflet.typ" as leaflet
#import "base.typ": *
#let paper = content.paper
#let words = content.words
#let has-cover = paper.layout == "plan"
#let (is-board, is-brief) = (paper.layout == "board", paper.layout == "brief")
#let is-compact = is-board or is-brief or paper.layout == "landscape"
#let scan = if paper.qr_label == "" { words.scan } else { paper.qr_label }
#let qr(side) = if paper.qr != "" { image(bytes(paper.qr), format: "svg", width: side, alt: scan + " " + paper.address) }
#let logo(height) = if content.has_logo { block(width: 3 * height, image("logo.png", height: height, fit: "contain")) }

#set document(title: dotted(paper.title, paper.place), description: paper.audience)
#show: base.with(language: if paper.language == "" { words.language } else { paper.language },
  size: if is-board { 17pt } else if is-brief { 10pt } else { 11pt })
#set par(leading: 0.62em, spacing: 0.95em, justify: false)
#set list(spacing: 0.65em, indent: 0.4em)
#set enum(spacing: 0.65em, indent: 0.4em)

#let head = [
  #set text(size: 8.5pt, fill: blocks.grey)
  #paper.header #h(1fr) #strong(text(fill: black, paper.audience))
  #v(-0.6em) #line(length: 100%, stroke: blocks.hair)
]
#let foot = page-footer(dotted(paper.state, words.printed))
// The inner margin is wider, to leave room for binding.
#set page(
  paper: "a4", binding: left, margin: (inside: 2.6cm, outside: 1.9cm, top: 2.4cm, bottom: 2.1cm),
  header: context if not (has-cover and counter(page).get().first() == 1) { head },
  footer: context if not (has-cover and counter(page).get().first() == 1) { foot },
)
#set page(margin: (x: 15mm, top: 19mm, bottom: 16mm), flipped: not is-brief) if is-compact
#set page(paper: "a3") if is-board
#set page(foreground: rotate(-35deg, text(size: 80pt, weight: "bold", fill: luma(0, 8%), paper.watermark))) if paper.watermark != ""

#show heading: set block(sticky: true)
#show heading.where(level: 1): set text(size: 15pt) if paper.layout != "leaflet"
#show heading.where(level: 2): set text(size: 12pt)
#show heading.where(level: 3): set text(size: 10.5pt)
#show heading.where(level: 1): set block(above: 1.7em, below: 0.8em)
#show heading.where(level: 2): set block(above: 1.9em, below: 0.7em)
#show heading: it => block(if it.numbering != none { it } else { it.body })

#let titled(part) = if part.title != "" {
  heading(level: calc.min(part.depth, 4), outlined: has-cover or paper.layout == "booklet", {
    if part.number != "" [#part.number#h(0.6em)]
    part.title
  })
}
#let part-body(part) = {
  titled(part)
  let details = dotted(part.marks, part.facts)
  if part.is_draft { block(below: 0.7em, sticky: true, box(inset: 4pt, stroke: 1.2pt, strong(words.draft))) }
  if details != "" { block(below: 1em, sticky: true, par(justify: false, blocks.label(details))) }
  for item in part.blocks { blocks.any(item, words) }
}
// A short section of tasks stays on one page with its heading.
#let set-part(part) = {
  if part.begins_page { pagebreak(weak: true) }
  let body = if part.is_form {
    set par(leading: 1.5em, spacing: 2.2em)
    show "………": box(width: 4cm, repeat[.])
    part-body(part)
  } else { part-body(part) }
  if part.title != "" and part.blocks.any(item => item.at("is_ticked", default: false)) {
    let rows = part.blocks.map(item => item.at("rows", default: ()).len()).sum()
    if rows + count-lines(part) > 40 { body } else { block(above: 2.4em, breakable: false, body) }
  } else if part.is_unbroken { block(width: 100%, above: 2.2em, breakable: false, body) } else { body }
  if part.ends_page { pagebreak(weak: true) }
}

// The URL of the online page, as a QR code and as text.
#let here(side) = if paper.address == "" { none } else { grid(columns: (side, 1fr), column-gutter: 0.8em, align: horizon, qr(side), [
  #set par(justify: false)
  #set text(size: 9pt)
  #strong(scan) \ #link(paper.address, paper.address)
]) }

#let banner(size, note) = block(width: 100%, inset: (x: 0.7 * size, y: size), radius: 6pt, fill: brand, {
  set text(fill: white, hyphenate: false)
  block(below: 0.6 * size, text(size: 13pt, paper.place))
  block(below: 0.7 * size, par(leading: 0.4 * size, text(size: size, strong(paper.title))))
  note
})

#let cover = {
  logo(2.2cm)
  v(2cm)
  banner(30pt, text(size: 13pt, paper.state))
  text(size: 13pt, paper.lede)
  v(1fr)
  block(width: 100%, inset: 12pt, radius: 6pt, fill: tint, text(size: 13pt, weight: "bold", paper.audience))
  v(0.9cm)
  here(3.2cm)
  v(0.6cm)
  text(size: 9.5pt, fill: blocks.grey, words.printed)
  pagebreak()
}

#let contents = {
  text(size: 15pt, fill: brand, weight: "bold", words.contents)
  v(0.4em)
  set par(justify: false)
  show outline.entry.where(level: 1): it => { v(0.7em, weak: true); strong(it) }
  if paper.parts.len() == 0 { words.nothing } else { outline(title: none, indent: 1.2em); pagebreak() }
}

#let opening = block(below: 1.6em, grid(columns: (1fr, auto), column-gutter: 1em)[
  #set par(justify: false)
  #if paper.qr != "" { logo(1.1cm) }
  #blocks.label(dotted(paper.place, paper.state))
  #v(-0.3em)
  #text(size: if is-board { 28pt } else if is-compact { 15pt } else { 21pt }, fill: brand, weight: "bold", hyphenate: false, paper.title)
  #if paper.lede != "" [#v(-0.4em) #paper.lede]
  #v(-0.2em)
  #if paper.qr != "" { blocks.label[#scan #link(paper.address, paper.address)] }
][#if paper.qr != "" { qr(2.4cm) } else { align(right, logo(1.1cm)) }])

// Each action card fills one page, in the largest font size that fits.
#let one-page(part) = {
  let item = part.blocks.first()
  let drawn(size) = {
    set text(size: size)
    set par(justify: false)
    block(text(size: 1.5em, weight: "bold", hyphenate: false, item.title))
    block(below: 1em, strong(dotted(item.role, part.number)))
    if item.trigger != "" { block(width: 100%, inset: 0.6em, stroke: 1.5pt, blocks.begins(item, words)) }
    v(0.4em)
    blocks.steps(item)
  }
  layout(room => {
    let fits(size) = measure(drawn(size), width: room.width).height < room.height - 3.2cm
    let sizes = (19pt, 17pt, 15pt, 13.5pt, 12pt, 11pt, 10pt)
    let found = sizes.find(fits)
    drawn(if found == none { sizes.last() } else { found })
  })
  v(1fr)
  block(width: 100%, above: 1em, inset: (top: 0.8em), stroke: (top: blocks.rule), [#words.signature #h(1fr)])
  here(2cm)
}

#let shortened(limit) = {
  let cut(item) = if item.kind != "bullets" { item } else {
    let count = item.items.len()
    (..item, total: calc.max(item.total, count), items: item.items.slice(0, calc.min(count, limit * item.weight)))
  }
  opening
  for part in paper.parts { set-part((..part, blocks: part.blocks.map(cut))) }
}

#if paper.layout == "plan" {
  cover
  contents
  for part in paper.parts { set-part(part) }
} else if paper.layout == "leaflet" {
  set page(flipped: true, columns: 3, margin: (x: 8mm, top: 9mm, bottom: 13mm), header: none, footer: page-footer(dotted(paper.header, paper.state)))
  set columns(gutter: 16mm) // twice the margin, so that folds fall between columns
  show heading.where(level: 1): set text(size: 1em / 1.4 * 1.25) // Typst has already enlarged it by 1.4
  show heading.where(level: 1): set block(above: 0pt, below: 0.65em)
  let front = { logo(1.3cm); banner(21pt, paper.lede); here(2.4cm) }
  context leaflet.fold(front, paper.parts, part-body)
} else if paper.layout == "card" {
  for part in paper.parts { one-page(part) }
} else if is-brief {
  show heading.where(level: 1): set text(size: 11pt)
  show heading.where(level: 1): set block(above: 1.2em, below: 0.6em)
  // Two pages hold 524 mm; the rest is left for the page break.
  let fits(limit) = limit == 1 or measure(shortened(limit), width: 180mm).height < 495mm
  context shortened((30, 20, 15, 10, 8, 6, 5, 4, 3, 2, 1).find(fits))
} else {
  show heading: it => { set text(size: 19pt) if is-board; it }
  opening
  if paper.layout == "booklet" { outline(title: words.contents) }
  for part in paper.parts { set-part(part) }
}
