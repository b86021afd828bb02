"""Series of changes to a small release of Tempo, and what its pods keep after each."""
