# A work queue: a broker, three workers, and a producer. Without dsc: docker compose up --build
x-node: &node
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
  PORT: "3000"
  DATA_DIR: /data
  CLUSTER_ID: ${COMPOSE_PROJECT_NAME:-}
  CLOCK_SKEW_MS: ${CLOCK_SKEW_MS:-0}
  LEASE_MS: ${LEASE_MS:-5000}

services:
  broker:
    <<: *node
    command: ["workqueue", "broker"]
    build:
      context: ${BROKER_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: broker
      MAX_RETRIES: ${MAX_RETRIES:-3}
      BACKOFF_BASE_MS: ${BACKOFF_BASE_MS:-200}
      BACKOFF_MAX_MS: ${BACKOFF_MAX_MS:-5000}
    ports: ["127.0.0.1:${BROKER_PORT:-3000}:3000"]
    volumes: ["broker-data:/data"]

  worker1:
    <<: *node
    command: ["workqueue", "worker"]
    build:
      context: ${WORKER1_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: worker1
      PEERS: broker=http://broker:3000
    ports: ["127.0.0.1:${WORKER1_PORT:-3001}:3000"]
    volumes: ["worker1-data:/data"]

  worker2:
    <<: *node
    command: ["workqueue", "worker"]
    build:
      context: ${WORKER2_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: worker2
      PEERS: broker=http://broker:3000
    ports: ["127.0.0.1:${WORKER2_PORT:-3002}:3000"]
    volumes: ["worker2-data:/data"]

  worker3:
    <<: *node
    command: ["workqueue", "worker"]
    build:
      context: ${WORKER3_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: worker3
      PEERS: broker=http://broker:3000
    ports: ["127.0.0.1:${WORKER3_PORT:-3003}:3000"]
    volumes: ["worker3-data:/data"]

  producer:
    <<: *node
    command: ["workqueue", "producer"]
    build:
      context: ${PRODUCER_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: producer
      PEERS: broker=http://broker:3000
      PRODUCER_TASKS: ${PRODUCER_TASKS:-5}
      TASK_INTERVAL_MS: ${TASK_INTERVAL_MS:-1000}
    ports: ["127.0.0.1:${PRODUCER_PORT:-3004}:3000"]
    volumes: ["producer-data:/data"]

volumes:
  broker-data:
  worker1-data:
  worker2-data:
  worker3-data:
  producer-data:
