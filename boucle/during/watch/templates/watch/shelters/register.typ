// A blank register, with its columns in the order in which they are entered afterwards.
#import "base.typ": *
#set document(title: content.title)
#show: base.with(language: content.language)
#set page(paper: "a4", flipped: true, margin: (x: 12mm, top: 12mm, bottom: 16mm), footer: page-footer(content.privacy))
#text(size: 16pt, weight: "bold", content.title) \
#dotted(content.situation, content.danger) #h(1fr) #strong(content.trial)
#block(height: 1fr, table(
  columns: (3fr, 22mm, 2fr, 3fr, 3.5fr, 19mm, 19mm, 16mm),
  rows: (auto, ..range(13).map(_ => 1fr)),
  stroke: 0.5pt,
  table.header(..content.columns.map(label => text(size: 9pt, weight: "bold", hyphenate: false, label))),
  ..range(13).map(_ => (..range(7).map(_ => []), align(center + horizon, square))).flatten(),
))
