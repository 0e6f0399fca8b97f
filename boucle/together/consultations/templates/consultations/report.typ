// A consultation's report. The content is JSON in `sys.inputs.content`.
#import "base.typ": *
#let report = content.report
#let words = content.words
#set document(title: report.title)
#show: base.with(language: words.language)
#set par(leading: 0.65em)
#set page(
  paper: "a4",
  margin: (x: 2.2cm, y: 2.4cm),
  footer: page-footer(report.reference),
)
#show heading: set block(above: 1.5em, below: 0.8em)
#show link: underline
#set table(stroke: (x, y) => (bottom: if y == 0 { 0.8pt } else { 0.3pt + luma(190) }), inset: (x: 5pt, y: 5pt))
#show table.cell.where(y: 0): set text(weight: "bold")

#text(size: 20pt, weight: "bold", report.title)

#text(fill: luma(90))[#report.method · #report.place · #report.made_on]

// Text columns are left-aligned and share the width by length. Number columns are right-aligned and fit their content.
#let short = 26
#let longest(shown, at) = calc.max(0, ..shown.rows.map(row => row.at(at).clusters().len()))
#let are-figures(shown, at) = {
  let bare = shown.rows.filter(row => row.at(at).match(regex("\\p{L}")) == none)
  2 * bare.len() >= shown.rows.len()
}
#let widths(shown) = range(shown.head.len()).map(at => {
  let length = longest(shown, at)
  if at == 0 or length > short { calc.clamp(length, 18, 70) * 1fr } else { auto }
})
#let drawn(shown) = block(above: 1em)[
  #if shown.caption != "" [#text(size: 9pt, fill: luma(90), shown.caption) #v(2pt)]
  #set text(size: 9pt)
  #table(
    columns: widths(shown),
    align: (x, y) => if x > 0 and are-figures(shown, x) { right } else { left },
    table.header(..shown.head),
    ..shown.rows.flatten(),
  )
]
#let files(listed) = list(..listed.map(file => [#file.name : #link(words.origin + file.path)]))

#for section in report.sections [
  == #section.title
  #for paragraph in section.paragraphs [#paragraph #parbreak()]
  #if section.table != none { drawn(section.table) }
  #if section.command != "" {
    block(fill: luma(240), inset: 6pt, radius: 3pt, width: 100%, text(size: 8.5pt, raw(section.command)))
  }
  #if section.files.len() > 0 { set text(size: 9pt); files(section.files) }
]

== #words.checklist
#report.checklist_source

#{
  set text(size: 9pt)
  table(
    columns: (2fr, 3fr),
    align: left,
    table.header(words.topic, words.said),
    ..report.checklist.map(line => (line.topic, if line.said == "" { emph(words.unsaid) } else { line.said })).flatten(),
  )
}
