// An alert on one page. The type shrinks until everything fits, since no instruction may be cut.
#import "base.typ": *
#set document(title: content.main.headline)
#set page(paper: "a4", margin: 12mm)
#show: base.with(language: content.main.language)
#let red = rgb("#b3261e")

#let version(each, lead: 1em) = {
  set text(lang: each.language)
  set par(leading: 0.5em, spacing: 0.6em)
  if each.exercise != "" { block(stroke: 2pt, inset: 0.4em, strong(each.exercise)) }
  par(text(size: lead, weight: "bold", each.headline))
  if each.places != "" { par(each.places) }
  enum(spacing: 0.55em, ..each.steps.enumerate().map(((at, step)) => if at == 0 { strong(step) } else { step }))
  if each.description != "" { par(text(size: 0.8em, each.description)) }
  if each.until != "" { par(text(size: 0.8em, each.until)) }
}

#let poster(size) = {
  set text(size: size)
  block(width: 100%, fill: red, inset: 0.6em, text(fill: white)[
    #text(weight: "bold", size: 1.3em, content.place) #h(1fr) #text(size: 0.65em, content.given)
  ])
  version(content.main, lead: 1.6em)
  if content.emergency not in content.main.steps { par(text(fill: red, size: 0.8em, strong(content.emergency))) }
  set text(size: calc.max(0.58 * size, calc.min(size, 7.5pt)))
  if content.map != "" {
    grid(columns: (auto, 1fr), gutter: 1em,
      image(bytes(content.map), format: "svg", height: 11 * size, alt: content.words.map),
      content.legend.map(par).join())
  }
  if content.others.len() > 0 {
    line(length: 100%, stroke: hair)
    grid(columns: (1fr,) * calc.min(3, content.others.len()), gutter: 1.2em, ..content.others.map(version))
  }
  line(length: 100%, stroke: (dash: "dashed"))
  grid(columns: (1fr, 32mm), gutter: 1em,
    [#strong(content.words.car) #parbreak() #content.car],
    align(center)[#image(bytes(content.qr), format: "svg", width: 22mm, alt: content.address) #text(size: 6pt, content.address)])
}

#layout(area => {
  let fits(size) = measure(block(width: area.width, poster(size))).height <= area.height
  let sizes = range(24, 3, step: -1).map(each => each * 1pt)
  let found = sizes.find(fits)
  poster(if found == none { sizes.last() } else { found })
})
