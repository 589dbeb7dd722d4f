# Runs our solution: docker compose up --build
include:
  - ../../compose/02-store/docker-compose.yml
