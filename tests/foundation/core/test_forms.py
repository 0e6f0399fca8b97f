from boucle.after.library.models import Notebook
from boucle.after.library.notebooks.forms import NotebookForm


def test_a_model_form_cleans_text_and_leaves_the_instance_to_the_action() -> None:
    notebook = Notebook(title="Floods", is_open=True)
    form = NotebookForm({"title": " Heat\u202e\x00 "}, instance=notebook)
    assert form.is_valid()
    assert form.cleaned_data == {"title": "Heat", "introduction": "", "is_open": False}
    assert (notebook.title, notebook.is_open) == ("Floods", True)


def test_a_model_form_starts_from_the_instance() -> None:
    assert NotebookForm(instance=Notebook(title="Floods", is_open=True))["is_open"].value() is True
