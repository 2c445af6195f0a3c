// The running system: an HTTP service on PostgreSQL and Redis, and its clients. Each design has its own table and pool,
// and all run at once. Prints the quantities as JSON. The arguments are the ports of PostgreSQL and Redis.
'use strict';
const http = require('node:http');
const {setTimeout: sleep} = require('node:timers/promises');
// @ts-ignore: it is only installed for a measurement
const {Pool} = require('pg');
// @ts-ignore: the same
const {createClient} = require('redis');

const LENGTH_MS = 100_000;
const KEYS = 500;
const [OK, REJECTED, FAILED] = [200, 409, 500];
/** @typedef {{query: (text: string) => Promise<any>}} Link */
/** @typedef {{status: number, body: string, took: number}} Answer */

const redis = createClient({url: `redis://127.0.0.1:${process.argv[3]}`});
/** @type {Record<string, any>} */
const pools = {};
const counts = {lost: 0, deadlocks: 0, orders: 0, running: 0};
/** @param {number} count */
const below = count => Math.floor(Math.random() * count);
/** @param {Link} link @param {string} text @returns {Promise<number>} */
const value = async (link, text) => Number((await link.query(text)).rows[0]?.n);
/** @param {Link} link @param {string} table @param {number} key */
const add = (link, table, key, by = 1) => value(link, `update ${table} set n = n + ${by} where id = ${key} returning n`);
const queryTime = () => `pg_sleep(${0.05 + 0.2 * Math.random()})`;

/** @param {string} name @param {(link: Link) => Promise<unknown>} block */
async function transaction(name, block, level = 'read committed', attempts = 1) {
    const link = await pools[name].connect();
    try {
        for (let i = 0; i < attempts; i++) {
            try {
                await link.query(`begin isolation level ${level}`);
                await block(link);
                await link.query('commit');
                return OK;
            } catch (error) {
                const code = /** @type {{code: string}} */ (error).code;
                if (code !== '40001' && code !== '40P01') throw error;
                counts.deadlocks += Number(code === '40P01' && name === 'transfers');
                await link.query('rollback');
            }
        }
        return FAILED;
    } finally {
        link.release();
    }
}

/** @param {string} table @param {number} key @param {string} lock @returns {(link: Link) => Promise<void>} */
const rewrite = (table, key, lock) => async link => {
    await link.query(`select n from ${table} where id = ${key} ${lock}`);
    await sleep(120);
    await add(link, table, key);
};

/** Each answers with a status, or with a status and a version. @type {Record<string, (key: number) => Promise<number | number[]>>} */
const endpoints = {
    hot: key => transaction('hot', async link => {
        await add(link, 'hot', key);
        await sleep(70);
        await link.query(`insert into orders values (${++counts.orders})`);
    }),
    async lost(key) {
        const read = await value(pools.lost, `select n from lost where id = ${key}`);
        await sleep(120);
        if (await add(pools.lost, 'lost', key) > read + 1) counts.lost++;
        return OK;
    },
    async versions(key) {
        const read = await value(pools.versions, `select n from versions where id = ${key}`);
        await sleep(120);
        return (await pools.versions.query(`update versions set n = n + 1 where id = ${key} and n = ${read}`)).rowCount ? OK : REJECTED;
    },
    locked: key => transaction('locked', rewrite('locked', key, 'for update')),
    retried: key => transaction('retried', rewrite('retried', key, ''), 'repeatable read', 2),
    transfers: key => transaction('transfers', async link => {
        await add(link, 'transfers', key, -1);
        await sleep(150);
        await add(link, 'transfers', below(8));
    }),
    async bookings(key) {
        if (await value(pools.bookings, `select n from bookings where id = ${key}`) > 0) return REJECTED;
        await sleep(8000);
        await add(pools.bookings, 'bookings', key);
        return OK;
    },
    async get(key) {
        const cached = await redis.get(String(key));
        if (cached !== null) return [OK, Number(cached)];
        const version = await value(pools.cache, `select n, ${queryTime()} from cache where id = ${key}`);
        await redis.set(String(key), String(version), {PX: 3000});
        return [OK, version];
    },
    async edit(key) {
        const version = await value(pools.cache, `update cache set n = n + 1 from ${queryTime()} where id = ${key} returning n`);
        await redis.del(String(key));
        return [OK, version];
    },
    abandoned: key => transaction('abandoned', async link => {
        await sleep(150);
        await add(link, 'abandoned', key);
    }),
};

