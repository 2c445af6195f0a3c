// A BullMQ worker with default settings. An argument sets the time until TCP's first keepalive probe, in milliseconds.
// @ts-ignore: npm installs it
const { Worker } = require('bullmq');

const connection = { host: 'db-1', ...(process.argv.length > 2 ? { keepAlive: Number(process.argv[2]) } : {}) };
new Worker('jobs', async (/** @type {{data: {element: number}}} */ job) => console.log('does', job.data.element), { connection })
  .on('error', (/** @type {Error} */ error) => console.error(error.message));
