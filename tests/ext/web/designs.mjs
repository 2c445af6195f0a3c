/** The comparison of designs in the page, with a mouse and with a finger. browser.mjs says how it is started. */
import { barriers, copyLink, cutOrCovered, DARK_PHONE, devices, expect, finish, open, repeat, shoot, tap, tell } from './browser.mjs';

const labelled = (/** @type {string} */ words) => `#gallery-picture button[aria-label^="${words}"]`;

for (const [name, device] of devices('phone', DARK_PHONE)) {
    const page = await open(device);
    const press = (/** @type {string} */ selector) => name === 'phone' ? tap(page, selector) : page.click(selector);
    const says = (/** @type {string} */ words) => page.locator(`#gallery-canvas[aria-label*="${words}" i]`).waitFor();
    await says('while Tokyo');
    expect(`${name}: the first seeds come before the last`, await page.getAttribute('#gallery', 'aria-busy'), 'true');
    await shoot(page, `designs-${name}`);
    tell(`${name}: it fits, and has no barriers`, [...await cutOrCovered(page), ...await barriers(page)]);
    await page.locator(labelled('Watch “Paxos”')).nth(1).waitFor(); /* its mark in the PACELC plot, after its row */
    await press(labelled('More clients in Oregon'));
    await page.locator(labelled('Fewer clients in Oregon')).waitFor();
    await press(labelled('Cut off Oregon'));
    await says('while Oregon');
    await press(labelled('Use the regions of azure-eight'));
    await says('while West US 2');
    await shoot(page, `designs-azure-${name}`);
    const link = await copyLink(page), target = (/** @type {string} */ words) => page.locator(`#race-targets button[aria-label^="${words}"]`).first();
    await press(labelled('Watch “Paxos”'));
    await page.locator('#race-picture[aria-label*=", seed 1, "]').waitFor({ state: 'attached' });
    repeat(`${name}: a row plays as the program runs that design`, [link, '--design', 'Paxos'], await page.getAttribute('#race', 'data-trace'));
    await target('Node ').waitFor();
    expect(`${name}: the run is on the stage`, String((await page.locator('#race').screenshot()).length < 30000), 'false');
    await shoot(page, `designs-played-${name}`);
    await page.goBack();
    await says('while West US 2');
    await press(labelled('Race “Raft”'));
    await page.locator(labelled('Do not race “Raft”')).first().waitFor();
    await press(labelled('Race “Paxos”'));
    await page.locator('#race-picture[aria-label*="| Raft: "][aria-label*="| Paxos: "]').waitFor({ state: 'attached' });
    await shoot(page, `designs-raced-${name}`);
    await page.goBack();
    await says('while West US 2');
    if (name === 'desktop') {
        await press('#edit');
    } else {
        await page.dispatchEvent('#edit', 'click'); /* it is in the menu */
    }
    await page.locator('#editor', { hasText: '"west-us-2": 1' }).waitFor();
    expect(`${name}: the text is in sight`, String(((await page.locator('#editor').boundingBox())?.y ?? Infinity) < 200), 'true');
    await shoot(page, `designs-text-${name}`);
    await page.close();
}
await finish();
