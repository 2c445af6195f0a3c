/** The race in the page, with a mouse and with a finger. browser.mjs says how it is started. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { barriers, DARK_PHONE, DESKTOP, devices, expect, file, finish, IS_ALL, open, shoot, tell } from './browser.mjs';

const program = process.env.SPACELIKE ?? 'spacelike';
const POLL_MS = 200, MOST_POLLS = 600;

/** The latencies of the user's requests in milliseconds; they alone have the key 20. @param {string} folder @param {string} design */
function latencies(folder, design) {
    execFileSync(program, ['run', `${folder}/race.json`, '--design', design, '--out', `${folder}/${design}`]);
    const [names, ...rows] = readFileSync(`${folder}/${design}/ops.csv`, 'utf8').trim().split('\n').map(line => line.split(','));
    const cell = (/** @type {string[]} */ row, /** @type {string} */ name) => Number(row[names.indexOf(name)]);
    return rows.filter(row => cell(row, 'key') === 20).map(row => (cell(row, 'completed_ns') - cell(row, 'invoked_ns')) / 1e6);
}

/**
 * A design's first round button is its mark in the plot of normal times, where reads are slower further right. It appears with
 * the design's first run. Each further run may change the axis, so all marks are measured at once.
 * @param {any} page @param {string[]} designs @returns {Promise<{x: number}[]>}
 */
async function marksOf(page, designs) {
    for (let poll = 0; poll < MOST_POLLS; poll++) {
        const marks = await page.evaluate((/** @type {string[]} */ all) => all.map(design =>
            [...document.querySelectorAll(`#gallery-picture button[aria-label^="Watch “${design}”"]`)].map(button => button.getBoundingClientRect())
                .find(box => box.width < 30 && Math.abs(box.width - box.height) < 1)), designs);
        if (marks.every(Boolean)) return marks;
        await page.waitForTimeout(POLL_MS);
    }
    throw new Error(`the plot lacks a mark for one of ${designs}`);
}

for (const [name, device] of devices('phone', DARK_PHONE)) {
    const page = await open(device, `file://${file}#race`), touch = await page.context().newCDPSession(page);
    const says = (/** @type {string[]} */ ...words) => page.locator(`#race-picture${words.map(one => `[aria-label*="${one}"]`).join('')}`).waitFor({ state: 'attached' });
    const target = (/** @type {string} */ words) => page.locator(`#race-targets button[aria-label^="${words}"]`).first();
    const press = (/** @type {string} */ words) => name === 'phone' ? target(words).tap() : target(words).click();
    /** @type {number[][]} */
    const shown = [];
    const send = async (/** @type {string} */ place, /** @type {string} */ request, /** @type {string} */ answer) => {
        await press(`${request} from ${place}`);
        await says(answer, '| waiting');
        const sides = (await page.getAttribute('#race-picture', 'aria-label')).split(' | ').slice(1, 3);
        shown.push(sides.map((/** @type {string} */ side) => {
            const [, time, unit] = side.match(/(?:in|after) ([0-9.]+) (ms|s)\b/) ?? [];
            return Number(time) * (unit === 's' ? 1000 : 1);
        }));
    };
    await says('| waiting');
    const map = await page.locator('#race-targets div').first().boundingBox(), card = await target('Region Tokyo').boundingBox();
    const x = card.x - 14, ys = [0.02, 0.4, 0.85].map(share => map.y + map.height * share);
    if (name === 'phone') {
        for (const y of ys) await touch.send('Input.dispatchTouchEvent', { type: y === ys[0] ? 'touchStart' : 'touchMove', touchPoints: [{ x, y }] });
        await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    } else {
        await page.mouse.move(x, ys[0]);
        await page.mouse.down();
        await page.mouse.move(x, ys[2], { steps: 4 });
        await page.mouse.up();
    }
    await says('Raft: Tokyo is cut off', 'Quorums of one: Tokyo is cut off', '| waiting');
    await send('Virginia', 'Write', 'Raft: Virginia wrote 1');
    await send('Tokyo', 'Read', 'Tokyo’s read timed out');
    await says('Tokyo read 0 in 1.', ' ms, but that is stale');
    await shoot(page, `race-${name}`);
    tell(`${name}: the race has no barriers`, await barriers(page));
    await press('Node Frankfurt');
    await press('Crash');
    await says('is down');
    await press('Undo');
    await says('Tokyo’s read timed out');
    if (name === 'phone') await press('System'); /* there, the panel is a tab */
    await press('Raise r of');
    await press('Nodes');
    await says('Quorums of one (r: 2): ');
    const folder = mkdtempSync(`${tmpdir()}/race-`), [saved] = await Promise.all([page.waitForEvent('download'), press('Save')]);
    await saved.saveAs(`${folder}/race.json`);
    for (const [side, design] of ['Raft', 'Quorums of one'].entries()) {
        const ran = latencies(folder, design), agrees = (/** @type {number} */ ms, /** @type {number} */ index) => Math.abs(ms - shown[index][side]) <= (ms < 10 ? 0.05 : 0.5);
        tell(`${name}: the stopwatches of ${design} are those of the saved file`, ran.length === 2 && ran.every(agrees) ? [] : [`${ran} for ${shown}`]);
    }
    rmSync(folder, { recursive: true });
    await page.goBack();
    await page.locator('#gallery-picture button[aria-label^="Watch “Quorums of one (r: 2)”"]').first().waitFor();
    expect(`${name}: the browser's Back shows the table, with the edited design`, String(await page.isVisible('#race')), 'false');
    if (IS_ALL) await page.locator('#gallery[aria-busy="false"]').waitFor();
    const [old, edited] = await marksOf(page, ['Quorums of one', 'Quorums of one (r: 2)']);
    tell(`${name}: a higher r moves the mark in the PACELC plot`, edited.x > old.x + 80 ? [] : [`from ${old.x} to ${edited.x}`]);
    await shoot(page, `race-table-${name}`);
    await page.close();
}

