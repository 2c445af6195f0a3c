/** Visits a small site: the front page, the manual, and a challenge that is solved by drawing. browser.mjs says how it is started. */
import { appears, barriers, copyLink, devices, expect, file as site, finish, open, PHONE, repeat, shoot, tell, trace } from './browser.mjs';

/** @param {string} name @param {object} device @param {string} address */
async function visitor(name, device, address) {
    const page = await open(device, site + address);
    return {
        page,
        /** @param {any} target */
        press: target => device === PHONE ? target.tap() : target.click(),
        /** Checks the page in light and dark. @param {string} step */
        async look(step) {
            const problems = [];
            for (const colorScheme of ['dark', 'light']) {
                await page.emulateMedia({ colorScheme });
                if (colorScheme === (device === PHONE ? 'dark' : 'light')) problems.push(...await barriers(page));
                await shoot(page, `site-${step}-${name}-${colorScheme}`);
            }
            const width = await page.evaluate(() => document.documentElement.scrollWidth);
            tell(`${name}: ${step} fits the screen, and has no barriers`, width > page.viewportSize().width ? [...problems, `it is ${width} wide`] : problems);
        },
    };
}

/** @param {string} name @param {object} device */
async function visitFront(name, device) {
    const { page, press, look } = await visitor(name, device, 'index.html');
    expect(`${name}: the navigation`, String(await page.locator('header nav a').allTextContents()), 'Questions,Practice,Design,Manual');
    const leader = (await page.textContent('#ring [data-state=leader]')).split(' ')[0];
    await look('front');
    await press(page.locator('#break'));
    expect(`${name}: the leader is cut off`, await page.textContent('#ring [data-state=cut]'), `${leader} · cut off`);
    await page.waitForSelector('#ring [data-state=leader]');
    expect(`${name}: and the run says who takes over`, await page.textContent('.caption'), /store\/\d takes over after \d+ ms/);
    await press(page.locator('#ring [data-state=up]').first());
    await press(page.getByRole('menuitem', { name: 'Crash one' }));
    await page.waitForSelector('#ring [data-state=down]');
    await look('front-broken');
    expect(`${name}: the first question does not give its answer away`, await page.textContent('.topics li a'), /^\?How do machines agree\?\D+$/);
    await press(page.getByRole('link', { name: 'Start with a question' }));
    await trace(page);
    expect(`${name}: the first link opens a run with a fault`, await page.textContent('.bands'), /cut off/);
    await look('question');
    await page.goto(`${site}raft/index.html`);
    await look('topic');
    expect(`${name}: a question has its number`, await page.textContent('main li a'), /^\d+ msHow long/);
    await press(page.locator('main li a'));
    const ofQuestion = await trace(page);
    expect(`${name}: and does not ask for it then`, `${await page.isVisible('#guess')} ${await page.isVisible('#answer')}`, 'false true');
    await press(page.getByRole('link', { name: 'Design', exact: true }));
    await trace(page, ofQuestion); /* a tap may end before its page is left */
    await look('design');
    await page.close();
}

/** @param {string} name @param {object} device */
async function readManual(name, device) {
    const { page, press, look } = await visitor(name, device, 'manual/index.html');
    await look('manual');
    await page.fill('#query', '<img src=x> zzqzz:+');
    await appears(page, '#count', '“<img src=x> zzqzz:+”');
    await page.fill('#query', 'language of servic');
    await appears(page, '#count', 'language of servic');
    await look('search');
    await press(page.locator('#found').getByRole('link', { name: 'The language of services' }).first());
    await appears(page, 'article h1', 'The language of services');
    await look('manual-page');
    await press(page.getByRole('link', { name: 'Open in the workbench' }).first());
    const shown = await trace(page);
    expect(`${name}: an example of the manual opens in the workbench`, await page.textContent('#diagram'), /indexer/);
    repeat(`${name}: the program repeats its link`, [page.url()], shown);
    await page.close();
}

/** @param {string} name @param {object} device */
async function draw(name, device) {
    const { page, press, look } = await visitor(name, device, 'practice/index.html');
    const inPanel = (/** @type {string} */ label) => page.locator('#panel').getByRole('button', { name: label }).first();
    const closePanel = async () => { if (device === PHONE) await press(inPanel('Close the panel')); };
    async function check() {
        await press(page.locator('#try[aria-disabled=false]'));
        await page.waitForSelector('#try[aria-disabled=false]');
        await trace(page);
        return page.innerText('#decision');
    }
    await press(page.getByRole('link', { name: 'Count the clicks' }));
    await trace(page);
    await look('drawing');
    await press(page.locator('#headline .aim').first());
    await press(inPanel('Remove'));
    await page.locator('#headline .aim').nth(2).waitFor({ state: 'detached' });
    expect(`${name}: removing a goal does not solve it`, await check(), /^Not solved.*challenge's own goals/s);
    await look('drawing-missed');

    let shown = await trace(page);
    await press(page.locator('.plus[data-id="api>stats"]'));
    await press(page.getByRole('button', { name: 'Put a queue here' }).or(page.getByRole('menuitem', { name: 'Put a queue here' })));
    shown = await trace(page, shown);
    await page.reload();
    expect(`${name}: the drawing is saved`, await trace(page), shown);
    await press(page.locator('.box[data-id=worker] .name'));
    await press(inPanel('stats'));
    await press(inPanel('Do it only once'));
    await trace(page, shown);
    await closePanel();
    expect(`${name}: a drawn design solves it`, await check(), /^Solved/);
    expect(`${name}: and it ends with the cost and the next challenge`, await page.innerText('#ending'), /\d+ machines, \d more than at the start.*Next: Scale a hot shop/s);
    await look('drawing-solved');
    shown = await trace(page);
    const link = await copyLink(page), other = await open(device, link);
    expect(`${name}: a link carries the drawing`, `${await trace(other)} ${await other.isVisible('#task')}`, `${shown} true`);
    repeat(`${name}: also for the program`, [link], shown);
    await other.close();
    await press(page.locator('#undo'));
    await press(page.locator('#undo'));
    await trace(page, shown);
    tell(`${name}: "Solved" goes with the design`, await page.isVisible('#decision') || await page.isVisible('#ending') ? ['it stays'] : []);
    await press(page.getByRole('link', { name: 'Practice', exact: true }));
    await appears(page, '[data-path]', '✓ solved');
    await look('practice');
    await press(page.getByRole('link', { name: 'Scale a hot shop' }));
    await page.waitForSelector('#try[aria-disabled=false]');
    await look('challenge');
    expect(`${name}: a challenge shows what is chosen`, String(await page.locator('#sketch .name').allTextContents()), 'Users,web,database');
    for (const option of ['8', '2 cores']) await press(page.locator('.options').getByText(option, { exact: true }));
    await appears(page, '#sketch .name', 'cache');
    await press(page.locator('#try'));
    await page.waitForSelector('#ending:not([hidden])');
    await look('challenge-solved');
    await page.close();
}

const VISITS = new Map([[visitFront, devices('desktop')], [readManual, devices('phone')], [draw, devices('phone')]]);
for (const [visit, chosen] of VISITS) {
    if (visit.name.match(process.env.SPACELIKE_VISITS ?? '')) await Promise.all(chosen.map(([name, device]) => visit(name, device)));
}
await finish();
