ARG NODE_IMAGE=node:26-bookworm-slim
FROM ${NODE_IMAGE}
WORKDIR /app
# Copied before the code, so that a change to the code does not reinstall the packages.
COPY package.json install-requirements.ts ./
RUN ["node", "install-requirements.ts"]
# The data volume gets its owner from this folder.
COPY --chown=10001:10001 data /data
USER 10001:10001
HEALTHCHECK --interval=10s --timeout=3s --start-period=10s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT}/health`).then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["node", "main.ts"]
# Last, so that a change to the code rebuilds only this layer. The node's user has to be able to read it.
COPY --chown=10001:10001 . .