const page = await open(DESKTOP, `file://${file}#race`);
const says = (/** @type {string[]} */ ...words) => page.locator(`#race-picture${words.map(one => `[aria-label*="${one}"]`).join('')}`).waitFor({ state: 'attached', timeout: 90000 });
const target = (/** @type {string} */ words) => page.locator(`#race-targets button[aria-label^="${words}"]`);
const choose = async (/** @type {string[]} */ ...names) => {
    for (const words of names) {
        await target(words).first().click();
    }
};
const clock = async () => (await page.getAttribute('#race-picture', 'aria-label')).match(/, [0-9.]+ s/)[0];
const focused = () => page.evaluate(() => document.activeElement?.ariaLabel);
await says('| waiting');
await target('Region Tokyo').last().click({ button: 'right' });
await target('Region Virginia').last().press('Enter'); /* its middle has a node */
await choose('Cut off Virginia');
await says('asks for pre-votes for term 2, because it has not heard from Virginia');
await shoot(page, 'race-election');
await says('is elected leader of term 2, because', '| waiting');
await choose('Write from Virginia');
await says('Virginia wrote 1', '| waiting');
await choose('Write from Tokyo');
await says('Raft: Tokyo wrote 2', '| waiting');
const before = await clock();
await choose('Show the logs');
await target('Hide the logs').waitFor();
expect('looking inside keeps the clock', await clock(), before);
await target('Heal').last().click();
await target('Node Virginia').first().focus();
await says('Virginia is elected leader of term 3', 'Your acknowledged write of 1 is overwritten', '| waiting');
expect('the focus stays on a node while its words and the other buttons change', await focused(), 'Node Virginia, the leader');
await shoot(page, 'race-inside');
tell('the unfolded race has no barriers', await barriers(page));
await target('All traffic').focus();
await page.keyboard.press('?');
await target('All traffic').waitFor({ state: 'detached' });
await page.keyboard.press('Escape');
await target('All traffic').waitFor();
expect('keys still work when the button with the focus is gone', await focused(), 'The race');
await choose('Messages');
await target('Hide the logs').waitFor({ state: 'detached' });
await shoot(page, 'race-player');
await page.close();
await finish();
