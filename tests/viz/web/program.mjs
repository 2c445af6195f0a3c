/**
 * Writes a node in JavaScript on the page, in Chromium: sees it fail, fixes it, and sends a link. Prints a line of
 * JSON for each case, and finally the traces and the link.
 *
 * usage: program.mjs PLAYWRIGHT CHROMIUM PAGE
 *
 * The page has the scenarios program/broadcast-healthy, program/broadcast and program/echo.
 */
import { createServer } from 'node:http';

const [playwright, chromium, file] = process.argv.slice(2);
const { default: library } = await import(`file://${playwright}/index.js`);
const browser = await library.chromium.launch({ executablePath: chromium, args: ['--no-sandbox'] });

/** @param {string} name @param {string[]} problems */
const tell = (name, problems) => console.log(JSON.stringify({ name, problems }));
/** @param {string} name @param {string | null} found @param {RegExp} wanted */
const expect = (name, found, wanted) => tell(name, wanted.test(found ?? '') ? [] : [`found ${found}; expected ${wanted}`]);
/** @type {string[]} */
const errors = [];

/** @param {{width: number, height: number}} viewport @param {string} address */
async function open(viewport, address) {
    const page = await (await browser.newContext({ viewport })).newPage();
    page.setDefaultTimeout(120000); /* machines may be busy */
    page.on('pageerror', (/** @type {Error} */ error) => errors.push(error.message));
    await page.goto(address);
    return page;
}
/** Polls until there is a result. (Playwright's own polling needs eval, which the page forbids.)
 * @template T @param {() => Promise<T>} ask @returns {Promise<T>} */
async function until(ask) {
    for (let tries = 0; tries < 1200; tries++) {
        const answer = await ask();
        if (answer) return answer;
        await new Promise(resolve => { setTimeout(resolve, 100); });
    }
    throw new Error(`nothing came: ${ask}`);
}
/** The trace that a page shows, once it is not `old`. @param {any} page @param {string} old @returns {Promise<string>} */
const trace = (page, old) => until(() => page.evaluate((/** @type {string} */ one) => {
    const { trace: found } = document.documentElement.dataset;
    return found !== one && found;
}, old));

const page = await open({ width: 1400, height: 900 }, `file://${file}`);
const code = page.locator('#program .cm-content'), answer = page.locator('#answer');
/** Replaces the whole program. @param {string} text */
async function write(text) {
    await code.press('Control+a');
    await page.keyboard.insertText(text);
}
/** @param {string} text @param {string} old trace */
async function runProgram(text, old) {
    await write(text);
    await page.click('#run-program');
    return trace(page, old);
}

const healthy = await trace(page, '');
await code.waitFor();
expect('the first node passes without faults', await answer.textContent(), /^Set complete: holds/);
const first = await page.evaluate(() => JSON.parse(document.getElementById('first-program')?.textContent ?? ''));

await page.selectOption('#scenarios', 'scenarios/program/broadcast.json');
const broken = await trace(page, healthy);
expect('a split network breaks it', await answer.textContent(), /^Set complete: violated.*lacks \d+/s);

const mended = `${first.replace("send(node, { type: 'news', message });", 'pass(node, message);')}
function pass(node, message) {
    rpc(node, { type: 'news', message }, answer => {
        if (!answer) pass(node, message);
    });
}

on('news', request => {
    passOn(request.body.message, request.src);
    reply(request, { type: 'news_ok' });
});
`;
const whole = await runProgram(mended, broken);
expect('sending again mends it', await answer.textContent(), /^Set complete: holds/);

/* ---- A link ---- */

await page.click('#link');
const link = await until(async () => page.url().includes('#') && page.url()), other = await open({ width: 390, height: 800 }, link);
await other.click('#allow', { trial: true });
expect('a link brings the program, and says so', await other.textContent('#question'), /brings a program/);
await other.waitForTimeout(1000);
const early = await other.evaluate(() => document.documentElement.dataset.trace);
tell('nothing of it runs before a click', early === undefined ? [] : [`there is a trace: ${early}`]);
const width = await other.evaluate(() => document.documentElement.scrollWidth);
tell('a phone has room for it', width <= 390 ? [] : [`it is ${width} pixels wide`]);
await other.click('#allow');
const linked = await trace(other, '');
tell('then it does the same', linked === whole ? [] : [`trace ${linked} instead of ${whole}`]);
await other.close();

/* ---- Mistakes ---- */

const problems = page.locator('#program-errors li');
await write(`${first}\nlet a b;\n`);
await problems.first().waitFor();
const lines = first.split('\n').length;
expect('a mistake is found while people type', await problems.first().textContent(), new RegExp(`^Line ${lines + 1}: Unexpected identifier`));
await page.selectOption('#scenarios', 'scenarios/program/echo.json');
const echo = await trace(page, whole);
const failed = await runProgram(first.replace("on('echo', request => ", "on('echo', request => nowhere || "), echo);
const line = first.slice(0, first.indexOf("on('echo'")).split('\n').length;
expect('an error names its line and node', await problems.first().textContent(),
    new RegExp(`^Line ${line}: ReferenceError: nowhere is not defined \\(on mine/1\\)`));
const marked = await page.locator('#program .cm-line', { has: page.locator('.cm-lintRange-error') }).allTextContents();
tell('and is underlined there', marked.some((/** @type {string} */ one) => one.includes('nowhere')) ? [] : [`marked: ${marked}`]);

await write(first.replace("on('echo', request => ", "on('echo', request => { for (;;); }); on('other', request => "));
await page.click('#run-program');
await until(async () => /end/.test(await page.textContent('#doing')));
expect('an endless loop is ended', await page.textContent('#doing'), /The program on mine\/1 does not come to an end/);

/* ---- The sandbox ---- */

/** @type {(string | undefined)[]} */
const asked = [];
const server = createServer((request, response) => {
    asked.push(request.url);
    response.setHeader('Access-Control-Allow-Origin', '*');
    response.setHeader('Content-Type', 'text/javascript');
    response.end('1');
});
await new Promise(resolve => { server.listen(0, '127.0.0.1', () => resolve(undefined)); });
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const reached = `
const scope = (function () { return this; })(), found = [];
for (let place = scope; place; place = Object.getPrototypeOf(place)) found.push(...Object.getOwnPropertyNames(place));
const wanted = ['fetch', 'XMLHttpRequest', 'WebSocket', 'EventSource', 'Worker', 'importScripts', 'indexedDB', 'caches', 'navigator',
    'postMessage', 'BroadcastChannel', 'FontFace'];
import('http://127.0.0.1:${port}/import.js').then(() => {}, () => {});
throw new Error('found: ' + wanted.filter(name => found.includes(name)).join());
`;
await runProgram(reached, failed);
expect('a program finds no network and no storage', await problems.first().textContent(), /Error: found:  \(on/);
await page.waitForTimeout(500);
tell('and cannot import from elsewhere', asked.length === 0 ? [] : [`it asked for ${asked}`]);
server.close();

tell('nothing goes wrong on the page', errors);
console.log(JSON.stringify({ traces: { 'broadcast-healthy': healthy, broadcast: broken, echo }, link, whole, mended }));
await browser.close();
