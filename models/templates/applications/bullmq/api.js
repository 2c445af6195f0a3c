// POST /NUMBER accepts a payment, and queues a job for it. GET / says what has been paid.
const http = require('node:http');
// @ts-ignore: npm installs it
const Redis = require('ioredis');
// @ts-ignore: npm installs it
const { Queue } = require('bullmq');

/** @param {Error} error */
const report = (error) => console.error(error.message);
const redis = new Redis({ host: 'redis' }).on('error', report);
const queue = new Queue('payments', { connection: redis }).on('error', report);

/** @param {http.IncomingMessage} request */
async function answer(request) {
  if (request.method === 'POST') {
    const payment = Number(request.url?.slice(1));
    // With an id, a request that is sent twice makes only one job.
    await queue.add('pay', { payment }, { jobId: `payment-${payment}`, attempts: 100, backoff: 500 });
    return { accepted: payment };
  }
  const open = await queue.getJobCountByTypes('waiting', 'active', 'delayed');
  return { open, paid: (await redis.lrange('paid', 0, -1)).map(Number) };
}

http.createServer((request, response) => {
  answer(request).then((body) => response.end(JSON.stringify(body)), (error) => response.writeHead(503).end(error.message));
}).listen(3000);
