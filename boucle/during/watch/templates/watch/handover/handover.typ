// The handover. Its lists are shortened until it fits on two pages, and say how many lines they leave out.
#import "base.typ": *
#set document(title: content.title)
#show: base.with(language: content.language, size: 10pt)
#set page(paper: "a4", margin: 15mm, footer: page-footer(dotted(content.privacy, content.trial)))
#set par(leading: 0.5em, spacing: 0.7em)
#show heading: it => block(above: 1.1em, below: 0.6em, sticky: true, width: 100%, inset: (bottom: 3pt), stroke: (bottom: 0.6pt),
  text(size: 11.5pt, it.body))

#let body(limit) = {
  title(text(size: 16pt, content.title))
  par(dotted(content.subtitle, content.trial))
  if content.people.len() > 0 {
    table(columns: (1fr,) * calc.min(content.people.len(), 5), stroke: hair,
      ..content.people.map(((label, value)) => [#text(size: 12pt, strong(value)) \ #text(size: 8.5pt, label)]))
  }
  par(content.summary)
  for section in content.sections {
    let shown = section.lines.slice(0, calc.min(section.lines.len(), limit * section.weight))
    heading(section.title)
    list(spacing: 0.65em, ..shown.map(((label, detail)) => [#label #text(size: 9pt, fill: grey, detail)]))
    if section.total > shown.len() { par(strong[#content.more #(section.total - shown.len())]) }
  }
  block(above: 1.4em, breakable: false, table(columns: (1fr, 1fr), rows: 15mm, stroke: hair, ..content.signatures))
}

// Two pages hold 534 mm; the rest is left for the page break.
#context body((30, 20, 15, 10, 8, 6, 5, 4, 3, 2, 1).find(limit => limit == 1 or measure(body(limit), width: 180mm).height < 505mm))
