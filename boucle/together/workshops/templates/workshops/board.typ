// A step's board on A3 pages, with every card and room to write.
#import "base.typ": *
#set page(paper: "a3", flipped: true, margin: 12mm)
#show: base.with(language: content.language, size: 13pt)
#let show-card(card) = block(width: 100%, inset: 2.5mm, stroke: 0.4pt, radius: 1mm, breakable: false, card)
#let few = 4
#text(size: 11pt, content.title)

#text(size: 24pt, weight: "bold")[#content.step]

#text(size: 12pt, content.instruction)
#v(4mm)
#if content.lanes.len() == 1 [
  #columns(4, gutter: 5mm)[#for card in content.lanes.at(0).cards { show-card(card) }]
  #if content.lanes.at(0).cards.len() < few [#v(150mm)]
] else [
  #grid(
    columns: content.lanes.map(lane => 1fr),
    gutter: 5mm,
    stroke: (x, y) => if x > 0 { (left: 0.4pt) },
    inset: (x: 2mm),
    ..content.lanes.map(lane => [
      #text(size: 15pt, weight: "bold", lane.name)
      #for card in lane.cards { show-card(card) }
      #if lane.cards.len() < few [#v(120mm)]
    ])
  )
]
