# Runs our solution: docker compose up --build
include:
  - ../../compose/04-consensus/docker-compose.yml
