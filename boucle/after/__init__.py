"""After a crisis: lessons learnt, and a library of methods."""
