#!/usr/bin/env bash
# Gradescope runs this once, as root. Upload it in a zip file, with run_autograder and dsc's tarball.
set -euo pipefail

if ! python3 -m pip --version; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends python3-pip
fi

# Ubuntu 22.04's Node and Python are too old, so these come from conda-forge, with the conda project's installer.
# Submissions run as another user, who can't use anything in root's home folder.
python3 -m pip install --quiet --target /opt/rattler py-rattler==0.30.2
PYTHONPATH=/opt/rattler python3 - <<'END'
import asyncio
from rattler import VirtualPackage, install, solve

wanted = ["nodejs 26.*", "python 3.15.*"]
packages = asyncio.run(solve(["conda-forge"], wanted, virtual_packages=VirtualPackage.detect()))
asyncio.run(install(packages, "/opt/tools", show_progress=False))
END

export PATH="/opt/grader/node_modules/.bin:/opt/tools/bin:$PATH" XDG_CACHE_HOME=/opt/grader/cache
npm install --prefix /opt/grader --ignore-scripts "dsc@file:$(ls /autograder/source/*.tgz)"

# This fetches Python's packages, and fails the setup unless our solution gets all points in both languages.
dsc grade 1 /opt/grader/node_modules/dsc/{solutions,python/solutions} --no-container --output /opt/trial
node -e 'assert(require("/opt/trial/grades.json").submissions.every((row) => row.points === row.outOf))'
