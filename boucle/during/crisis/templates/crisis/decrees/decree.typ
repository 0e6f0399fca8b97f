// A municipal order, to sign by hand. Orders are in French.
#import "base.typ": *
#let name = "Arrêté n° " + content.reference
#set document(title: name)
#show: base.with(size: 11.5pt)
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
  if content.is_notified [Notifié le #box(width: 1fr, repeat[.]) \ Signature du détenteur],
  [#set par(justify: false)
    Fait le #content.date \ #strong(content.signatory) \ #text(fill: grey)[Signature et cachet] #v(25mm)],
))
