/**
 * What the tests of pages share: Chromium, cases as lines of JSON, and what people do with fingers.
 * Each test is started as: node TEST.mjs PLAYWRIGHT CHROMIUM PAGE-OR-SITE [AXE [FOLDER-FOR-SCREENSHOTS]]
 */
import { readFileSync } from 'node:fs';

const [playwright, chromium, path, axe, shots] = process.argv.slice(2);
const { default: library } = await import(`file://${playwright}/index.js`);
const THRIFT = ['--disable-gpu', '--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup']; /* each window would load these */
const browser = await library.chromium.launch({ executablePath: chromium, args: ['--no-sandbox', ...THRIFT] });
const PATIENCE_MS = 120000; /* machines may be busy */
const CLICK_MS = 10000;
/** @type {string[]} */
const errors = [];

export const file = path;
export const IS_ALL = process.env.SPACELIKE_SIZE === 'all'; /* `page --all` */
export const DESKTOP = { viewport: { width: 1400, height: 900 } };
export const PHONE = { viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true };
export const DARK_PHONE = { ...PHONE, colorScheme: 'dark' };

/** The names and devices for steps that work with a mouse and with a finger: the usual one, or both with --all.
 * @param {'desktop' | 'phone'} usual @param {typeof PHONE} [phone] */
export const devices = (usual, phone = PHONE) => Object.entries({ desktop: DESKTOP, phone }).filter(([name]) => name === usual || IS_ALL);

/** @param {string} name @param {string[]} problems */
export const tell = (name, problems) => console.log(JSON.stringify({ name, problems }));
/** @param {string} name @param {unknown} found @param {RegExp | string} wanted */
export const expect = (name, found, wanted) =>
    tell(name, (typeof wanted === 'string' ? found === wanted : wanted.test(String(found))) ? [] : [`found ${found}; expected ${wanted}`]);
/** Asks for a case: `spacelike run` gives this trace, and agrees with this headline.
 * @param {string} name @param {string[]} run @param {string} trace @param {object} [headline] from `headlineOf` */
export const repeat = (name, run, trace, headline) => console.log(JSON.stringify({ name, run, trace, headline }));
/** @param {any} page */
export const headlineOf = page => page.evaluate(() => ({
    lead: document.querySelector('.headline h1 span')?.textContent,
    whole: document.querySelector('.headline h1')?.textContent,
    is_missed: document.querySelector('.aim.is-missed') !== null,
}));

/* A timeout only says what is missing. This adds what the pages show instead. */
process.once('uncaughtException', async error => {
    const pages = browser.contexts().flatMap((/** @type {any} */ context) => context.pages());
    const shown = await Promise.all(pages.map((/** @type {any} */ page) => page.innerText('body', { timeout: CLICK_MS }).catch(String)));
    console.error(...shown.map(text => `a page shows: ${text.replace(/\s+/g, ' ').slice(0, 1400)}\n`), ...errors, error.stack);
    process.exit(1);
});

/** Opens a page in a fresh profile. Unless the device says otherwise, nothing moves, which saves processor time.
 * @param {object} device @param {string} [address] */
export async function open(device, address = `file://${file}`) {
    const context = await browser.newContext({ reducedMotion: 'reduce', permissions: ['clipboard-read', 'clipboard-write'], ...device });
    const page = await context.newPage();
    page.setDefaultTimeout(Number(process.env.SPACELIKE_PATIENCE_MS ?? PATIENCE_MS));
    page.on('pageerror', (/** @type {Error} */ error) => errors.push(error.stack ?? error.message));
    page.on('response', (/** @type {any} */ response) => {
        if (response.url().startsWith(path) ? response.status() >= 400 : !/^(file|data|blob):/.test(response.url())) errors.push(`it loads ${response.url()}`);
    });
    await page.goto(address);
    return page;
}

/** The trace that a page shows, once there is one that is not `old`. @param {any} page @param {string} [old] @returns {Promise<string>} */
export const trace = (page, old = '') => page.locator(`html[data-trace]:not([data-trace=""], [data-trace="${old}"])`).getAttribute('data-trace');

