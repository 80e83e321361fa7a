#!/usr/bin/env python3
"""Builds the documentation as a static site with search, in target/docs/site."""

import json
import os
import re
import shutil
import subprocess
import venv
from pathlib import Path

GENERATOR = "zensical==0.1.9"
WORK = Path("target/docs")


def links(text, directory):
    """Returns the title and the file of each relative link."""
    found = re.findall(r"\[([^\]]*)\]\(([^):#\s]+)[)#]", text)
    return [(title, os.path.normpath(directory / target)) for title, target in found]


def copy_sources():
    """Copies all pages and the files that they link to, in the layout of the repository."""
    shutil.rmtree(WORK / "source", ignore_errors=True)
    pages = subprocess.check_output(["git", "ls-files", "-co", "--exclude-standard", "*.md"], text=True)
    for page in map(Path, pages.splitlines()):
        for file in [page, *(Path(file) for _, file in links(page.read_text(), page.parent))]:
            if file.is_file():
                (WORK / "source" / file.parent).mkdir(parents=True, exist_ok=True)
                shutil.copy(file, WORK / "source" / file)


def navigation():
    sections = Path("docs/README.md").read_text().split("\n## ")[1:]
    return [{"Overview": "README.md"}] + [
        {section.splitlines()[0]: [{title: file} for title, file in links(section, Path("docs"))]}
        for section in sections
    ]


os.chdir(Path(__file__).resolve().parent.parent)
copy_sources()
config = {
    "site_name": "Personal Containers",
    "docs_dir": "source",
    "nav": navigation(),
    "theme": {"font": False, "features": ["content.code.copy", "navigation.footer", "navigation.sections"]},
}
(WORK / "mkdocs.yml").write_text(json.dumps(config))
if not (WORK / "venv/bin/pip").exists():
    venv.create(WORK / "venv", with_pip=True)
subprocess.run(["venv/bin/pip", "install", "--quiet", GENERATOR], cwd=WORK, check=True)
subprocess.run(["venv/bin/zensical", "build", "--clean", "--strict"], cwd=WORK, check=True)
print(f"Site: {WORK / 'site'}")
