# Uses much of what the scripts for PostgreSQL, Redis and nginx translate. check.sh looks at the result.
services:
  db:
    image: postgres:15
    environment: {POSTGRES_USER: shop, POSTGRES_DB: orders, POSTGRES_PASSWORD: "it's secret"}
    volumes: ["./init:/docker-entrypoint-initdb.d"]
    healthcheck: {test: [CMD, pg_isready, -U, shop]}
  cache:
    image: redis:7
    command: redis-server /etc/redis.conf --appendonly yes
    volumes: ["./redis.conf:/etc/redis.conf:ro"]
    environment: {WORD: word}
    healthcheck: {test: [CMD-SHELL, "redis-cli --pass $$WORD ping | grep PONG"]}
  web:
    image: nginx
    environment: {GREETING: hello}
    deploy: {replicas: 2}
    expose: [80]
    volumes: ["./site.template:/etc/nginx/templates/default.conf.template", "./init:/usr/share/nginx/html"]
  lb:
    build: .
    ports: ["8080:80"]
    depends_on: [web]
    restart: always
  migrate:
    image: postgres:15
    command: [psql, -h, db, -U, shop, -c, "insert into notes values ('migrated')", orders]
    environment: &word {PGPASSWORD: "it's secret"}
    depends_on: {db: {condition: service_healthy}}
    x-spacelike: {when: start}
  check:
    image: debian
    working_dir: /app
    volumes: [".:/app"]
    command: sh -e /app/check.sh
    environment: *word
    x-spacelike: {when: end}
