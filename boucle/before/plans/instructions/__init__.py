"""What a plan quotes of a risk's instructions to residents."""
