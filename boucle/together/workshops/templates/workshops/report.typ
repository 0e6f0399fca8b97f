// A workshop's report: its projects, then the board of each step.
#import "base.typ": *
#set document(title: content.title)
#set page(paper: "a4", margin: 20mm, numbering: "1")
#show: base.with(language: content.language)
#show heading: set block(above: 6mm, below: 3mm)
= #content.title
#content.text
== #content.words.projects
#for project in content.projects [
  === #project.title
  #if project.carrier != "" [ #strong(project.carrier) ]
  #for line in project.lines [
    / #line.at(0): #line.at(1)
  ]
  #if project.lineage.len() > 0 [
    #emph(content.words.lineage)
    #for line in project.lineage [
      + #line.at(0): #line.at(1)
    ]
  ]
]
#for step in content.steps [
  == #step.title
  #for lane in step.lanes [
    #if lane.name != "" [ === #lane.name ]
    #for card in lane.cards [
      - #card
    ]
  ]
]
#v(6mm)
#text(size: 8.5pt, content.address)
