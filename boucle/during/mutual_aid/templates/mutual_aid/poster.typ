// A poster that explains how to join a circle of neighbours.
#import "base.typ": *
#set page(paper: "a4", margin: 20mm)
#show: base.with(language: content.language, size: 16pt)
#align(center)[
  #text(size: 38pt, weight: "bold", content.words.title)
  #v(4mm)
  #text(size: 26pt, content.name)
  #v(6mm)
  #image("code.svg", width: 95mm)
  #v(4mm)
  #content.words.how
  #v(2mm)
  #content.address
  #linebreak()
  #text(size: 34pt, weight: "bold", tracking: 3pt, content.code)
  #v(8mm)
  #content.words.what
]
