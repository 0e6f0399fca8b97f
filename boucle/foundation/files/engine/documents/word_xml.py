"""Look up names and values in the XML of a Word document."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element


def get_name(element: Element) -> str:
    # Namespaces are ignored, because they differ between Word's transitional and strict formats.
    return element.tag.rpartition("}")[2]


def get_attribute(element: Element, name: str) -> str:
    return next((value for key, value in element.items() if key.endswith(f"}}{name}")), "")


def get_value(element: Element, path: str) -> str | None:
    for name in path.split("/"):
        child = element.find(element.tag[: element.tag.find("}") + 1] + name)
        if child is None:
            return None
        element = child
    return get_attribute(element, "val")


def get_inherited_value(sources: list[Element], path: str) -> str | None:
    return next((value for source in sources if (value := get_value(source, path)) is not None), None)


def find_children(parent: Element, name: str) -> Iterator[Element]:
    """Yield the rows or cells of `parent`, including those wrapped in content controls."""
    for element in parent:
        if get_name(element) == name:
            yield element
        else:
            yield from find_children(element, name)
