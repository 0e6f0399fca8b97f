// A folding A4 leaflet in three columns. User text arrives as data, never as markup.
#import "base.typ": *
#set document(title: content.title)
#show: base.with(language: content.language, size: 10pt)
#set page(paper: "a4", flipped: true, columns: 3, margin: (x: 9mm, top: 10mm, bottom: 16mm), footer: page-footer(content.footer))
#set columns(gutter: 18mm)
#show heading: set block(above: 5mm, below: 2.5mm, sticky: true)

#text(size: 18pt, weight: "bold", content.title)
#for note in content.notes { par(strong(note)) }
#for chapter in content.chapters {
  if chapter.title != "" { heading(level: 2, chapter.title) }
  for entry in chapter.entries {
    keep-together(stroke: (top: hair), inset: (top: 2mm), below: 3mm, {
      strong(entry.title)
      for line in (entry.summary, ..entry.lines) { linebreak(); line }
      if entry.phone != "" { linebreak(); text(size: 12pt, weight: "bold", entry.phone) }
    })
  }
}
