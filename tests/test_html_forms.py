"""The tests' own way to submit a form sends what a browser would, and nothing that the page does not offer."""

import io
from types import SimpleNamespace

import pytest

from tests.html_forms import NotOfferedError, list_forms, read_form, submit

PAGE = """
<form action="/search/?old=1"><input name="q"><button>Search</button></form>
<form method="post" id="shelter">
  <input type="hidden" name="seen" value="3">
  <input name="name" value="Hall"> <input name="code" value="A" readonly> <input name="owner" value="Bron" disabled>
  <textarea name="note">
Warm</textarea>
  <select name="kind"><option value="gym">Gym</option><option>school</option><option disabled>tent</option></select>
  <input type="radio" name="state" value="open" checked> <input type="radio" name="state" value="full">
  <input type="checkbox" name="needs" value="beds" checked> <input type="checkbox" name="needs" value="food">
  <input type="file" name="plan">
  <button>Save
    the shelter</button>
  <button name="do" value="close" formaction="close/#top">Close</button>
</form>
<input name="seats" form="shelter" value="9">
<form method="post" action="/notes/"><input type="hidden" name="row" value="1"><button>Remove</button></form>
<form method="post" action="/notes/"><input type="hidden" name="row" value="2"><button>Remove</button></form>
<form method="post" enctype="multipart/form-data"><input type="file" name="photo"><button>Upload</button></form>
"""
URL = "/shelter/?tab=1"
SHOWN = {"seen": ["3"], "name": ["Hall"], "code": ["A"], "note": ["Warm"], "kind": ["gym"], "state": ["open"]}
SHOWN |= {"needs": ["beds"], "seats": ["9"]}
page = SimpleNamespace(text=PAGE, url=URL)


class Echo:
    """A client that answers with the request."""

    def get(self, url, data, **options):
        return "GET", url, data

    def post(self, url, data, **options):
        return "POST", url, data


def test_an_untouched_form_sends_what_it_shows_to_its_own_page():
    assert submit(Echo(), page, "Save the shelter") == ("POST", URL, SHOWN)
    assert read_form(page, "note") == SHOWN


def test_typed_values_replace_those_shown_and_pick_the_form():
    sent = submit(Echo(), page, name="Dojo", kind="school", state="full", needs=["food"])
    assert sent == ("POST", URL, SHOWN | {"name": ["Dojo"], "kind": ["school"], "state": ["full"], "needs": ["food"]})


@pytest.mark.parametrize(("ticks", "sent"), [(True, ["beds", "food"]), (False, None), ("", None), ([], None)])
def test_all_the_boxes_of_a_name_are_ticked_or_cleared(ticks, sent):
    assert submit(Echo(), page, needs=ticks)[2].get("needs") == sent


@pytest.mark.parametrize(("button", "typed"), [("Close", {}), ("/shelter/close/", {}), ("", {"do": "close"})])
def test_a_button_is_named_by_its_words_its_path_or_its_value(button, typed):
    assert submit(Echo(), page, button, **typed) == ("POST", "/shelter/close/", SHOWN | {"do": ["close"]})


def test_one_of_several_like_forms_is_picked_by_a_hidden_value_or_given():
    assert submit(Echo(), page, row=2) == submit(Echo(), list_forms(page)[3]) == ("POST", "/notes/", {"row": ["2"]})
    with pytest.raises(AssertionError, match="Several forms fit"):
        submit(Echo(), page)


def test_a_get_form_replaces_the_query_of_its_action():
    assert submit(Echo(), page, q="eau") == ("GET", "/search/", {"q": ["eau"]})


def test_a_file_and_the_request_options_reach_the_client():
    client, photo = SimpleNamespace(post=lambda url, data, **options: (data, options)), io.BytesIO(b"PNG")
    options = {"follow": True, "headers": {"origin": "http://testserver"}}
    assert submit(client, page, photo=photo, **options) == ({"photo": [photo]}, options)


@pytest.mark.parametrize(
    ("button", "typed", "message"),
    [
        ("Publish", {}, "No “Publish” among .*'Save the shelter'"),
        ("Save", {"beds": 3}, "no field or button for beds=3"),
        ("Save", {"owner": "Lyon"}, "no field or button for owner"),
        ("Save", {"do": "close"}, "no field or button for do"),
        ("", {"do": "open"}, "no field or button for do"),
        ("Save", {"kind": "tent"}, r"offers \['gym', 'school'\] for “kind”, not 'tent'"),
        ("Save", {"kind": ["gym", "school"]}, "fewer values"),
        ("Save", {"state": ["open", "full"]}, "fewer values"),
        ("Save", {"state": ""}, "for “state”"),
        ("Save", {"needs": ["beds", "fuel"]}, "for “needs”"),
        ("Save", {"seen": 2}, "for “seen”"),
        ("Save", {"code": "B"}, "for “code”"),
        ("Save", {"plan": io.BytesIO()}, "without an enctype"),
    ],
)
def test_what_the_page_does_not_offer_cannot_be_sent(button, typed, message):
    with pytest.raises(NotOfferedError, match=message):
        submit(Echo(), page, button, **typed)
