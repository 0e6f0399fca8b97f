// A situation report: counts of people, the sections, then the other figures. User input is data, never markup.
#import "base.typ": *
#set document(title: content.title)
#show: base.with(language: content.language)
#set page(
  paper: "a4",
  margin: (x: 18mm, top: 20mm, bottom: 18mm),
  header: if content.trial != "" { align(center, text(weight: "bold", size: 11pt, content.trial)) },
  footer: page-footer(content.title),
  background: if content.mark != "" { rotate(-35deg, text(size: 90pt, weight: "bold", fill: luma(232), content.mark)) },
)
#show heading: set block(above: 6mm, below: 2.5mm, sticky: true)

#text(size: 9.5pt, fill: grey, content.place)
#block(above: 2mm, below: 3mm, text(size: 19pt, weight: "bold", content.title))
#text(size: 9.5pt, content.lines.join(linebreak()))
#line(length: 100%, stroke: 0.9pt)
#if content.people.len() > 0 [
  == #content.words.people
  #table(
    columns: (1fr, auto, auto),
    align: (left, right, right),
    stroke: (x, y) => (bottom: hair),
    inset: (x: 2pt, y: 4pt),
    ..content.people.map(((label, value, change)) => (label, strong(value), change)).flatten(),
  )
]
#for section in content.sections [
  == #section.title #if section.since != "" [ #text(size: 9pt, weight: "regular", fill: grey)[(#section.since)] ]
  #markdown(section.text)
]
== #content.words.figures
#text(size: 9pt, fill: grey, content.words.compared)
#columns(2, gutter: 8mm)[
  #for group in content.groups {
    keep-together(below: 4mm)[
      #block(below: 1.5mm, strong(group.title))
      #table(
        columns: (1fr, auto, auto),
        align: (left, right, right),
        stroke: (x, y) => (bottom: 0.4pt + luma(190)),
        inset: (x: 2pt, y: 3pt),
        ..group.rows.flatten().map(cell => text(size: 9pt, cell)),
      )
    ]
  }
]
