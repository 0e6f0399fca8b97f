"""Create, move, group and vote on cards; project sheets."""
