/**
 * Opens the page of a challenge in Chromium, and fixes its design. Prints a line of JSON for each case.
 *
 * usage: practice.mjs PLAYWRIGHT CHROMIUM PAGE
 */
const [playwright, chromium, file] = process.argv.slice(2);
const { default: library } = await import(`file://${playwright}/index.js`);
const browser = await library.chromium.launch({ executablePath: chromium, args: ['--no-sandbox'] });

/** @param {string} name @param {string[]} problems */
const tell = (name, problems) => console.log(JSON.stringify({ name, problems }));
/** @param {string} name @param {string | null} found @param {RegExp} wanted */
const expect = (name, found, wanted) => tell(name, wanted.test(found ?? '') ? [] : [`found ${found}; expected ${wanted}`]);
/** @type {string[]} */
const errors = [];

const context = await browser.newContext({ viewport: { width: 360, height: 740 }, hasTouch: true, bypassCSP: true });
const page = await context.newPage();
page.on('pageerror', (/** @type {Error} */ error) => errors.push(error.message));
page.on('request', (/** @type {any} */ request) => {
    if (!/^(file|data|blob):/.test(request.url())) errors.push(`it asks for ${request.url()}`);
});
await page.goto(`file://${file}`);
/** Waits until the runs are over. The page's security policy allows no functions here. */
const settled = () => page.waitForSelector('#try:enabled', { timeout: 120000 });

await page.waitForSelector('#goals .goal b.worse', { timeout: 120000 });
await settled();
expect('it begins with what the design misses', await page.textContent('#goals'), /✕99\.9% of the pages arrive.*99\.\d+%/);
expect('and with what decided it', await page.textContent('#decision'), /loads it \d+ times at once.*waiting for a core at database/s);
expect('the button says what runs', await page.textContent('#try'), /^Run three sales$/);
const width = await page.evaluate(() => document.documentElement.scrollWidth);
tell('a phone has room for it', width <= 360 ? [] : [`it is ${width} pixels wide`]);

await page.tap('#hint');
expect('a hint names the concept', await page.textContent('#hint-words'), /stampede/);

await page.tap('.options label:has-text("16")');
expect('a choice has its price', await page.textContent('.part output'), /\$800/);
await page.tap('#try');
await settled();
expect('the budget is a goal', await page.textContent('#goals'), /✕At most \$700 a month\$800/);
expect('tries are counted', await page.textContent('#tries'), /^try 1$/);

await page.tap('.options label:has-text("8")');
await page.tap('.options label:has-text("one loads")');
await page.tap('#try');
await settled();
expect('a good design solves it', await page.textContent('#decision'), /^Solved in all 3 sales/);
expect('progress is shown', await page.textContent('#solved'), /^1 of 1 solved$/);

await page.reload();
await page.waitForSelector('#decision .is-good', { timeout: 120000 });
await settled();
expect('and remembered, with the design', await page.textContent('#tries'), /^solved$/);

await page.tap('#explain');
await settled();
expect('solutions are measured', await page.textContent('#designs'), /This works.*one loads.*100%.*\$400.*This is not enough.*\$800/s);

await page.tap('.options label:has-text("every request loads")');
await settled();
await page.tap('#try');
await page.tap('#decision button:has-text("Watch")');
await page.waitForSelector('html[data-trace]', { state: 'attached', timeout: 120000 });
tell('the moment can be watched', await page.isVisible('#stage canvas') ? [] : ['there is no player']);

tell('nothing goes wrong, and nothing is asked of any network', errors);
await browser.close();
