/** A newcomer draws a checkout, and sees a double charge after few actions. browser.mjs says how it is started. */
import { appears, DESKTOP, expect, file, finish, headlineOf, open, repeat, shoot, tell, trace } from './browser.mjs';

const MOST_ACTIONS = 25; /* a click is one, and so is a typed name */
const page = await open(DESKTOP, `file://${file}#new`), panel = page.locator('#panel');
let actions = 0;

/** @param {any} target */
const press = target => {
    actions++;
    return target.click();
};
const box = (/** @type {string} */ id) => page.locator(`.box[data-id="${id}"]`);
const inPanel = (/** @type {string} */ label) => panel.getByRole('button', { name: label }).first();
const pick = (/** @type {string} */ label) => press(page.getByRole('menuitem', { name: label, exact: true }));
/** @param {any} field @param {string} name */
async function rename(field, name) {
    await press(field);
    await field.fill(name);
    await field.press('Enter');
    await appears(page, '#status', `Renamed to ${name}`);
    actions++;
}

await trace(page);
await press(box('api').locator('.port'));
await pick('a new outside service');
await appears(page, '#panel h2', 'outside');
await rename(panel.getByLabel('Name'), 'stripe');
await press(box('api').locator('.port'));
await pick('a new database');
await pick('Add a row');
await appears(page, '.label', 'insert');
await press(box('api').locator('.name'));
await press(inPanel('action'));
await rename(panel.locator('.unfolded').getByLabel('Name'), 'checkout');
await press(inPanel('Crash after a step'));
await pick('call stripe');
await appears(page, '.headline h1', 'api/1 is down');
expect('the failures have their time', await page.innerText('.headline'), /[\d,]+ requests fail (or wait )?from .* to .*, while api\/1 is down.*Totals from 10 s to 2 min/s);
await press(page.getByRole('button', { name: '+ Goal' }));
await pick('Each checkout is executed once by stripe');
await press(box('users:0').locator('.name'));
await press(inPanel('Attempts: more'));
await page.locator('.aim.is-missed').waitFor();
expect('the headline has the double charge', await page.textContent('.headline h1'), /^\d+ checkouts are executed twice by stripe when api\/1 crashes/);
expect('and the boxes what decides it', await page.innerText('#diagram'), /2 attempts of 1 s.*executes every repeat/s);
tell(`it takes ${actions} actions`, actions <= MOST_ACTIONS ? [] : [`expected at most ${MOST_ACTIONS}`]);
repeat('the program agrees', [page.url()], await trace(page), await headlineOf(page));
await shoot(page, 'checkout-charged-twice');

await box('api').locator('.name').click();
await inPanel('insert db.items').click();
await inPanel('Move').click();
await pick('Up');
await appears(page, '#status', 'Moved');
expect('a step that moves stays open', (await panel.locator('.step[aria-expanded=true] .words').allTextContents()).join(), 'insert db.items by id');
await panel.getByLabel('Does').selectOption({ label: 'Count' });
await appears(page, '.step[aria-expanded=true]', 'increment db.counts');
await inPanel('Remove').click();
await appears(page, '#status', 'Removed');
expect('and none is open after it is removed', String(await panel.locator('.unfolded').count()), '0');
await finish();
