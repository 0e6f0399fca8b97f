// A library publication. The content is JSON in `sys.inputs.content`.
#import "base.typ": *

#set document(title: content.title)
#show: base.with(language: content.language)
#set par(leading: 0.62em, spacing: 0.95em, justify: true, linebreaks: "optimized")
#set list(spacing: 0.65em, indent: 0.4em)
#set enum(spacing: 0.65em, indent: 0.4em)
#set page(
  paper: "a4", margin: (x: 2.3cm, top: 2.4cm, bottom: 2.1cm),
  header: page-header(content.title),
  footer: page-footer[#content.words.printed #content.words.on · #content.licence],
)
#show heading: set block(sticky: true)
#show heading.where(level: 1): set text(size: 16pt)
#show heading.where(level: 1): set block(above: 2.2em, below: 0.8em)
#show heading.where(level: 2): set text(size: 12.5pt)
#show heading.where(level: 3): set text(size: 11pt)

#let is-figure(node) = node.kind == "image"
#let paragraph(node) = {
  let words = node.children.filter(each => not is-figure(each))
  if words.len() > 0 { par(inline(words)) }
  for each in node.children.filter(is-figure) {
    let shown = content.figures.at(each.name)
    block(above: 1em, below: 1em, breakable: false, image(shown.file, width: shown.width * 1pt, alt: shown.alt))
  }
}
#let subheading(node) = heading(level: calc.max(2, node.level - 1), outlined: false, inline(node.children))

#block(below: 0.6em, text(size: 22pt, weight: "bold", content.title))
#text(fill: grey, content.subtitle)
#v(1em)
#outline(title: content.words.contents, depth: 1)
#text(size: 9pt, fill: grey)[#content.words.live #link(content.address, content.address)]
#for chapter in content.chapters {
  if chapter.is-long { pagebreak(weak: true) }
  heading(level: 1, chapter.title)
  markdown(chapter.text, custom: (paragraph: paragraph, heading: subheading))
}
