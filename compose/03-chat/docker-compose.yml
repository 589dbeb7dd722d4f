# A chat on two servers. Without dsc: docker compose up --build
x-node: &node
  command: ["chat"]
  init: true
  read_only: true
  user: "10001:10001"
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 256m
  pids_limit: 512
  tmpfs: [/tmp]
  # Otherwise, Docker asks outside name servers for a stopped node, and slow ones hold up all other lookups.
  dns: 127.0.0.1
  stop_grace_period: 5s

x-build-args: &build-args
  NODE_IMAGE: ${NODE_IMAGE:-node:26-bookworm-slim}
  PYTHON_IMAGE: ${PYTHON_IMAGE:-python:3.15-slim-bookworm}
  GO_IMAGE: ${GO_IMAGE:-golang:1.27-bookworm}

x-environment: &environment
  HOST: 0.0.0.0
  PORT: "4000"
  DATA_DIR: /data
  CLUSTER_ID: ${COMPOSE_PROJECT_NAME:-}
  CLOCK_SKEW_MS: ${CLOCK_SKEW_MS:-0}
  HEARTBEAT_MS: ${HEARTBEAT_MS:-3000}
  PRESENCE_TIMEOUT_MS: ${PRESENCE_TIMEOUT_MS:-10000}
  MAX_BUFFER_BYTES: ${MAX_BUFFER_BYTES:-1048576}
  # Session 7.
  PUBLISH_TIMEOUT_MS: ${PUBLISH_TIMEOUT_MS:-1000}
  SUBSCRIBE_MS: ${SUBSCRIBE_MS:-1000}

services:
  chat1:
    <<: *node
    build:
      context: ${CHAT1_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: chat1
      PEERS: chat2=http://chat2:4000
    ports: ["127.0.0.1:${CHAT1_PORT:-4001}:4000"]
    volumes: ["chat1-data:/data"]

  chat2:
    <<: *node
    build:
      context: ${CHAT2_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: chat2
      PEERS: chat1=http://chat1:4000
    ports: ["127.0.0.1:${CHAT2_PORT:-4002}:4000"]
    volumes: ["chat2-data:/data"]

volumes:
  chat1-data:
  chat2-data:
