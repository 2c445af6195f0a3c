// The three services of the shop. Each prints "ready" once it works, and ends when its input does.
//
// usage: node services.mjs front|api|worker SETTINGS      SETTINGS is JSON, as in the type below.
import {createRequire} from "node:module";

/**
 * @typedef {object} Settings
 * @property {number} shop its number, because several shops share the servers
 * @property {{front: number, api: number, postgresql: number, redis: number}} ports
 */
const {shop, ports} = /** @type {Settings} */ (JSON.parse(process.argv[3]));
const load = createRequire(import.meta.url);
const http = /** @type {typeof import("node:http")} */ (load("node:http"));
const host = "127.0.0.1";
const ATTEMPTS = 3, TIMEOUT_MS = 2000, API_POOL = 4, WORKERS = 2, CACHED_S = 600;
// A statement takes 300 to 500 ms, times the shop's slowdown.
const SLEEP = "pg_sleep((0.3 + 0.2 * random()) * (SELECT factor FROM slowdowns WHERE shop = $1))";

/** @param {number} max */
function openPool(max) {
  return new (load("pg").Pool)({host, port: ports.postgresql, user: "shop", database: "postgres", max});
}

function openRedis() {
  return load("redis").createClient({socket: {host, port: ports.redis}}).connect();
}

/** @param {number} port @param {(path: string) => Promise<boolean>} handle */
function serve(port, handle) {
  const server = http.createServer({keepAliveTimeout: 0}, async (request, reply) => {
    reply.writeHead(await handle(String(request.url)).catch(() => false) ? 200 : 503).end();
  });
  return new Promise(resolve => server.listen(port, host, () => resolve(undefined)));
}

function front() {
  const agent = new http.Agent({keepAlive: true});
  /** @param {string} path @returns {Promise<boolean>} */
  const attempt = path => new Promise(resolve => {
    http.get({host, port: ports.api, path, agent, signal: AbortSignal.timeout(TIMEOUT_MS)}, reply => {
      reply.on("end", () => resolve(reply.statusCode === 200)).on("error", () => resolve(false)).resume();
    }).on("error", () => resolve(false));
  });
  return serve(ports.front, async path => {
    for (let i = 0; i < ATTEMPTS; i++) {
      if (await attempt(path)) return true;
    }
    return false;
  });
}

async function api() {
  const pool = openPool(API_POOL), redis = await openRedis();
  return serve(ports.api, async path => {
    const [, route, id] = path.split("/");
    if (route === "order") {
      await redis.lPush(`${shop}:orders`, id);
    } else if (route === "search") {
      await pool.query(`SELECT count(id) FROM ${SLEEP} LEFT JOIN items ON id > $2`, [shop, id]);
    } else if (await redis.get(`${shop}:item:${id}`) === null) {
      const found = await pool.query(`SELECT max(name) AS name FROM ${SLEEP} LEFT JOIN items ON id = $2`, [shop, id]);
      await redis.set(`${shop}:item:${id}`, found.rows[0].name ?? "", {EX: CACHED_S});
    }
    return true;
  });
}

async function worker() {
  const pool = openPool(WORKERS);
  const work = async () => {
    for (const redis = await openRedis(); ;) {
      const job = await redis.brPop(`${shop}:orders`, 1);
      if (job !== null) await pool.query(`INSERT INTO orders SELECT $2::int FROM ${SLEEP}`, [shop, job.element]);
    }
  };
  for (let i = 0; i < WORKERS; i++) work();
}

await {front, api, worker}[/** @type {"front" | "api" | "worker"} */ (process.argv[2])]();
console.log("ready");
process.stdin.resume().on("end", () => process.kill(process.pid, "SIGTERM"));
