// The facilitator's kit: the agenda, then blank cards to cut out, each with the workshop's code.
#import "base.typ": *
#set page(paper: "a4", margin: 14mm)
#show: base.with(language: content.language, size: 10pt)
#grid(columns: (1fr, 32mm), gutter: 6mm,
  [
    #text(size: 20pt, weight: "bold", content.title)
    #linebreak()
    #content.words.join #text(size: 15pt, weight: "bold", content.code) · #content.address
  ],
  image("code.svg", width: 32mm),
)
#for step in content.steps [
  #block(above: 3.5mm)[
    #text(weight: "bold", step.title) (#step.time)
    #linebreak()
    #step.instruction
    #if step.help != "" [ #emph(step.help) ]
  ]
]
#pagebreak()
#set page(margin: 8mm)
#grid(columns: (1fr, 1fr), rows: (68mm,) * 4, gutter: 3mm,
  ..range(8).map(_ => block(width: 100%, height: 100%, stroke: (dash: "dashed", thickness: 0.5pt), inset: 4mm)[
    #text(size: 8pt, content.words.card)
    #place(bottom + right, text(size: 8pt, content.code))
  ])
)
