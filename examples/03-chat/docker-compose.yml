# Runs our solution: docker compose up --build
include:
  - ../../compose/03-chat/docker-compose.yml
