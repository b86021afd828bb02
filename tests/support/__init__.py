"""What the tests in Python share. CONTRIBUTING.md says what each module is for."""
