// A debrief format, to fill in by hand. The content is JSON in `sys.inputs.content`.
#import "base.typ": *
#let words = content.words
#let label(it) = text(size: 0.85em, fill: grey, it)

#set document(title: dotted(content.title, content.place))
#show: base.with(language: words.language)
#set par(leading: 0.62em, spacing: 0.95em)
#set page(
  paper: "a4", margin: (x: 2.1cm, top: 2.2cm, bottom: 2cm),
  header: page-header(dotted(content.title, content.event, content.place)),
  footer: page-footer(words.printed),
)
#show heading: set block(sticky: true)
#show heading.where(level: 1): set text(size: 13.5pt)
#show heading.where(level: 1): set block(above: 1.7em, below: 0.7em)

// Handwriting needs more room than text on a screen, so print extra lines.
#let ruled(count) = for _ in range(int(calc.round(count * 1.3))) { block(above: 0.92cm, below: 0pt, line(length: 100%, stroke: hair)) }
#let lines-of(columns, rows, head: (), aligned: left, tall: 0pt) = table(
  columns: columns, align: aligned,
  stroke: (x, y) => (bottom: if head.len() > 0 and y == 0 { 0.9pt } else { hair }), inset: (x: 4pt, y: 5pt),
  ..if head.len() > 0 { (table.header(..head.map(name => text(weight: "bold", size: 0.9em, hyphenate: false, name))),) },
  ..rows.map(row => row.enumerate().map(((at, cell)) => box(height: if tall > 0pt { tall } else { auto }, cell))).flatten(),
)

#grid(columns: (1fr, 2.3cm), column-gutter: 1em)[
  #label(dotted(content.place, content.event))
  #if content.is_exercise [#h(0.5em) #box(inset: (x: 4pt, y: 2pt), stroke: 1pt, strong(upper(words.exercise)))]
  #v(-0.3em)
  #text(size: 22pt, weight: "bold", hyphenate: false, content.title)
  #v(-0.3em)
  #block(below: 0.7em, content.purpose)
  #label(dotted(..content.marks))
][#image(bytes(content.qr), format: "svg", width: 2.3cm, alt: words.scan + " " + content.address)]
#label[#words.scan #link(content.address, content.address)]

#v(0.4em)
#grid(
  columns: (auto, 1fr, auto, 1fr), column-gutter: 0.7em, row-gutter: 0.95em, align: bottom,
  ..words.known.map(name => (label(name), line(length: 100%, stroke: hair))).flatten(),
)

#heading(level: 1, words.roles)
#lines-of((1fr, 2fr), content.roles.map(row => (strong(row.at(0)), row.at(1))))

#heading(level: 1, words.course)
#lines-of((auto, auto, 2.4fr, 1.2fr), content.course.map(row => (row.at(0), row.at(1), strong(row.at(2)), row.at(3))), head: words.course_head)

#if content.facts.len() > 0 {
  heading(level: 1, words.facts)
  lines-of((1fr, auto), content.facts, aligned: (x, y) => if x == 1 { right } else { left })
}

#pagebreak(weak: true)
#for step in content.steps {
  // Keep a question and its answer lines on one page.
  block(breakable: false, width: 100%, below: 1.5em)[
    #heading(level: 1, step.title)
    #block(above: 0.4em, below: 0.7em, label(dotted(..step.marks)))
    #if step.questions.len() > 0 { list(..step.questions.map(emph)) }
    #ruled(step.lines)
  ]
}

#block(breakable: false, width: 100%)[
  #heading(level: 1, words.leaves)
  #lines-of((2fr, 2fr, 1fr, 0.8fr), range(content.rows).map(_ => ("", "", "", "")), head: words.leaves_head, tall: 1.25cm)
]
#block(breakable: false, width: 100%)[
  #heading(level: 1, words.meter)
  #grid(columns: (1fr, 1fr), column-gutter: 1.5em, row-gutter: 0.8em, ..content.meter.map(one => [#square #h(0.4em) #one]))
  #v(0.6em)
  #label(words.source)
]
