"""Installs the packages that the nodes import. pip downloads only those that the image lacks."""

import subprocess
import sys

if __name__ == "__main__":
    pip = [sys.executable, "-m", "pip", "install", "--no-cache-dir", "--disable-pip-version-check"]
    sys.exit(subprocess.call([*pip, "-r", "requirements.txt"]))
