"""Create, move, group and vote on cards, and turn them into project sheets."""
