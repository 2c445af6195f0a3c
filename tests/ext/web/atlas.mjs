/** The atlas of partitions in the page, with a mouse and with a finger. browser.mjs says how it is started. */
import { barriers, copyLink, cutOrCovered, DARK_PHONE, devices, expect, finish, open, repeat, shoot, tap, tell, trace } from './browser.mjs';

const SHAPE = '#gallery-picture button[aria-label="Watch the cut 5-1 5-2: serves"] >> nth=0';

for (const [name, device] of devices('desktop', DARK_PHONE)) {
    const page = await open(device), own = await trace(page);
    const press = (/** @type {string} */ selector) => name === 'phone' ? tap(page, selector) : page.click(selector);
    await press('#more');
    await press('text=Try every partition');
    await page.locator(SHAPE).waitFor();
    expect(`${name}: the first shapes come before the last`, await page.getAttribute('#gallery', 'aria-busy'), 'true');
    await press(SHAPE);
    const played = await trace(page, own);
    await page.locator('#player').waitFor();
    await shoot(page, `atlas-played-${name}`);
    repeat(`${name}: a shape plays as the program runs it`, [await copyLink(page)], played);
    await press(name === 'phone' ? '#undo' : '#to-gallery');
    await page.locator(SHAPE).waitFor();
    if (name === 'desktop') {
        await page.locator('#gallery[aria-busy=false]').waitFor();
        expect('it goes on to the end', await page.getAttribute('#gallery-canvas', 'aria-label'), /under \d+ of 84 partitions/);
    }
    await shoot(page, `atlas-${name}`);
    tell(`${name}: it fits, and has no barriers`, [...await cutOrCovered(page), ...await barriers(page)]);
    expect(`${name}: it has the page's width`, `${(await page.locator('#gallery-canvas').boundingBox()).width}`, `${device.viewport.width}`);
    await press('#close-gallery');
    expect(`${name}: the design is as before`, await trace(page, played), own);
    await page.close();
}
await finish();
