/**
 * Opens the page of a scenario in Chromium, changes something, and copies the link. Prints a line of JSON for each case.
 *
 * usage: page.mjs PLAYWRIGHT CHROMIUM PAGE
 */
import { readFileSync, writeFileSync } from 'node:fs';

const [playwright, chromium, file] = process.argv.slice(2);
const { default: library } = await import(`file://${playwright}/index.js`);
const browser = await library.chromium.launch({ executablePath: chromium, args: ['--no-sandbox'] });

/** @param {string} name @param {string[]} problems */
const tell = (name, problems) => console.log(JSON.stringify({ name, problems }));
/** @type {string[]} */
const errors = [];

/** @param {{width: number, height: number}} viewport @param {string} address */
async function open(viewport, address) {
    const page = await (await browser.newContext({ viewport, bypassCSP: true })).newPage();
    page.setDefaultTimeout(120000); /* machines may be busy */
    page.on('pageerror', (/** @type {Error} */ error) => errors.push(error.message));
    page.on('request', (/** @type {any} */ request) => {
        if (!/^(file|data|blob):/.test(request.url())) errors.push(`it asks for ${request.url()}`);
    });
    await page.goto(address);
    return page;
}
/** The trace that the page shows, once it is not `old`. @param {any} page @param {string} old */
async function trace(page, old) {
    await page.waitForFunction((/** @type {string} */ one) => (document.documentElement.dataset.trace ?? one) !== one, old,
        { timeout: 120000 });
    return page.evaluate(() => document.documentElement.dataset.trace);
}

const page = await open({ width: 1400, height: 900 }, `file://${file}`);
const first = await trace(page, '');
tell('a scenario runs', first ? [] : ['there is no trace']);

await page.locator('.controls input').first().fill('7');
await page.locator('.controls input').first().press('Tab');
const second = await trace(page, first);
await page.waitForSelector('#moved td');
const answer = await page.textContent('#answer');
tell('a change says what moved', /instead of|as before/.test(answer) ? [] : [`it says: ${answer}`]);

await page.click('#link');
await page.waitForFunction(() => location.hash.length > 1);
const link = page.url(), other = await open({ width: 390, height: 800 }, link);
const third = await trace(other, '');
tell('a link shows the same in another profile', third === second || (await trace(other, third)) === second ? [] : ['another trace']);
const linked = await other.locator('.controls input').first().inputValue();
tell('and the changed value', linked === '7' ? [] : [`it says ${linked}`]);
const width = await other.evaluate(() => document.documentElement.scrollWidth);
tell('a phone has room for it', width <= 390 ? [] : [`it is ${width} pixels wide`]);

/* ---- A slider ---- */

await page.click('#reset');
const before = await trace(page, second), row = page.locator('.controls label', { has: page.locator('input[type=range]') }).first();
const slider = row.locator('input[type=range]'), field = row.locator('input').first(), own = await field.inputValue();
for (let step = 0; step < 3; step++) {
    await slider.evaluate((/** @type {HTMLInputElement} */ one) => {
        one.stepUp();
        one.dispatchEvent(new Event('input'));
    });
}
const drawn = await field.inputValue(), isIdle = await page.locator('#stop').isHidden();
tell('a drag shows its value, and runs nothing yet', drawn !== own && isIdle ? [] : [`${own}, ${drawn}, idle: ${isIdle}`]);
await slider.press('ArrowRight');
const moved = await trace(page, before), told = await slider.evaluate((/** @type {HTMLElement} */ one) => one.ariaValueText);
tell('an arrow key moves it and runs', moved !== before && told === await field.inputValue() ? [] : [`it says ${told}`]);

/* ---- The editor ---- */

await page.click('#edit');
const text = page.locator('.cm-content'), options = page.locator('.cm-tooltip-autocomplete li');
/** The completions offered at the end of a text. @param {string} before @param {string} typed */
async function offered(before, typed) {
    await text.fill(before);
    await text.press('Control+End');
    await page.keyboard.type(typed);
    await options.first().waitFor();
    const found = await options.allTextContents();
    await page.keyboard.press('Escape');
    return found;
}
const network = await offered('{"network": {', '"lat');
tell('it offers keys where they are allowed', network[0]?.startsWith('latency') ? [] : [`it offers ${network}`]);
const top = await offered('{', '"la');
tell('and only there', top.some(one => one.startsWith('latency')) ? [`it offers ${top}`] : []);
const parameters = await offered('{"systems": {"store": {"model": "raft", "params": {', '"elec');
tell('it offers the parameters of a model', parameters[0]?.startsWith('election_timeout') ? [] : [`it offers ${parameters}`]);
const metrics = await offered('{"expect": [{"metric": ', '"write.avail');
tell('it offers metrics with their values', /^write\.availability\s*[\d.]+\s?%/.test(metrics[0]) ? [] : [`it offers ${metrics}`]);

await text.fill('{\n  "title": 5\n}');
const isListed = await page.locator('#errors li', { hasText: /^Line 2: title: found 5/ }).waitFor().then(() => true, () => false);
tell('errors name their line', isListed ? [] : await page.locator('#errors li').allTextContents());
const marked = await page.locator('.cm-line', { has: page.locator('.cm-lintRange-error') }).allTextContents();
tell('an error is underlined where it is', marked.some(one => one === '  "title": 5') ? [] : [`marked: ${marked}`]);

await page.selectOption('#templates', 'web-shop');
await trace(page, moved);
const asked = await page.textContent('#question');
tell('a template opens and runs', /database crashes/.test(asked) ? [] : [`it asks: ${asked}`]);

await text.fill('{"title": "x"}');
await page.keyboard.press('Control+Enter');
await page.waitForFunction(() => document.documentElement.dataset.trace === '');
const broken = await page.textContent('#question');
tell('a text with errors says so', broken === 'This scenario has errors' ? [] : [`it says: ${broken}`]);

/* ---- A page that was built without the editor ---- */

const plain = file.replace(/\.html$/, '-plain.html');
writeFileSync(plain, readFileSync(file, 'utf8').replace(/(id="code-editor">)[^<]*/, '$1'));
const simple = await open({ width: 1400, height: 900 }, `file://${plain}`);
await trace(simple, '');
await simple.click('#edit');
await simple.fill('#text', '{\n  "title": 5\n}');
await simple.waitForSelector('#errors li');
const plainErrors = await simple.locator('#errors li').allTextContents();
tell('a plain field serves as well', plainErrors.some(one => one.startsWith('Line 2: ')) ? [] : plainErrors);

tell('nothing goes wrong, and nothing is asked of any network', errors);
console.log(JSON.stringify({ link, trace: second }));
await browser.close();
