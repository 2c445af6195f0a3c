/** The screen of feeds in the page, with a mouse and with a finger. browser.mjs says how it is started. */
import { barriers, cutOrCovered, DARK_PHONE, devices, finish, open, shoot, tap, tell } from './browser.mjs';

const labelled = (/** @type {string} */ words) => `#gallery-picture button[aria-label^="${words}"]`;

for (const [name, device] of devices('desktop', DARK_PHONE)) {
    const page = await open(device);
    const press = (/** @type {string} */ words) => name === 'phone' ? tap(page, labelled(words)) : page.click(labelled(words));
    const says = (/** @type {string} */ words) => page.locator(`#gallery-canvas[aria-label*="${words}" i]`).waitFor();
    await says('least work');
    await press('Post as a celebrity');
    await says('push: 1,500 timelines written');
    await press('Load a follower');
    await says('hybrid: The page has the post');
    await says('push: The page misses the post');
    await shoot(page, `feeds-${name}`);
    tell(`${name}: the buttons act, it fits, and has no barriers`, [...await cutOrCovered(page), ...await barriers(page)]);
    if (name === 'desktop') {
        await press('Raise “loads for a post”');
        await says('Your users load 5 pages for each post.');
        await press('Cut off Ireland');
        await says('while Ireland');
        await press('More clients in Ireland');
        await says('Ireland (50%)');
        await shoot(page, 'feeds-table');
        await press('Back to push and pull');
        await says('page loads for each post');
        await page.click('#edit');
        await page.locator('#editor', { hasText: '"post": 0.166667' }).waitFor();
        tell('a dial changes the text, and the table stays open while it is edited', []);
    }
    await page.close();
}
await finish();
