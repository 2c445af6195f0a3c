/**
 * A newcomer builds a URL shortener, finds that clicks count twice, repairs it, and sends a link: with a mouse, and with a
 * finger. browser.mjs says how it is started.
 */
import { appears, barriers, copyLink, cutOrCovered, devices, expect, file, finish, open, PHONE, repeat, shoot, tell, trace } from './browser.mjs';

const MOST_CLICKS = 40;

/** @param {string} name @param {object} device */
async function walk(name, device) {
    const page = await open(device, `file://${file}#new`), isPhone = device === PHONE;
    /** @type {string[]} */
    const problems = [];
    let clicks = 0, steps = 0;

    /** @param {any} target */
    const press = target => {
        clicks++;
        return isPhone ? target.tap() : target.click();
    };
    const box = (/** @type {string} */ id) => page.locator(`.box[data-id="${id}"]`);
    const inPanel = (/** @type {string} */ label) => page.locator('#panel').getByRole('button', { name: label }).first();
    const pick = (/** @type {string} */ label) => press(page.getByRole('menuitem', { name: label, exact: true }));
    const closePanel = async () => { if (isPhone) await press(inPanel('Close the panel')); };
    /** @param {any} field @param {string} text */
    async function type(field, text) {
        await press(field);
        await field.fill(text);
        await field.press('Enter');
    }
    /** Looks at the page once the step shows. @param {string} step @param {any} sign */
    async function look(step, sign) {
        await sign.waitFor();
        await trace(page);
        await page.locator('.box .number:not(:empty)').last().waitFor();
        if (/[{}]|":/.test(await page.innerText('body'))) problems.push(`${step}: JSON is seen`);
        problems.push(...(await cutOrCovered(page)).map(problem => `${step}: ${problem}`));
        await shoot(page, `${name}-${String(++steps).padStart(2, '0')}-${step}`);
    }

    await look('empty', box('api'));
    await press(box('api').locator('.port'));
    await pick('a new database');
    await pick('Read a row');
    await look('database', box('db'));
    await press(page.locator('.plus[data-id="api>db"]'));
    await shoot(page, `${name}-${String(steps).padStart(2, '0')}-menu`);
    await pick('Put a cache here');
    await look('cache', box('cache'));

    await press(box('api').locator('.name'));
    await press(inPanel('+ Endpoint'));
    await pick('that adds a row to db.items');
    await inPanel('create').waitFor();
    await press(inPanel('action'));
    await type(page.locator('#panel [data-key="name:systems.api.endpoints.action"]'), 'click');
    await look('endpoints', inPanel('click'));
    await press(inPanel('Connect to'));
    await pick('a new log');
    await pick('For each click');
    await box('worker').waitFor();
    await closePanel();
    await look('log', box('worker'));

    await press(box('worker').locator('.name'));
    await type(page.locator('#panel').getByLabel('Name'), 'counter');
    await appears(page, '#panel h2', 'counter');
    await press(inPanel('Connect to'));
    await pick('a new database');
    await pick('Count');
    await box('stats').waitFor();
    await closePanel();
    await trace(page);
    await press(page.getByRole('button', { name: '+ Goal' }));
    await pick('Each click counts once in stats.counts');
    await look('goal', page.locator('.aim.is-met'));

    await press(box('counter').locator('.node').first());
    await pick('Crash one');
    await look('crash', page.locator('.aim.is-missed'));
    expect(`${name}: the sentence names the goal that broke`, await page.textContent('.headline h1'), /click.* counted.* twice/);
    await press(page.getByRole('button', { name: 'Follow one of them' }));
    await press(page.locator('.followed .is-central').last());
    await look('follow', page.locator('.box.is-lit'));
    await closePanel();

    await press(box('counter').locator('.name'));
    await look('steps', inPanel('Do it only once'));
    tell(`${name}: screen readers reach it all`, await barriers(page));
    await press(inPanel('Do it only once'));
    await page.locator('.aim.is-met').waitFor();
    await closePanel();
    await look('repaired', page.locator('.aim.is-met'));

    const link = await copyLink(page);
    tell(`${name}: ${++clicks} clicks`, clicks <= MOST_CLICKS ? [] : [`expected at most ${MOST_CLICKS}`]);
    tell(`${name}: no JSON is seen, and no label is cut`, problems);
    repeat(`${name}: the program repeats the link`, [link], await trace(page));
    await page.close();
}

for (const [name, device] of devices('phone')) await walk(name, device);
await finish();
