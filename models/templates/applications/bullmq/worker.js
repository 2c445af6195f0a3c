// Makes the payments: each entry of the list "paid" stands for money that was sent.
const { setTimeout: sleep } = require('node:timers/promises');
// @ts-ignore: npm installs it
const Redis = require('ioredis');
// @ts-ignore: npm installs it
const { Worker } = require('bullmq');

/** @param {Error} error */
const report = (error) => console.error(error.message);
const redis = new Redis({ host: 'redis' }).on('error', report);

/** @param {{data: {payment: number}}} job */
async function pay({ data: { payment } }) {
  // The mistake: BullMQ runs a job again if its worker crashes, and this pays again.
  await redis.rpush('paid', payment);
  console.log(`paid payment ${payment}`);
  await sleep(200); // sends the receipt
}

// BullMQ's locks last 30 s by default. Shorter ones make shorter runs.
const options = { connection: { host: 'redis' }, concurrency: 4, lockDuration: 2000, stalledInterval: 2000, maxStalledCount: 100 };
new Worker('payments', pay, options)
  .on('stalled', (/** @type {string} */ id) => console.log(`${id} has stalled, and runs again`))
  .on('error', report);
