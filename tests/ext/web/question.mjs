/** The page of a scenario with a question: a guess, sliders, links, the player, and the text. browser.mjs says how it is started. */
import { readFileSync, writeFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import {
    appears, barriers, copyLink, cutOrCovered, DESKTOP, expect, file, finish, open, PHONE, repeat, shoot, swipe, tell, trace,
} from './browser.mjs';

const SCENARIO = 'scenarios/raft/leader-partition.json';
const page = await open(DESKTOP), first = await trace(page);
repeat('a scenario runs', [SCENARIO], first);
await page.waitForSelector('#screen[data-title]');
expect('a question about a protocol opens on its stage', String(await page.isVisible('#screen canvas.below')), 'true');
expect('its timeline is in sight', String(await page.$eval('#timeline', (/** @type {Element} */ it) => it.getBoundingClientRect().bottom <= innerHeight)), 'true');
expect('a run that holds does not offer to say why it failed', String(await page.isVisible('#why')), 'false');
expect('the timeline has a lane for each side of the partition', await page.textContent('.timeline .labels'), /store\/1, 3, 4, 5.*store\/2/);
expect('and says what each serves', await page.textContent('.summaries'), /served.*serves no request/);
await shoot(page, 'question-1-guess');
await page.fill('#guessed', 'soon');
await page.press('#guessed', 'Enter');
await appears(page, '#guess-note', 'Expected');
await page.fill('#guessed', '2s');
await page.press('#guessed', 'Enter');
await page.waitForSelector('#compared');
expect('a question about time takes its guess as a time', await page.textContent('#compared'), /You guessed 2 s\. It is \d+ ms\. Your guess is [\d.]+ times too high/);
expect('then the written answer is shown', await page.isVisible('#answer') && await page.textContent('#answer'), /election timeout/);

/* ---- Sliders ---- */

await page.locator('.controls label', { hasText: 'Cuts off the leader' }).locator('input[type=checkbox]').click();
const uncut = await trace(page, first);
expect('a fault can be switched off, although a goal names it', await page.textContent('.bands'), /^[^/]*\/\d crashes$/);
await page.click('#reset');
await trace(page, uncut);
expect('Reset brings back the written answer', String(await page.isVisible('#answer')), 'true');

const nodes = page.locator('.controls input').first(), slider = page.locator('.controls input[type=range]').first();
await nodes.fill('many');
await nodes.press('Enter');
await appears(page, '.controls .wrong', /expected/i);
expect('a wrong value is marked at its field', await nodes.getAttribute('aria-invalid'), 'true');
await nodes.fill('5');
await nodes.press('Enter');
await slider.evaluate((/** @type {HTMLInputElement} */ one) => {
    one.stepDown();
    one.dispatchEvent(new Event('input'));
});
expect('a drag shows its value, and runs nothing yet', `${await nodes.inputValue()} ${await trace(page)}`, `4 ${first}`);
await slider.press('ArrowLeft');
const three = await trace(page, first);
repeat('an arrow key moves it and runs', [SCENARIO, '--set', 'systems.store.nodes=3'], three);
expect('the written answer is gone after a change', await page.innerText('#answer'), /^Longest time without a leader[^.]*: \d+ ms[^.]*$/);
expect('the change is compared with the run before', await page.textContent('.headline .change'), /\w/);
const timeout = page.locator('.controls label', { hasText: /election timeout/i }).locator('input').first();
await timeout.fill('1s to 2s');
await timeout.press('Enter');
const slow = await trace(page, three);
expect('it answers the question again', await page.innerText('#answer'), /^Longest time without a leader during the partition: [\d.]+ s, instead of \d+ ms$/);
await page.waitForSelector('#difference');
await page.setViewportSize({ width: 1366, height: 760 });
let isWhole = false;
for (let tries = 0; tries < 100 && !isWhole; tries++) { // the page's policy forbids the eval of waitForFunction
    await page.waitForTimeout(200);
    isWhole = await page.evaluate(() => {
        const [stage, timeline] = ['screen', 'timeline'].map(id => /** @type {Element} */ (document.getElementById(id)).getBoundingClientRect());
        return stage.bottom <= timeline.top && timeline.bottom + scrollY <= innerHeight;
    });
}
expect('a low screen shows the whole stage, and the timeline below it', String(isWhole), 'true');
await shoot(page, 'question-2-changed');
tell('nothing is cut', await cutOrCovered(page));
tell('screen readers reach it all', await barriers(page));

/* ---- The player: the wheel scrolls, and a fault becomes part of the design ---- */

await page.click('#close-player');
await page.click('.box[data-id=store] .open');
await page.waitForSelector('#screen[data-title]');
await page.evaluate(() => scrollTo(0, 0));
await page.hover('#screen canvas');
const scrolled = await page.evaluate(() => scrollY);
await page.mouse.wheel(0, 100);
await page.waitForTimeout(500);
tell('the wheel scrolls the page over the player', await page.evaluate(() => scrollY) > scrolled ? [] : [`it stays at ${scrolled}`]);
await page.press('#screen canvas.below', 'c');
const crashed = await trace(page, slow);
expect('no sign of progress stays', String(await page.isVisible('#status progress')), 'false');
await page.locator('#screen').scrollIntoViewIfNeeded();
await shoot(page, 'question-3-player');
expect('a fault by hand keeps the number that was asked for', await page.innerText('#answer'), /^Longest/);
const reader = await open({ viewport: { width: 1366, height: 768 } }, await copyLink(page));
await trace(reader);
await reader.waitForSelector('#screen[data-title]');
expect('and its link opens on the question and the stage', await reader.innerText('.is-question.has-player #answer'), /^Longest/);
const { height } = await reader.locator('#screen').boundingBox();
tell('which has room on a laptop', height >= 380 ? [] : [`it is ${height} px high`]);
await shoot(reader, 'question-3-link');
await reader.click('#crash');
await reader.getByRole('menuitem', { name: 'store/3' }).click();
await appears(reader, '#status', 'Crashes store/3');
await reader.close();
await page.click('#close-player');

/* ---- Links ---- */

const clock = await page.inputValue('.lanes input'), link = await copyLink(page);
repeat('the program repeats a link with a fault', [link], crashed);
expect('a link has no folder of this machine', JSON.parse(inflateRawSync(Buffer.from(link.split(',')[1], 'base64url')).toString()).path, SCENARIO);
const phone = await open(PHONE, link);
expect('a link shows the same run in a fresh profile', await trace(phone), crashed);
expect('at the same moment', await phone.inputValue('.lanes input'), clock);
tell('a phone has room for it', await cutOrCovered(phone));
await shoot(phone, 'question-4-phone');
await phone.tap('.box[data-id=store] .open');
await phone.waitForSelector('#screen[data-title]');
await phone.locator('#screen').scrollIntoViewIfNeeded();
await shoot(phone, 'question-5-phone-player');
const offset = await phone.evaluate(() => scrollY);
await swipe(phone, phone.locator('#screen'), 20, 150);
tell('a swipe over the player scrolls', await phone.evaluate(() => scrollY) < offset - 50 ? [] : ['the page stays']);
await phone.waitForTimeout(300);
expect('and cuts nothing off', await trace(phone), crashed);

const released = readFileSync('tests/data/released/unversioned/link.txt', 'utf8').trim();
await phone.goto(`file://${file}#${released.split('#')[1]}`);
expect('a stored link of version 1 opens', await trace(phone, crashed), three);
await phone.goto(link.replace('#v=3', '#v=4'));
await appears(phone, '#refusal', 'format version 4');
await phone.goto(link.slice(0, -20));
await appears(phone, '#refusal', 'damaged');
await phone.close();

/* ---- The text ---- */

await page.click('#edit');
await page.waitForSelector('#editor .cm-content');
await page.click('#more');
const [saved] = await Promise.all([page.waitForEvent('download'), page.click('text=Save as a scenario')]);
await saved.saveAs(`${file}.json`);
repeat('the saved text has what the sliders and the player changed', [`${file}.json`], crashed);
expect('and so has the editor', await page.textContent('#editor .cm-content'), /"nodes": 3.*"1s", ?"2s"/);
const text = page.locator('#editor .cm-content'), options = page.locator('.cm-tooltip-autocomplete li');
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
tell('and only there', top.some((/** @type {string} */ one) => one.startsWith('latency')) ? [`it offers ${top}`] : []);
const parameters = await offered('{"systems": {"store": {"model": "raft", "params": {', '"elec');
tell('it offers the parameters of a model', parameters[0]?.startsWith('election_timeout') ? [] : [`it offers ${parameters}`]);
const metrics = await offered('{"expect": [{"metric": ', '"write.avail');
tell('it offers metrics with their values', /^write\.availability\s*[\d.]+\s?%/.test(metrics[0]) ? [] : [`it offers ${metrics}`]);

await text.fill('{\n  "title": 5\n}');
const isListed = await page.locator('#errors li', { hasText: /^Line 2: Found 5/ }).waitFor().then(() => true, () => false);
tell('errors name their line', isListed ? [] : await page.locator('#errors li').allTextContents());
const marked = await page.locator('.cm-line', { has: page.locator('.cm-lintRange-error') }).allTextContents();
tell('an error is underlined where it is', marked.some((/** @type {string} */ one) => one === '  "title": 5') ? [] : [`marked: ${marked}`]);

expect('and the headline says so', await page.textContent('.headline h1'), /cannot run/);
await page.close();

/* ---- A page that was built without the editor ---- */

const plain = file.replace(/\.html$/, '-plain.html');
writeFileSync(plain, readFileSync(file, 'utf8').replace(/(id="code-editor">)[^<]*/, '$1'));
const simple = await open(DESKTOP, `file://${plain}`);
await simple.waitForSelector('.box');
await simple.click('#edit');
await simple.fill('#text', '{\n  "title": 5\n}');
await simple.waitForSelector('#errors li');
expect('a plain field serves as well', await simple.textContent('#errors'), /Line 2: Found 5/);
await finish();
