// Each accepted payment is made once. The API has accepted all that load.js asked for.
const { setTimeout: sleep } = require('node:timers/promises');

/** @returns {Promise<number[]>} the payments that were made, once no job is open or two minutes have passed */
async function settled() {
  let state = { open: 1, paid: [] };
  for (let tries = 0; tries < 120 && state.open !== 0; tries++) {
    await sleep(1000);
    state = await fetch('http://api:3000/').then((response) => response.json()).catch(() => state);
  }
  return state.paid;
}

settled().then((paid) => {
  for (let payment = 101; payment <= 160; payment++) {
    const times = paid.filter((other) => other === payment).length;
    if (times !== 1) {
      console.error(`payment ${payment} was made ${times} times`);
      process.exitCode = 1;
    }
  }
});
