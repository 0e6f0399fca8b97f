// Copy the text selected in an answer to its passage field, with its position as `find_span` counts it.
document.addEventListener("selectionchange", () => {
  const selection = document.getSelection();
  const answer = selection.anchorNode?.parentElement?.closest("[data-passage]");
  if (answer && !selection.isCollapsed && answer.contains(selection.focusNode)) {
    document.getElementById(answer.dataset.passage).value = selection.toString().replace(/\s+/g, " ").trim();
    const { startContainer, startOffset } = selection.getRangeAt(0), before = new Range();
    before.setStart(answer, 0);
    before.setEnd(startContainer, startOffset);
    answer.closest("fieldset").querySelector("[name^=position]").value = [...before.toString().replace(/\s/g, "")].length;
  }
});

// Enter in one of an answer's fields applies its code, and returns to that answer.
document.addEventListener("keydown", (event) => {
  const button = event.key === "Enter" && event.target.matches("input") && event.target.closest("fieldset")?.querySelector("[name=stay]");
  if (button) {
    event.preventDefault();
    button.click();
  }
});
