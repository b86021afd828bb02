"""Generators of small repositories that deploy Tempo, each with what the real tool makes of it."""
