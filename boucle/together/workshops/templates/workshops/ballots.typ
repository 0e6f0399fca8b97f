// Paper ballots: four or two per sheet if every choice fits, or else one ballot on as many pages as it needs.
#import "base.typ": *
#set page(paper: "a4", margin: 10mm)
#show: base.with(language: content.language, size: 10pt)
// A long email address is wider than a ballot.
#show regex("[\\w.@]{32,}"): word => word.text.clusters().map(box).join()
#let ballot = [
  #grid(columns: (1fr, 18mm), gutter: 3mm,
    [
      #text(size: 12pt, weight: "bold", content.title)
      #linebreak()
      #content.rule
    ],
    image("code.svg", width: 18mm),
  )
  #grid(columns: (content.boxes * 5mm, 1fr), column-gutter: 2mm, inset: (y: 1.1mm), stroke: (top: hair),
    ..content.cards.map(card => (
      range(content.boxes).map(_ => box(width: 3.6mm, height: 3.6mm, stroke: 0.6pt)).join(h(1mm)),
      card,
    )).flatten()
  )
]
#let framed(width, height: auto) = block(
  width: width, height: height, stroke: (dash: "dashed", thickness: 0.5pt), inset: 4mm, ballot
)
#context {
  let columns = (2, 1).find(count => measure(framed(190mm / count)).height <= 138mm)
  if columns == none { ballot } else {
    grid(columns: columns, ..(framed(190mm / columns, height: 138mm),) * (2 * columns))
  }
}
