"""Generates consumers with a known right verdict. docs/fidelity.md describes the method."""