/** @param {any} page @param {string} selector @param {RegExp | string} text */
export const appears = (page, selector, text) => page.locator(selector, { hasText: text }).first().waitFor();

/** The titles of the templates that open on the workbench. @param {any} page @returns {Promise<string[]>} */
export const drawnTemplates = page => page.evaluate(() => Object.values(JSON.parse(document.getElementById('template-texts')?.textContent ?? ''))
    .filter(one => !one.text.includes('"designs"')) /* those have no diagram; designs.mjs tries them */
    .map(one => one.title));

/** Returns what the button put on the clipboard. @param {any} page @returns {Promise<string>} */
export async function copyLink(page) {
    await appears(page, '#link', 'Copy link'); /* or the "Copied" of the link before would pass for this one's */
    await page.click('#link');
    await appears(page, '#link', 'Copied');
    return page.evaluate(() => navigator.clipboard.readText());
}

/**
 * Taps a button or a label, and waits for its click. The browser makes the click of the touch; if it makes none anywhere on
 * the page, the finger tries once more.
 * @param {any} page @param {string} selector
 */
export async function tap(page, selector) {
    const clicked = () => page.waitForSelector('html:not(.is-touched)', { state: 'attached', timeout: CLICK_MS });
    await page.evaluate(() => {
        const { classList } = document.documentElement;
        classList.add('is-touched');
        addEventListener('click', () => classList.remove('is-touched'), { capture: true, once: true });
    });
    await page.tap(selector);
    await clicked().catch(() => page.tap(selector).then(clicked));
}

/** Moves a finger from the middle of an element. @param {any} page @param {any} from @param {number} right @param {number} down */
export async function swipe(page, from, right, down) {
    const { x, y, width, height } = await from.boundingBox(), device = await page.context().newCDPSession(page), steps = 8;
    for (let step = 0; step <= steps; step++) {
        const touchPoints = [{ x: x + width / 2 + right * step / steps, y: y + height / 2 + down * step / steps }];
        await device.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints });
    }
    await page.waitForTimeout(150); /* the finger rests, so that the page does not scroll on */
    await device.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

/** Texts that are cut, boxes and labels that overlap, and a page that is too wide. @param {any} page @returns {Promise<string[]>} */
export const cutOrCovered = page => page.evaluate(() => {
    const width = document.documentElement.clientWidth, problems = document.documentElement.scrollWidth > width ? ['the page is too wide'] : [];
    const shown = (/** @type {string} */ selector) => [...document.querySelectorAll(selector)].filter(part => part.checkVisibility({ opacityProperty: true }));
    for (const part of shown('.box :is(.name, .kind, .number, .detail), .label, .note, .bands span, .headline > *, .field, .step, .bar > *')) {
        const range = document.createRange(), frame = part.closest('.box, .panel')?.getBoundingClientRect() ?? { left: 0, right: width };
        range.selectNodeContents(part);
        const { left, right } = range.getBoundingClientRect();
        if (right > left && (left < frame.left - 1 || right > frame.right + 1)) problems.push(`"${part.textContent}" is cut`);
    }
    const parts = shown('.box, .label, .note');
    for (const [index, one] of parts.entries()) {
        for (const other of parts.slice(0, index)) {
            const a = one.getBoundingClientRect(), b = other.getBoundingClientRect();
            if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1) problems.push(`"${one.textContent}" covers "${other.textContent}"`);
        }
    }
    return problems;
});

/** What axe-core finds against people with disabilities. @param {any} page @returns {Promise<string[]>} */
export async function barriers(page) {
    await page.evaluate(readFileSync(`${axe}/axe.min.js`, 'utf8'));
    return page.evaluate(async () => (await /** @type {any} */ (window).axe.run({ resultTypes: ['violations'] })).violations
        .map((/** @type {any} */ { id, nodes }) => `${id}: ${nodes[0].html.slice(0, 120)} ${nodes[0].failureSummary}`));
}

/** Takes a screenshot, if a folder was given for them. @param {any} page @param {string} name */
export async function shoot(page, name) {
    if (shots) await page.screenshot({ path: `${shots}/${name}.png` });
}

export async function finish() {
    tell('nothing goes wrong, and nothing is loaded from any network', errors);
    await browser.close();
}
