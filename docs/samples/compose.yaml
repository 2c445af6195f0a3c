x-small: &small
  deploy: &deploy
    replicas: 5
    resources: {limits: {cpus: "0.5", memory: 256M}}
x-checked: &checked
  healthcheck: {test: [CMD, "true"], interval: 1m30s, timeout: 2s, retries: 4}
  deploy: {replicas: 7}

services:
  web:
    <<: [*small, *checked]
    image: example/web:${TAG:-latest}
    ports: ["${PORT:-8080}:80"]
    depends_on: {api: {condition: service_healthy}}
  api:
    image: example/api
    deploy:
      <<: *deploy
      replicas: ${API_REPLICAS:-${REPLICAS:-3}}
    environment:
      - DATABASE_URL=postgres://worker:pa$$word@db/shop
      - CACHE_HOST=store
      - ROLE=worker
      - CALLBACK=http://web/done
  worker:
    extends: api
    environment: {CACHE_HOST: ""}
    deploy: {replicas: 2, resources: {limits: {cpus: 2.5}}}
  db:
    image: postgres:16
    cpus: ${DB_CPUS-4}
    mem_limit: 1g
    ports: ["5432:5432"]
    healthcheck: {test: [CMD, pg_isready]}
  cache: {image: redis, hostname: store, scale: 2, healthcheck: {disable: true}}
  debugger: {image: busybox, profiles: [debug]}
