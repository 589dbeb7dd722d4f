# Three nodes that send each other messages. Without dsc: docker compose up --build
x-node: &node
  command: ["messaging"]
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
  PORT: "8080"
  DATA_DIR: /data
  CLUSTER_ID: ${COMPOSE_PROJECT_NAME:-}
  CLOCK_SKEW_MS: ${CLOCK_SKEW_MS:-0}
  ATTEMPT_TIMEOUT_MS: ${ATTEMPT_TIMEOUT_MS:-300}
  BACKOFF_BASE_MS: ${BACKOFF_BASE_MS:-50}
  BACKOFF_MAX_MS: ${BACKOFF_MAX_MS:-1000}

services:
  node1:
    <<: *node
    build:
      context: ${NODE1_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node1
      PEERS: node2=http://node2:8080,node3=http://node3:8080
    ports: ["127.0.0.1:${NODE1_PORT:-8081}:8080"]
    volumes: ["node1-data:/data"]

  node2:
    <<: *node
    build:
      context: ${NODE2_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node2
      PEERS: node1=http://node1:8080,node3=http://node3:8080
    ports: ["127.0.0.1:${NODE2_PORT:-8082}:8080"]
    volumes: ["node2-data:/data"]

  node3:
    <<: *node
    build:
      context: ${NODE3_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node3
      PEERS: node1=http://node1:8080,node2=http://node2:8080
    ports: ["127.0.0.1:${NODE3_PORT:-8083}:8080"]
    volumes: ["node3-data:/data"]

volumes:
  node1-data:
  node2-data:
  node3-data:
