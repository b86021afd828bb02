"""Builds docs/commands.md, the reference of commands and flags, from the program's help. `make docs` writes the page."""

import re
import subprocess
from collections.abc import Iterator

INTRODUCTION = """\
# Commands and flags

<!-- `make docs` writes this page from the program's --help. -->

`tempo-admission COMMAND --help` prints the same information, and `COMMAND -h` prints only the common flags.
[Exit codes and output formats](cli.md) have their own page.

You can also set a flag with an environment variable. Its name is `TEMPO_ADMISSION_` followed by the flag's name in capitals, with
underscores for hyphens. For example, `TEMPO_ADMISSION_LOG_LEVEL` sets `--log-level`. The flag takes precedence.
"""
OPTION = re.compile(r"(?m)^  (?P<syntax>\S.*?)(?: \((?P<note>default .*|required)\))?(?: \[(?P<variable>TEMPO_ADMISSION_\w+)])?\n"
                    r"(?P<description>(?: {6}.*\n)+)")
SECTION = re.compile(r"(?m)^(\S[^\n]*):\n((?:  .*\n)+)")


def read_help(program: str, command: list[str]) -> str:
    return subprocess.check_output([program, *command, "--help"], text=True)


def subcommands_in(help_text: str) -> dict[str, str]:
    """Returns the name and the description of each subcommand."""
    return dict(re.findall(r"(?m)^  (\S+) +(.*)", dict(SECTION.findall(help_text)).get("Subcommands", "")))


def escape_prose(text: str) -> str:
    """Sets flags as code, and keeps Markdown from interpreting the rest."""
    escaped = re.sub(r"[\\`*\[\]]", r"\\\g<0>", text).replace("<", "&lt;").replace("|", "&#124;")
    return re.sub(r"(?<![\w-])--[a-z][a-z-]*", r"`\g<0>`", escaped)


def option_row(option: re.Match[str]) -> str:
    description = escape_prose(" ".join(option["description"].split()))
    if note := option["note"]:
        description += ". Required" if note == "required" else f". Default: `{note.removeprefix('default ')}`"
    if flag := re.search(r"--([a-z-]+)", option["syntax"]):
        usual_variable = "TEMPO_ADMISSION_" + flag[1].upper().replace("-", "_")
        if option["variable"] != usual_variable:
            description += f". Variable: `{option['variable']}`" if option["variable"] else ". It has no variable"
    syntax = option["syntax"].replace(",--", ", --").replace("|", "\\|")
    return f"| `{syntax}` | {description} |\n"


def command_sections(program: str, command: list[str]) -> Iterator[str]:
    """Yields the blocks of Markdown for a command and for its subcommands."""
    help_text = read_help(program, command)
    summary, _, rest = help_text.partition("\nUsage: ")
    yield f"{'#' * (len(command) + 1)} {' '.join(command)}\n"
    yield escape_prose(summary) + ".\n"
    yield f"```text\n{rest.splitlines()[0]}\n```\n"
    for title, body in SECTION.findall(rest):
        if title.startswith("Example"):
            yield "```sh\n" + re.sub(r"(?m)^  ", "", body) + "```\n"
        elif rows := [option_row(option) for option in OPTION.finditer(body) if option["syntax"] != "-h,--help"]:
            heading = "Arguments" if title == "Positionals" else title
            yield f"| {heading} | Description |\n| --- | --- |\n" + "".join(rows)
    for name in subcommands_in(help_text):
        yield from command_sections(program, [*command, name])


def commands_page(program: str) -> str:
    commands = subcommands_in(read_help(program, []))
    overview = "".join(f"| [`{name}`](#{name}) | {escape_prose(summary)} |\n" for name, summary in commands.items())
    sections = [block for name in commands for block in command_sections(program, [name])]
    return "\n".join([INTRODUCTION, "| Command | Description |\n| --- | --- |\n" + overview, *sections])
