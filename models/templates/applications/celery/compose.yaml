services:
  redis:
    image: redis:7
    command: redis-server --appendonly yes --appendfsync always
  api:
    build: .
    command: python3 api.py
    ports: ["3000:3000"]
    depends_on: [redis]
    restart: always
  worker:
    build: .
    command: python3 -m celery -A tasks worker --pool threads --concurrency 4 --without-mingle --without-gossip --without-heartbeat
    depends_on: [redis]
    restart: always

  # The tests. Their profile keeps them out of "docker compose up".
  load:
    build: .
    command: python3 load.py
    profiles: [test]
    x-spacelike: {when: during}
  test:
    build: .
    command: python3 test.py
    profiles: [test]
    x-spacelike: {when: end}
