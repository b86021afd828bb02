#!/usr/bin/env python3
"""Bill of materials of the built program, CycloneDX 1.5 JSON, from what dpkg knows.

usage: scripts/sbom.py BINARY

Components: the Debian packages whose shared libraries the binary loads, and the header-only ones it was compiled with.
The same binary on the same machine gives the same bytes: there is no time, and the serial number, which GitHub's
attestation requires, is derived from the binary's hash. Trivy matches the packages only if the operating system is
a component too, and looks vulnerabilities up by the source package. So does Grype, which reads it from the purl.
"""

import hashlib
import json
import platform
import re
import subprocess
import sys
import uuid
from pathlib import Path
from urllib.parse import quote

HEADER_ONLY = ["boost/beast.hpp", "nlohmann/json.hpp", "CLI/CLI.hpp", "tl/expected.hpp"]
SYSTEM = platform.freedesktop_os_release()
UNPACKED_PACKAGES = Path(__file__).resolve().parents[1] / "build" / "debian"  # See setup-headers.sh.


def output_of(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def shared_libraries(binary):
    return sorted({line.split("=>")[1].split()[0] for line in output_of("ldd", binary).splitlines() if "=> /" in line})


def package_owning(library):
    """dpkg lists a library under /usr/lib or /lib, whichever the package was built with."""
    for path in (str(Path(library).resolve()), library, library.removeprefix("/usr")):
        found = subprocess.run(["dpkg-query", "-S", path], capture_output=True, text=True)
        if found.returncode == 0:
            # The architecture stays in the name, because a workstation may also have the package for i386.
            return found.stdout.split(": ")[0].split(", ")[0]
    raise SystemExit(f"sbom: no Debian package owns {library}")


def installed_control(package: str) -> str:
    """Returns the control fields of an installed package, which may be named with its architecture."""
    return output_of("dpkg-query", "--status", package)


def header_control(header: str) -> str:
    """Returns the control fields of the package whose header the build includes. An unpacked package hides an installed one."""
    for folder in UNPACKED_PACKAGES.glob("*_*"):
        if (folder / "usr/include" / header).exists():
            return (folder / "DEBIAN/control").read_text()
    return installed_control(package_owning(f"/usr/include/{header}"))


def component(control, scope):
    fields = dict(re.findall(r"(?m)^(\S+): (.*)", control))
    name, version, architecture, maintainer = (fields[key] for key in ("Package", "Version", "Architecture", "Maintainer"))
    # The field is omitted if the source package has the same name, and has a version in parentheses only if that differs.
    source, source_version = re.fullmatch(r"(\S+)(?: \((.+)\))?", fields.get("Source", name)).groups(version)
    upstream = quote(source if source_version == version else f"{source}@{source_version}")
    purl = f"pkg:deb/{SYSTEM['ID']}/{name}@{version.replace('+', '%2B').replace(':', '%3A').replace('~', '~')}"
    return {
        "type": "library",
        "bom-ref": purl,
        "supplier": {"name": re.sub(r" <.*", "", maintainer)},
        "name": name,
        "version": version,
        "scope": "required",
        "purl": f"{purl}?arch={architecture}&distro={SYSTEM['ID']}-{SYSTEM['VERSION_ID']}&upstream={upstream}",
        "properties": [{"name": "debian:source", "value": source}, {"name": "linkage", "value": scope},
                       {"name": "aquasecurity:trivy:SrcName", "value": source},
                       {"name": "aquasecurity:trivy:SrcVersion", "value": source_version}],
    }


def bill_of_materials(binary):
    version = output_of(binary, "version").split()[1]
    linked = sorted({package_owning(library) for library in shared_libraries(binary)})
    components = [component(installed_control(package), "shared library") for package in linked]
    components += [component(header_control(header), "headers") for header in HEADER_ONLY]
    system = {"type": "operating-system", "bom-ref": "operating-system", "name": SYSTEM["ID"], "version": SYSTEM["VERSION_ID"]}
    packages = [c["bom-ref"] for c in components]
    digest = hashlib.sha256(Path(binary).read_bytes()).hexdigest()
    program = f"pkg:generic/tempo-admission@{version}"
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "serialNumber": uuid.uuid5(uuid.NAMESPACE_URL, f"{program}?checksum=sha256:{digest}").urn,
        "version": 1,
        "metadata": {
            "component": {
                "type": "application",
                "bom-ref": program,
                "name": "tempo-admission",
                "version": version,
                "purl": program,
                "hashes": [{"alg": "SHA-256", "content": digest}],
            }
        },
        "components": [system, *components],
        "dependencies": [{"ref": program, "dependsOn": [system["bom-ref"], *packages]},
                         {"ref": system["bom-ref"], "dependsOn": packages}],
    }


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(json.dumps(bill_of_materials(sys.argv[1]), indent=2))
