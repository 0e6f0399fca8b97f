// An after-action report. What people typed is data here, never markup.
#import "base.typ": *
#set document(title: content.title)
#show: base.with(language: content.language)
#set page(
  paper: "a4",
  margin: (x: 18mm, top: 20mm, bottom: 18mm),
  header: if content.exercise_mark != "" { align(center, strong(content.exercise_mark)) },
  footer: page-footer(content.title),
)
#show heading: set block(above: 6mm, below: 2.5mm, sticky: true)
// A URL has no spaces, so it needs places to break in a narrow cell.
#show regex("https?://\\S+"): it => it.text.clusters().join(sym.zws)

#block(below: 4mm, text(size: 19pt, weight: "bold", content.title))
#text(size: 9.5pt, fill: grey, content.lines.join(linebreak()))
#line(length: 100%, stroke: 0.9pt)
#for section in content.sections {
  heading(level: 2, section.title)
  for paragraph in section.paragraphs { par(paragraph) }
  if section.rows.len() > 0 {
    set text(size: 9pt)
    table(
      columns: section.widths.map(width => width * 1fr),
      stroke: (x, y) => (bottom: if y == 0 { 0.9pt } else { hair }),
      inset: (x: 3pt, y: 4pt),
      table.header(..section.head.map(strong)),
      ..section.rows.flatten(),
    )
  }
}
