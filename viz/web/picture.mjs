/**
 * Takes the README's screenshot of a web page, once the table of changed metrics has appeared. usage: picture.mjs
 * PLAYWRIGHT-FOLDER CHROMIUM ADDRESS PICTURE.png
 */
const [playwright, chromium, address, picture] = process.argv.slice(2);
const { default: library } = await import(`file://${playwright}/index.js`);
const browser = await library.chromium.launch({ executablePath: chromium, args: ['--no-sandbox'] });
const page = await browser.newPage({ viewport: { width: 1180, height: 700 } });
await page.goto(address);
await page.waitForSelector('#moved td', { timeout: 120000 });
await page.waitForTimeout(1000); /* lets the run beside the table finish drawing */
await page.screenshot({ path: picture });
await browser.close();
