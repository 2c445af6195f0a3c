/** Opens the page of a challenge, and fixes its design. browser.mjs says how it is started. */
import { readFileSync } from 'node:fs';
import { appears, barriers, copyLink, DESKTOP, expect, finish, open, repeat, tap, tell, trace } from './browser.mjs';

const STORE = 'spacelike.practice';
const page = await open({ viewport: { width: 360, height: 740 }, hasTouch: true });
/** Waits until the runs are over. */
const settled = () => page.waitForSelector('#try[aria-disabled=false]');
/** @param {any} of */
const chosen = async of => String(await of.locator('.options label:has(:checked)').allTextContents());
const stored = () => page.evaluate((/** @type {string} */ key) => localStorage.getItem(key), STORE);

/** @param {string[]} options */
async function attempt(...options) {
    for (const option of options) await tap(page, `.options label:has-text("${option}")`);
    await tap(page, '#try');
    await settled();
}

/** Opens the page again, with this progress in the browser. @param {string} text */
async function reopenWith(text) {
    await page.evaluate((/** @type {string[]} */ [key, value]) => localStorage.setItem(key, value), [STORE, text]);
    await page.goto('about:blank');
    await page.goto(address);
    await settled();
}

const address = page.url();
await settled();
expect('it begins with what the design misses', await page.textContent('#goals'), /✕99\.9% of the pages arrivemissed in 3 of 3 sales99\.\d+%/);
expect('and with what decided it', await page.textContent('#decision'), /^Not solved.*loads it \d+ times at once.*waiting for a core at database/s);
expect('the button says what runs', await page.textContent('#try'), /^Run three sales$/);
const width = await page.evaluate(() => document.documentElement.scrollWidth);
tell('a phone has room for it', width <= 360 ? [] : [`it is ${width} pixels wide`]);

expect('it shows its design before any run is watched', await page.innerText('#sketch'), /Users.*database/s);

await tap(page, '#hint');
expect('a hint names the concept', await page.textContent('#hint-words'), /stampede/);

await attempt('16');
expect('a choice has its price', await page.textContent('.part output'), /\$800/);
expect('the budget is a goal', await page.textContent('#goals'), /✕At most \$700 a monthtoo expensive\$800/);
expect('tries are counted', await page.textContent('#tries'), /^try 1$/);

const unwatched = await open(DESKTOP, await copyLink(page));
await unwatched.waitForSelector('#try[aria-disabled=false]');
expect('a link carries the choices', await chosen(unwatched), await chosen(page));
await unwatched.close();

await tap(page, '#decision button:has-text("Watch")');
const watched = await trace(page), link = await copyLink(page), other = await open(DESKTOP, link);
tell('the moment can be watched', await page.isVisible('#diagram .box') ? [] : ['there is no diagram']);
repeat('the program repeats the link of that run', [link], watched);
expect('a fresh profile shows it', await trace(other), watched);
expect('with the choices', await chosen(other), await chosen(page));
await other.close();

await attempt('8', 'one loads');
expect('a good design solves it', await page.innerText('#decision'), /^Solved: all goals are met in all 3 sales/);
tell('the failed run is gone', await page.isVisible('#bench') ? ['it is below "Solved"'] : []);
expect('it ends with the explanation and the cost', await page.innerText('#ending'), /Why it works.+What your design costs\s+\$400 a month, as at the start/s);
expect('progress is shown', await page.textContent('#solved'), /^1 of 1 solved$/);
const solving = await chosen(page);
await page.reload();
await settled();
expect('a reload has the latest choices, also after a link was copied', `${await chosen(page)} ${await page.textContent('#tries')}`, `${solving} solved`);
await tap(page, '#ending button:has-text("Watch it work")');
await trace(page);
expect('the working design can be watched', await page.innerText('main'), /Solved.*✓ 99\.9% of the pages arrive/s);

await tap(page, '#explain');
await settled();
expect('solutions are measured', await page.textContent('#designs'), /This works.*one loads.*100%.*\$400.*This is not enough.*missed.*\$800/s);
tell('keyboards and screen readers reach everything', await barriers(page));
await tap(page, '#designs button:has-text("Watch it fail")');
await appears(page, '#headline', '✕');
tell('"Solved" does not stand above a run that fails', /solved/i.test(await page.innerText('#outcome')) || await page.isVisible('#ending') ? ['it does'] : []);

await reopenWith(await stored());
expect('progress is remembered, with the design', await page.textContent('#tries'), /^solved$/);

for (const [version, folder] of [[1, 'unversioned'], [2, 'requirements']]) {
    const released = readFileSync(`tests/data/released/${folder}/progress.json`, 'utf8'), [[path, before]] = Object.entries(JSON.parse(released));
    await reopenWith(released);
    expect(`progress of version ${version} opens`, `${await page.textContent('#solved')}; ${await chosen(page)}`, /^1 of 1 solved; 8,.*,one loads$/);
    await attempt();
    expect('and goes on whole', await stored(), JSON.stringify({ ...JSON.parse(released), [path]: { ...before, tries: before.tries + 1 }, version: 2 }));
}

for (const [name, text, words] of [['newer', '{"version":3,"all":[]}', 'format version 3'], ['damaged', '{"a":', 'damaged']]) {
    await reopenWith(text);
    await attempt();
    expect(`${name} progress is refused by name`, await page.textContent('#refusal'), new RegExp(words));
    expect('and not overwritten', await stored(), text);
}
await finish();
