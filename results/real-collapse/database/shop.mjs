// Runs one shop: its services, its clients, one fault, and a relay before each server that can delay replies.
// Prints JSON: [second at which it began, whether it succeeded] for each request, and how late its own timers were.
//
// usage: node shop.mjs PLAN      PLAN is JSON, as in the type below.
import {spawn} from "node:child_process";
import {once} from "node:events";
import http from "node:http";
import {createRequire} from "node:module";
import net from "node:net";
import {setTimeout as sleep} from "node:timers/promises";
import {fileURLToPath} from "node:url";

/**
 * @typedef {object} Plan
 * @property {number} shop
 * @property {{front: number, api: number, postgresql: number, redis: number}} ports
 * @property {number} rate requests a second, as a Poisson process
 * @property {number} seconds
 * @property {{kind: "late" | "slow" | "kill" | "pause", of: string, from_s: number, until_s: number} | null} fault
 * @property {string | null} traces a folder
 */
const plan = /** @type {Plan} */ (JSON.parse(process.argv[2]));
const host = "127.0.0.1";
const DEADLINE_MS = 10000, LATE_MS = 1000, SLOWDOWN = 10, POPULAR_ITEMS = 10;
const agent = new http.Agent({keepAlive: true});
/** @type {Map<string, import("node:child_process").ChildProcess>} */
const services = new Map();
let lateServer = "";

/** Passes on bytes, and then their end, in order. @param {string} sender @param {net.Socket} from @param {net.Socket} to */
function pass(sender, from, to) {
  let sent = Promise.resolve();
  /** @param {() => void} send */
  const inTurn = send => {
    sent = Promise.all([sent, sender === lateServer ? sleep(LATE_MS) : undefined]).then(send);
  };
  from.on("data", bytes => inTurn(() => to.write(bytes))).on("error", () => {}).on("close", () => inTurn(() => to.end()));
}

/** @param {"postgresql" | "redis"} name @returns {Promise<number>} its port */
async function startRelay(name) {
  const server = net.createServer({noDelay: true}, caller => {
    const called = net.connect({host, port: plan.ports[name], noDelay: true});
    pass("caller", caller, called);
    pass(name, called, caller);
  });
  await once(server.listen(0, host), "listening");
  return /** @type {net.AddressInfo} */ (server.address()).port;
}

const ports = {...plan.ports, postgresql: await startRelay("postgresql"), redis: await startRelay("redis")};

/** @param {string} name */
async function start(name) {
  const [tracing, program] = ["tracing.cjs", "services.mjs"].map(file => fileURLToPath(new URL(file, import.meta.url)));
  const child = spawn("node", [...plan.traces === null ? [] : ["--require", tracing], program, name, JSON.stringify({shop: plan.shop, ports})],
    {stdio: ["pipe", "pipe", "inherit"], env: {...process.env, OTEL_SERVICE_NAME: name, TRACES: `${plan.traces}/${name}.jsonl`}});
  services.set(name, child);
  await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
  if (child.exitCode !== null) throw new Error(`${name} did not start`);
}

/** @param {string} path @returns {Promise<boolean>} */
function request(path) {
  return new Promise(resolve => {
    http.get({host, port: ports.front, path, agent, signal: AbortSignal.timeout(DEADLINE_MS)}, reply => {
      reply.on("error", () => {}).resume();
      resolve(reply.statusCode === 200);
    }).on("error", () => resolve(false));
  });
}

/** Half of the requests ask for an item, and 60% of those for a popular one. */
function choosePath() {
  const share = Math.random(), id = Math.floor(Math.random() * 1e6);
  if (share < 0.5) return `/item/${share < 0.3 ? id % POPULAR_ITEMS : id}`;
  return share < 0.8 ? `/search/${id}` : `/order/${id}`;
}

const database = new (createRequire(import.meta.url)("pg").Client)({host, port: plan.ports.postgresql, user: "shop", database: "postgres"});

/** @param {NonNullable<Plan["fault"]>} fault @param {boolean} isOn */
async function inject(fault, isOn) {
  if (fault.kind === "late") lateServer = isOn ? fault.of : "";
  else if (fault.kind === "slow") await database.query("UPDATE slowdowns SET factor = $2 WHERE shop = $1", [plan.shop, isOn ? SLOWDOWN : 1]);
  else if (fault.kind === "pause") services.get(fault.of)?.kill(isOn ? "SIGSTOP" : "SIGCONT");
  else if (isOn) services.get(fault.of)?.kill("SIGKILL");
  else await start(fault.of);
}

await database.connect();
await database.query("INSERT INTO slowdowns VALUES ($1, 1)", [plan.shop]);
for (const name of ["worker", "api", "front"]) await start(name);
for (let id = 0; id < POPULAR_ITEMS; id++) await request(`/item/${id}`); // fills the cache
const begin = performance.now(), fault = plan.fault;
const now = () => (performance.now() - begin) / 1000;
if (fault !== null) {
  setTimeout(inject, 1000 * fault.from_s, fault, true);
  setTimeout(inject, 1000 * fault.until_s, fault, false);
}
const requests = [], lateness = [];
for (let due = 0; due < plan.seconds; due -= Math.log(1 - Math.random()) / plan.rate) {
  await sleep(Math.max(0, 1000 * (due - now())));
  lateness.push(now() - due);
  requests.push(request(choosePath()).then(hasSucceeded => [due, hasSucceeded]));
}
const result = {requests: await Promise.all(requests), late_s: lateness.sort((a, b) => a - b)[Math.floor(0.99 * lateness.length)]};
await Promise.all([...services.values()].map(child => {
  child.stdin?.end();
  return child.exitCode ?? child.signalCode ?? once(child, "exit");
}));
process.stdout.write(JSON.stringify(result), () => process.exit());
