#!/usr/bin/env python3
"""Cuts the power of the demo's database, and records the commands as docs/images/failover.gif.

Run it as root after "./pcctl lab up --demo". It needs jq, python3-pil and fonts-dejavu-core.
If a command fails, it writes no image.
"""

import json
import os
import subprocess
import textwrap
import time
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont

DOMAIN = "miniflux.lab.test"
URL = f"https://{DOMAIN}/v1/categories"
FONT = ImageFont.truetype("DejaVuSansMono.ttf", 16)
COLUMNS, LINE_HEIGHT, MARGIN = 100, 22, 16
COLORS = {"#": "#e3b341", "$": "#79c0ff"}
TIMEOUT_SECONDS, SPEED = 300, 10

lines, frames = [], []


def shell(command, check=True):
    return subprocess.run(["bash", "-o", "pipefail", "-c", command], stdout=subprocess.PIPE, text=True, check=check)


def pcctl(node, arguments):
    return json.loads(shell(f"./pcctl lab exec {node} -- pcctl {arguments} --output json").stdout)


def database_node(via):
    return next(volume["node"] for volume in pcctl(via, "volume ls")["named"] if volume["name"] == "miniflux_data")


def show(text, seconds=1.5):
    print(text)
    for line in text.splitlines():
        lines.extend(textwrap.wrap(line, COLUMNS) or [""])
    frames.append((list(lines), seconds))


def run(command):
    show(f"$ {command}")
    output = shell(command).stdout.strip()
    show(output)
    return output


def configure_curl():
    """Puts the address and the login into a .curlrc, and returns the floating address."""
    address = shell("./pcctl lab exec pi1 -- pcctl cluster show --output yaml | grep -oP 'vip: \"?\\K[0-9.]+'").stdout.strip()
    password = pcctl("pi1", "stack password miniflux")["passwords"]["ADMIN_PASSWORD"]
    options = ["silent", "fail", "insecure", "max-time 3", "noproxy *", f"resolve {DOMAIN}:443:{address}", f"user admin:{password}"]
    Path("target/.curlrc").write_text("\n".join(options) + "\n")
    os.environ["CURL_HOME"] = "target"
    return address


def await_app(start):
    while shell(f"curl {URL}", check=False).returncode:
        elapsed = time.monotonic() - start
        if elapsed > TIMEOUT_SECONDS:
            raise SystemExit(f"error: the app did not answer within {TIMEOUT_SECONDS} s")
        time.sleep(1)
    elapsed = round(time.monotonic() - start)
    for second in range(elapsed):
        frames.append(([*lines, "", f"# Waiting for the app: {second} s (shown at {SPEED} times the speed)"], 1 / SPEED))
    return elapsed


def record():
    address, node = configure_curl(), database_node("pi1")
    title = time.strftime("Saved at %H:%M:%S")
    show(f"# Miniflux is at {address}, and its PostgreSQL runs on {node}. Save some data.")
    run(f"curl {URL} --json '{json.dumps({'title': title})}' | jq .title")
    show(f"\n# Cut the power of {node}.")
    start = time.monotonic()
    run(f"./pcctl lab kill {node}")
    try:
        show(f"\n# After {await_app(start)} s, the app answers at {address} again.")
        if title not in run(f"curl {URL} | jq '.[].title'"):
            raise SystemExit("error: the saved data is missing")
        show(f"\n# {node} is still off. PostgreSQL now runs on {database_node('pi2' if node == 'pi1' else 'pi1')}.", 6)
    finally:
        shell(f"./pcctl lab boot {node}")


def draw(screen):
    size = (int(FONT.getlength("m" * COLUMNS)) + 2 * MARGIN, len(lines) * LINE_HEIGHT + 2 * MARGIN)
    image = Image.new("RGB", size, "#0d1117")
    for row, line in enumerate(screen):
        ImageDraw.Draw(image).text((MARGIN, MARGIN + row * LINE_HEIGHT), line, COLORS.get(line[:1], "#e6edf3"), FONT)
    return image


os.chdir(Path(__file__).resolve().parent.parent)
record()
first, *others = [draw(screen) for screen, _ in frames]
durations = [round(seconds * 1000) for _, seconds in frames]
first.save("docs/images/failover.gif", save_all=True, append_images=others, duration=durations, loop=0)
