"""Installs the packages that the nodes import, unless the image already has them."""

import importlib.util
import subprocess
import sys


def _install() -> None:
    # pip downloads only what's missing. An image without pip has to come with the packages.
    if importlib.util.find_spec("pip") is not None:
        pip = [sys.executable, "-m", "pip", "install", "--no-cache-dir", "-r", "requirements.txt"]
        subprocess.run([*pip, "--disable-pip-version-check"], check=True)


if __name__ == "__main__":
    _install()
