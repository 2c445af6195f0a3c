// The workload "set" on BullMQ: add submits a job, and read lists the jobs that have completed or failed.
// @ts-ignore: npm installs it
const { Queue } = require('bullmq');

const queue = new Queue('jobs', { connection: { host: 'db-1', keepAlive: 10000 } }).on('error', () => {});

/** @param {{type: string, element: number}} body */
async function perform(body) {
  if (body.type === 'add') {
    await queue.add('job', { element: body.element });
  } else if (body.type === 'read') {
    const jobs = await queue.getJobs(['completed', 'failed']);
    return { value: [...new Set(jobs.map((/** @type {{data: {element: number}}} */ job) => job.data.element))] };
  }
  return {};
}

require('node:readline').createInterface({ input: process.stdin }).on('line', async (/** @type {string} */ line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = await perform(body).catch(() => ({ type: 'error', code: 13 }));
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: `${body.type}_ok`, ...reply, in_reply_to: body.msg_id } }));
});
