ARG PYTHON_IMAGE=python:3.15-slim-bookworm
FROM ${PYTHON_IMAGE}
WORKDIR /app
# Copied before the code, so that a change to the code does not reinstall the packages.
COPY requirements.txt install_requirements.py ./
RUN ["python3", "install_requirements.py"]
# The data volume gets its owner from this folder.
COPY --chown=10001:10001 data /data
ENV PYTHONDONTWRITEBYTECODE=1
USER 10001:10001
HEALTHCHECK --interval=10s --timeout=3s --start-period=10s \
  CMD ["python3", "-c", "import os, urllib.request; urllib.request.urlopen('http://127.0.0.1:' + os.environ['PORT'] + '/health', timeout=2)"]
ENTRYPOINT ["python3", "-u", "-m", "main"]
# Last, so that a change to the code rebuilds only this layer. The node's user has to be able to read it.
COPY --chown=10001:10001 . .
