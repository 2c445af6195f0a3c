// The workload "set" through ioredis, which is told not to send a command twice. Redis answers in order, so once a
// command has succeeded, all that were sent before it must have ended.
const fs = require('node:fs');
// @ts-ignore: npm installs it
const Redis = require('ioredis');

const redis = new Redis({ host: 'db-1', autoResendUnfulfilledCommands: false });
redis.on('error', (/** @type {Error} */ error) => console.error(error.message));
/** @type {Set<number>} */
const open = new Set();
let count = 0;

/** @param {number} number of a command that has succeeded a while ago */
function assertEarlierEnded(number) {
  const earlier = [...open].filter((other) => other < number);
  const line = { assert_type: 'always', message: 'every command ends', condition: earlier.length === 0, hit: true, must_hit: true, details: { earlier } };
  fs.appendFileSync(String(process.env.ANTITHESIS_SDK_LOCAL_OUTPUT), `${JSON.stringify({ antithesis_assert: line })}\n`);
}

/** @param {{type: string, element: number}} body */
async function perform(body) {
  if (body.type === 'init') {
    return {};
  }
  const number = ++count;
  open.add(number);
  try {
    const result = await (body.type === 'add' ? redis.sadd('set', body.element) : redis.smembers('set'));
    setTimeout(assertEarlierEnded, 1000, number);
    return body.type === 'add' ? {} : { value: result.map(Number) };
  } catch {
    return { type: 'error', code: 13 };
  } finally {
    open.delete(number);
  }
}

require('node:readline').createInterface({ input: process.stdin }).on('line', async (/** @type {string} */ line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: `${body.type}_ok`, ...(await perform(body)), in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
