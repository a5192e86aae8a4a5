// Follows a snippet that defines `cluster`: pushes 1, 2, 3... to the list KEY, and prints the result of each call.
/* global cluster */

// The test closes standard input when it ends, even if it is killed.
process.stdin.on('end', () => process.exit()).resume();

const push = (cluster.rPush ?? cluster.rpush).bind(cluster);
for (let number = 1; ; number++) {
  try {
    await push(process.env.KEY, String(number));
    console.log(`ok ${number}`);
  } catch (error) {
    console.log(`error ${error.constructor.name}: ${error.message}`);
  }
  await new Promise((resolve) => setTimeout(resolve, 100));
}
