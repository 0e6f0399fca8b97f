// A municipal order, to sign by hand.
#import "base.typ": *
#let name = content.name
#set document(title: name)
#show: base.with(language: content.language, size: 11.5pt)
#set page(paper: "a4", margin: 24mm, header: align(center, strong(content.trial)), footer: page-footer(dotted(content.commune, name)))
#text(size: 13pt, weight: "bold", upper(content.commune))
#v(8mm)
#align(center, title(text(size: 16pt)[#name \ #content.title]))
#v(6mm)
#set par(justify: true, spacing: 1.1em)
#for (lead, rest) in content.paragraphs { par[#strong(lead)#rest] }
#v(8mm)
#block(breakable: false, grid(
  columns: (1fr, 1fr),
  gutter: 10mm,
  if content.is_notified [#content.words.served_on #box(width: 1fr, repeat[.]) \ #content.words.holders_signature],
  [#set par(justify: false)
    #content.words.made_on #content.date \ #strong(content.signatory) \ #text(fill: grey)[#content.words.signature] #v(25mm)],
))
