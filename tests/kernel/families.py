"""All steps: each of these modules adds its own."""
import importlib

from steps import STEPS

for family in "inotify", "ipc", "network", "terminal":
    importlib.import_module(family + "_steps")

TOPICS = sorted({topic for one in STEPS.values() for topic in one.topics})
