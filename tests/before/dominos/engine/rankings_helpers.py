"""Helpers that `test_rankings.py` shares with other tests."""

from boucle.before.dominos.engine.model import Model
from boucle.before.dominos.engine.timeline import Outages
from tests.before.dominos.engine import towns
from tests.before.dominos.engine.load_shedding_helpers import town

HOUR = 60


def valley() -> Model:
    return town(
        "id,kind,people,place,vulnerability,restart\ngrid,feeder,0,x,,0\nother,feeder,0,x,,0\n"
        "mast,mast,100,x,everybody,0.25\npump,pump,50,y,everybody,0\nhome,care_home,10,y,elderly,0\n",
        "service,supplier,gate,group,autonomy,autonomy_min,autonomy_max,failure\n"
        "mast,grid,all,,2,1,6,0.3\npump,grid,any,p,0,,,\npump,other,any,p,0,,,\nhome,mast,all,,1,0,1,\n",
    )


def evening() -> Outages:
    return towns.outages((0, 6 * HOUR, 10 * HOUR))
