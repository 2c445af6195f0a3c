services:
  redis:
    image: redis:7
    command: redis-server --appendonly yes --appendfsync always
  api:
    build: .
    command: node api.js
    ports: ["3000:3000"]
    depends_on: [redis]
    restart: always
  worker:
    build: .
    command: node worker.js
    depends_on: [redis]
    restart: always

  # The tests. Their profile keeps them out of "docker compose up".
  load:
    build: .
    command: node load.js
    profiles: [test]
    x-spacelike: {when: during}
  test:
    build: .
    command: node test.js
    profiles: [test]
    x-spacelike: {when: end}