const server = http.createServer(async (request, response) => {
    const [, name, key] = String(request.url).split('/');
    counts.running++;
    const [status, version] = [await endpoints[name](Number(key))].flat();
    counts.running--;
    response.writeHead(status).end(String(version));
});

/** @param {string} name @param {number} key @returns {Promise<Answer>} */
function call(name, key, deadline = 10_000) {
    const began = performance.now();
    const port = /** @type {import('node:net').AddressInfo} */ (server.address()).port;
    return new Promise(resolve => {
        const timer = setTimeout(() => request.destroy(), deadline);
        const request = http.get({host: '127.0.0.1', port, path: `/${name}/${key}`}, response => {
            clearTimeout(timer);
            let body = '';
            response.on('data', part => body += part);
            response.on('end', () => resolve({status: Number(response.statusCode), body, took: performance.now() - began}));
        }).on('error', () => resolve({status: FAILED, body: '', took: deadline}));
    });
}

/** @template T @param {number} rate @param {() => Promise<T>} ask */
async function open(rate, ask, isEven = false) {
    const answers = [];
    for (let at = performance.now(), end = at + LENGTH_MS; at < end; at += 1000 / rate * (isEven ? 1 : -Math.log(1 - Math.random()))) {
        await sleep(Math.max(0, at - performance.now()));
        answers.push(ask());
    }
    return Promise.all(answers);
}

/** @param {number} clients @param {() => Promise<Answer>} ask */
async function closed(clients, ask) {
    /** @type {Answer[]} */
    const answers = [];
    const end = performance.now() + LENGTH_MS;
    await Promise.all(Array.from({length: clients}, async () => {
        while (performance.now() < end) answers.push(await ask());
    }));
    return answers;
}

/** For a read: whether it missed a write that was acknowledged before it began. @param {number[]} newest */
async function useCache(newest) {
    const key = below(8), due = newest[key];
    if (Math.random() < 0.75) return [Number((await call('get', key)).body) < due];
    const version = Number((await call('edit', key)).body);
    newest[key] = Math.max(newest[key], version);
    return [];
}

/** @param {Answer[]} answers */
const good = answers => answers.filter(each => each.status === OK);
/** @param {Answer[]} answers */
const latency = answers => good(answers).reduce((sum, each) => sum + each.took, 0) / good(answers).length;

async function main() {
    await redis.connect();
    for (const name of ['hot', 'lost', 'versions', 'locked', 'retried', 'transfers', 'bookings', 'cache', 'abandoned']) {
        const max = name === 'abandoned' ? 2 : 20;
        pools[name] = new Pool({host: '127.0.0.1', port: Number(process.argv[2]), user: 'test', database: 'postgres', max, idleTimeoutMillis: 0});
        await pools[name].query(`create table ${name} (id int primary key, n int); insert into ${name} select generate_series(0, ${KEYS - 1}), 0`);
    }
    await pools.hot.query('create table orders (id int primary key)');
    await new Promise(resolve => server.listen(0, '127.0.0.1', () => resolve(undefined)));
    const newest = Array(8).fill(0);
    const [hot, versions, locked, retried, cache, abandoned] = await Promise.all([
        closed(6, () => call('hot', 0)), open(15, () => call('versions', below(6))), open(15, () => call('locked', below(3))),
        open(15, () => call('retried', below(3))), open(40, () => useCache(newest)), open(20, () => call('abandoned', below(KEYS), 5000), true),
        open(15, () => call('lost', below(6))), closed(4, () => call('transfers', below(8))), open(20, () => call('bookings', below(KEYS)))]);
    server.close();
    server.closeAllConnections();
    while (counts.running > 0) await sleep(100);
    console.log(JSON.stringify({
        hot: {'commits': good(hot).length, 'mean latency, ms': latency(hot)},
        lost: {'updates lost': counts.lost},
        versions: {'rejected, %': 100 * versions.filter(each => each.status === REJECTED).length / versions.length},
        locked: {'mean latency, ms': latency(locked)},
        retried: {'commits': good(retried).length, 'mean latency, ms': latency(retried)},
        transfers: {'deadlocks': counts.deadlocks},
        bookings: {'seats sold twice': await value(pools.hot, 'select sum(n - 1) as n from bookings where n > 0')},
        cache: {'stale reads, %': 100 * cache.flat().filter(Boolean).length / cache.flat().length},
        abandoned: {'answered in time, %': 100 * good(abandoned).length / abandoned.length,
                    'commits': await value(pools.hot, 'select sum(n) as n from abandoned')},
    }));
    await Promise.all([redis.quit(), ...Object.values(pools).map(pool => pool.end())]);
}

main();
