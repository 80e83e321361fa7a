"""Writes checksummed records into files, and checks a copy of those files for them.

    record-writer.py write LOG SIZE FILE...    until it is stopped; logs each record that was synced
    record-writer.py check LOG                 reads the concatenated files, and prints the lost records

No record is overwritten, because that would hide a loss.
"""

import hashlib
import os
import sys
import time

RECORD_BYTES = 256
# A prime, so that consecutive records are far apart and no position is used twice.
STRIDE = 104729


def record(position):
    return hashlib.sha256(b"%d" % position).digest() * (RECORD_BYTES // 32)


def write(log, size, *paths):
    size = int(size)
    records = size * len(paths) // RECORD_BYTES
    files = {}
    with open(log, "w", buffering=1) as acknowledged:
        for number in range(records):
            position = number * STRIDE % records * RECORD_BYTES
            path = paths[position // size]
            try:
                if path not in files:
                    files[path] = os.open(path, os.O_WRONLY)
                if os.pwrite(files[path], record(position), position % size) == RECORD_BYTES:
                    os.fsync(files[path])
                    acknowledged.write(f"{position}\n")
            except OSError:
                # The write was not acknowledged. A file can stay unusable until it is opened again.
                try:
                    os.close(files.pop(path))
                except (KeyError, OSError):
                    pass
                time.sleep(0.05)


def check(log):
    content = sys.stdin.buffer.read()
    with open(log) as acknowledged:
        for position in map(int, acknowledged):
            if content[position : position + RECORD_BYTES] != record(position):
                print(position)


{"write": write, "check": check}[sys.argv[1]](*sys.argv[2:])
