#!/usr/bin/env python3
"""Usage: waste_cpu.py PARENT_PID PERCENT. Uses that share of the parent's CPU time, until the parent exits."""

import os
import sys
import time

parent, share = int(sys.argv[1]), float(sys.argv[2]) / 100
while os.getppid() == parent:
    with open(f"/proc/{parent}/stat") as stat:
        user, system = stat.read().rpartition(")")[2].split()[11:13]
    target = share * (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")
    while time.process_time() < target:
        pass
    time.sleep(0.02)
