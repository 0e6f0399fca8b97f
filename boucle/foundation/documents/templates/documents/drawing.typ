// A drawing on a page of its own size, to be rendered as an image.
#import "base.typ": content
#set page(width: auto, height: auto, margin: 0pt)
#image(bytes(content.svg), format: "svg", width: content.cm * 1cm)
