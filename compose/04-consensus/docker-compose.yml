# A Raft cluster of three nodes, or five with the profile `five`. Without dsc: docker compose up --build
x-node: &node
  command: ["consensus"]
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
  PORT: "9000"
  DATA_DIR: /data
  CLUSTER_ID: ${COMPOSE_PROJECT_NAME:-}
  CLOCK_SKEW_MS: ${CLOCK_SKEW_MS:-0}
  HEARTBEAT_MS: ${HEARTBEAT_MS:-100}
  ELECTION_MIN_MS: ${ELECTION_MIN_MS:-500}
  ELECTION_MAX_MS: ${ELECTION_MAX_MS:-1000}
  RPC_TIMEOUT_MS: ${RPC_TIMEOUT_MS:-500}
  # From session 9 on.
  REQUEST_TIMEOUT_MS: ${REQUEST_TIMEOUT_MS:-2000}
  MAX_ENTRIES_PER_APPEND: ${MAX_ENTRIES_PER_APPEND:-64}

services:
  node1:
    <<: *node
    build:
      context: ${NODE1_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node1
      PEERS: node2=http://node2:9000,node3=http://node3:9000${MORE_PEERS:-}
    ports: ["127.0.0.1:${NODE1_PORT:-9001}:9000"]
    volumes: ["node1-data:/data"]

  node2:
    <<: *node
    build:
      context: ${NODE2_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node2
      PEERS: node1=http://node1:9000,node3=http://node3:9000${MORE_PEERS:-}
    ports: ["127.0.0.1:${NODE2_PORT:-9002}:9000"]
    volumes: ["node2-data:/data"]

  node3:
    <<: *node
    build:
      context: ${NODE3_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node3
      PEERS: node1=http://node1:9000,node2=http://node2:9000${MORE_PEERS:-}
    ports: ["127.0.0.1:${NODE3_PORT:-9003}:9000"]
    volumes: ["node3-data:/data"]

  node4:
    <<: *node
    profiles: [five]
    build:
      context: ${NODE4_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node4
      PEERS: node1=http://node1:9000,node2=http://node2:9000,node3=http://node3:9000,node5=http://node5:9000
    ports: ["127.0.0.1:${NODE4_PORT:-9004}:9000"]
    volumes: ["node4-data:/data"]

  node5:
    <<: *node
    profiles: [five]
    build:
      context: ${NODE5_CODE:-../../solutions}
      args: *build-args
    environment:
      <<: *environment
      NODE_ID: node5
      PEERS: node1=http://node1:9000,node2=http://node2:9000,node3=http://node3:9000,node4=http://node4:9000
    ports: ["127.0.0.1:${NODE5_PORT:-9005}:9000"]
    volumes: ["node5-data:/data"]

  # Sends requests inside the network, where nodes have names: docker compose run --rm client http://node1:9000/status
  client:
    image: ${CURL_IMAGE:-curlimages/curl}
    profiles: [client]

volumes:
  node1-data:
  node2-data:
  node3-data:
  node4-data:
  node5-data:
