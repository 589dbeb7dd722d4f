ARG GO_IMAGE=golang:1.26-bookworm
FROM ${GO_IMAGE} AS build
WORKDIR /app
ENV CGO_ENABLED=0
# Compiled before the code is copied, so that a change to the code doesn't repeat this.
RUN ["go", "build", "net/http", "encoding/json"]
COPY . .
# Without Docker, dsc runs the lines from here to the next FROM on your machine, in a copy of this folder.
RUN ["go", "build", "-o", "server", "."]

FROM scratch
WORKDIR /app
COPY --from=build /app/server .
# Creates DATA_DIR, for the user that nodes run as.
COPY --chown=10001:10001 .keep /data/
USER 10001:10001
ENTRYPOINT ["./server"]
