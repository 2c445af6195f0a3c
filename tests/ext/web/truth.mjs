/** What the page says after faults, mistakes and reloads is true. browser.mjs says how it is started. */
import { appears, DESKTOP, expect, file, finish, open, shoot, tell, trace } from './browser.mjs';

let page = await open(DESKTOP, `file://${file}#new`), shown = await trace(page);
const box = (/** @type {string} */ id) => page.locator(`.box[data-id="${id}"]`);
const inPanel = (/** @type {string} */ name) => page.locator('#panel').getByRole('button', { name }).last().click();
const ran = () => trace(page, shown).then(now => { shown = now; });
/** @param {string[]} names */
async function pick(...names) {
    for (const name of names) await page.getByRole('menuitem', { name }).first().click();
}
/** @param {number} share of the timeline @param {string} clock */
async function seek(share, clock) {
    await page.getByLabel('The moment').evaluate((/** @type {HTMLInputElement} */ slider, /** @type {number} */ at) => {
        slider.value = String(Math.round(Number(slider.max) * at));
        slider.dispatchEvent(new Event('input', { bubbles: true }));
    }, share);
    await appears(page, '.now', new RegExp(`^${clock}`));
}
/** @param {string} path */
const visit = path => page.close().then(() => open(DESKTOP, `file://${file}#${path}`)).then((/** @type {any} */ opened) => { page = opened; });
/** @param {(text: string) => string} change */
async function editText(change) {
    if (!await page.isVisible('#editor')) await page.click('#edit');
    await page.click('#editor .cm-content');
    await page.keyboard.press('Control+A');
    await page.keyboard.press('Control+C');
    const text = change(await page.evaluate(() => navigator.clipboard.readText())), address = page.url();
    await (text === '' ? page.keyboard.press('Delete') : page.keyboard.insertText(text));
    await page.waitForURL((/** @type {URL} */ url) => url.href !== address);
}
async function emptyCache() {
    await page.keyboard.press('Escape');
    await box('cache').locator('.name').click();
    await inPanel('Empty it');
    await appears(page, '#status', 'Empties cache');
    await ran();
}

await box('api').locator('.port').click();
await pick('a new database', 'Read a row');
await appears(page, '.label', 'read');
await ran();
await box('db').locator('.name').click();
await inPanel('Crash one');
await ran();
await seek(0.075, '18');
await appears(page, '.box[data-id="users:0"]', '0% succeed');
expect('in an outage, each request counts once', await box('users:0').innerText(), /of ([89]\d|1[01]\d)\/s/);
await page.click('#undo');
await ran();
await box('api').locator('.port').click();
await pick('a new cache');
await ran();
await emptyCache();
expect('an emptied cache of a database loses nothing', await page.innerText('.headline'), /^(?!.*(destroys|lost))/s);

await visit('new');
shown = await trace(page);
await box('api').locator('.port').click();
await pick('a new cache');
await ran();
await page.keyboard.press('Escape');
await box('api').locator('.name').click();
await inPanel('+ Step');
await pick('Count', 'cache.counts');
await ran();
await emptyCache();
await page.reload();
await trace(page);
expect('lost counts are the headline', await page.innerText('.headline h1'), /^Changes in cache\.counts lost: \d+/);
await shoot(page, 'truth-lost');

await editText(text => text.replace('"nodes": 2', '"nodes": -2'));
await page.reload();
await appears(page, '#panel', 'Choose a box');
const [users, api] = [await box('users:0').boundingBox(), await box('api').boundingBox()];
tell('an invalid count of nodes leaves the diagram in order', api.x >= users.x + users.width ? [] : ['the boxes overlap']);
await editText(() => '');
await page.reload();
await appears(page, '#errors', 'The text is empty');
expect('an empty text is no missing one', await page.innerText('#refusal'), '');

await visit('scenarios/new/raft.jsonc,');
shown = await trace(page);
const fills = await page.locator('.lanes [class*="f-"]').evaluateAll((/** @type {Element[]} */ all) => all.map(one => getComputedStyle(one).fill));
tell('a stop is yellow, and nothing is black', fills.includes('rgb(240, 228, 66)') && !fills.includes('rgb(0, 0, 0)') ? [] : [...new Set(fills)]);
await page.evaluate(() => {
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (/** @type {[string, number, number]} */ ...given) {
        document.body.dataset.painted += given[0];
        fillText.apply(this, given);
    };
});
await page.click('#more');
await Promise.all([page.waitForEvent('download'), pick('Save as a picture')]);
expect('a picture leaves out what is folded', await page.getAttribute('body', 'data-painted'), /^(?!.*region-down.*region-down).*with \d warning/s);
await seek(0.93, '2[78]');
await box('store').locator('.node.is-leader').click();
await pick('Crash one');
await appears(page, '#status', 'The run now lasts');
await ran();
await shoot(page, 'truth-late-crash');
tell('a crash that makes the run longer is no improvement', await page.locator(':is(.change, .moved, .moved *).better').allInnerTexts());
expect('its stop is the change', await page.locator('.headline .change').innerText(), /The stop .*: [0-9.]+ m?s, instead of none/);

await visit('scenarios/questions/three-or-five.json,');
await appears(page, '#gallery-answer', 'They add almost no latency');
expect('a question with designs is asked', await page.innerText('#gallery-question'), /^What do two more nodes cost/);
await page.locator('#gallery-picture button').first().waitFor();
await shoot(page, 'truth-question');
await editText(text => text.replace(/("designs"[^]*)"placement"/, '$1"placemnet"'));
await appears(page, '#errors li', /^Line \d+: .*placement/);
expect('its answer is only for the scenario as written', await page.innerText('#gallery-answer'), '');
await finish();
