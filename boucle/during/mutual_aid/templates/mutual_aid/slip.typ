// An A5 form to request help on paper.
#import "base.typ": *
#let words = content.words
#set page(paper: "a5", margin: 11mm)
#show: base.with(language: content.language, size: 11pt)
#let blank(label, height) = block(above: 4mm, width: 100%)[
  #text(weight: "bold", label)
  #v(height)
  #line(length: 100%, stroke: 0.5pt)
]
#grid(columns: (1fr, 30mm), gutter: 4mm,
  [
    #text(size: 20pt, weight: "bold", content.title)
    #linebreak()
    #content.place
    #v(1mm)
    #text(size: 15pt, weight: "bold", words.call)
    #linebreak()
    #words.scan
    #linebreak()
    #text(size: 9pt, content.address)
  ],
  image("code.svg", width: 30mm),
)
#text(weight: "bold", words.danger)
#blank(words.need, 10mm)
#grid(columns: (1fr, 1fr), row-gutter: 2mm, ..content.themes.map(theme => [#square #theme]))
#block(above: 4mm)[#text(weight: "bold", words.involves) \ #content.sensitivities.map(each => [#square #each]).join(linebreak())]
#blank(words.when, 6mm)
#grid(columns: (1fr, 1fr), gutter: 5mm, blank(words.name, 5mm), blank(words.phone, 5mm))
#blank(words.street, 5mm)
#v(1fr)
#text(size: 9pt, words.back)
