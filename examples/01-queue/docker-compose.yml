# Runs our solution: docker compose up --build
include:
  - ../../compose/01-queue/docker-compose.yml
