"""Tools from conda-forge, for checks in Python."""

import os
import subprocess
import sys


def conda_folder(name: str) -> str:
    """Returns the folder with this set of conda.sh. Ends the program with that script's exit code if it fails."""
    script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "conda.sh")
    done = subprocess.run(["bash", script, name], text=True, stdout=subprocess.PIPE)
    if done.returncode != 0:
        sys.exit(done.returncode)
    return done.stdout.strip()
