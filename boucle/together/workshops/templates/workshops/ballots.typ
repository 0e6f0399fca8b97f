// Paper ballots, four per sheet: a step's cards with boxes to tick, and the URL to vote online.
#import "base.typ": *
#set page(paper: "a4", margin: 8mm)
#show: base.with(language: content.language, size: 9pt)
#let ballot = block(width: 100%, height: 100%, stroke: (dash: "dashed", thickness: 0.5pt), inset: 4mm, clip: true)[
  #grid(columns: (1fr, 18mm), gutter: 3mm,
    [
      #text(size: 11pt, weight: "bold", content.title)
      #linebreak()
      #content.rule
    ],
    image("code.svg", width: 18mm),
  )
  #for card in content.cards [
    #grid(columns: (content.boxes * 5mm, 1fr), gutter: 2mm, inset: (y: 0.6mm),
      range(content.boxes).map(_ => box(width: 3.6mm, height: 3.6mm, stroke: 0.6pt)).join(h(1mm)),
      card,
    )
  ]
]
#grid(columns: (1fr, 1fr), rows: (138mm,) * 2, gutter: 3mm, ballot, ballot, ballot, ballot)
