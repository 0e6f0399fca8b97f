"""Semantic similarity, with a real embedding model of a few words built by the test."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from django.conf import settings
from django.core.management import CommandError, call_command
from model2vec import StaticModel
from tokenizers import Tokenizer, models, normalizers, pre_tokenizers

from boucle.commons.search import engine
from boucle.commons.search.fulltext import related
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import library, search

WHEELS, WATER, OTHER = (1.0, 0.0, 0.0), (0.0, 1.0, 0.0), (0.0, 0.0, 1.0)
PLACES = {"[UNK]": (0.0, 0.0, 0.0), "[PAD]": (0.0, 0.0, 0.0)} | {
    **dict.fromkeys(("velo", "bicyclette", "pneu", "guidon"), WHEELS),
    **dict.fromkeys(("fontaine", "source", "robinet", "puits"), WATER),
    **dict.fromkeys(("atelier", "samedi", "quartier"), OTHER),
}


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """A folder that holds a model, named by the setting."""
    made = Tokenizer(models.WordLevel({word: place for place, word in enumerate(PLACES)}, unk_token="[UNK]"))
    made.normalizer = normalizers.Sequence([normalizers.NFD(), normalizers.StripAccents(), normalizers.Lowercase()])
    made.pre_tokenizer = pre_tokenizers.Whitespace()
    StaticModel(np.array(list(PLACES.values()), dtype=np.float32), made).save_pretrained(tmp_path / "model")
    monkeypatch.setitem(settings.BOUCLE, "EMBEDDINGS", str(tmp_path / "model"))
    related.load_model.cache_clear()
    yield tmp_path / "model"
    related.load_model.cache_clear()


@scenes.scene
def place() -> Territory:
    here = library.place()
    library.article(territory=here, title="Tournée", text="Au quartier, samedi : robinet, puits, source et fontaine.")
    library.article(territory=here, title="Réparer", text="Au quartier, samedi : pneu, guidon, bicyclette et vélo.")
    for number in range(6):
        library.article(territory=here, title=f"Autre {number}", text="Un groupe électrogène dort dans la cave.")
    search.work()
    return here


ASKED = "Samedi au quartier : la bicyclette, la roue, le pneu crevé, une fontaine ?"


def titles(place: Territory) -> list[str]:
    return [row.title for row in related.list_related(ASKED, place, "sheet")]


def test_the_model_ranking_is_merged_with_the_lexical_ranking(place: Territory, folder: Path) -> None:
    ids = {row.title: row.id for row in related.list_related(ASKED, place, "sheet")}
    assert related.rank_by_embedding(ASKED, list(ids.values()))[0] == ids["Réparer"]
    assert titles(place) == ["Réparer", "Tournée"]


def test_without_a_model_similarity_falls_back_to_stems(place: Territory, capsys: pytest.CaptureFixture[str]) -> None:
    assert set(titles(place)) <= {"Réparer", "Tournée"}
    assert not related.has_model()
    call_command("embeddings")
    assert "par racinisation. Aucun modèle" in capsys.readouterr().out


def test_the_command_reports_which_method_is_used(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    call_command("embeddings")
    assert f"et avec le modèle de {folder}" in capsys.readouterr().out


@pytest.mark.parametrize("name", related.MODEL_FILES)
def test_a_model_with_a_missing_file_is_reported_and_stems_are_used(place: Territory, folder: Path, name: str) -> None:
    (folder / name).unlink()
    assert not related.has_model()
    assert "Réparer" in titles(place)
    with pytest.raises(CommandError, match=name):
        call_command("embeddings")


def test_an_unreadable_model_is_reported_and_stems_are_used(place: Territory, folder: Path) -> None:
    (folder / "model.safetensors").write_bytes(b"not a model")
    assert "Réparer" in titles(place)
    with pytest.raises(CommandError, match="ne peut pas être lu"):
        call_command("embeddings")


def test_without_the_extra_the_command_names_it(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(related.importlib.util, "find_spec", lambda name: None)
    with pytest.raises(CommandError, match=r"boucle\[embeddings\]"):
        call_command("embeddings")


def test_a_model_costs_one_query_more(place: Territory, folder: Path, django_assert_num_queries: Any) -> None:
    ids = [row.id for row in related.list_related(ASKED, place, "sheet")]
    with django_assert_num_queries(1):
        related.rank_by_embedding(ASKED, ids)


def test_orders_are_fused_by_their_ranks() -> None:
    assert engine.fuse_rankings([1, 2, 3], [3, 1]) == [1, 3, 2]
    assert engine.fuse_rankings([7, 5]) == [7, 5]
