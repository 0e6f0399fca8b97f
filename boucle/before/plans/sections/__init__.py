"""Plans and their sections: public reading, editing and periodic review."""
