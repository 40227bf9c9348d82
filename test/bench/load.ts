import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import autocannon from 'autocannon';

export const listQuery = `query ($first: Int!) {
  bulkPurchases(first: $first) {
    nodes {
      id title phase item { name unit unitDecimals } currency termsVersion demandClosesAt thresholdMet
      committed { quantity { value unit } members }
    }
    pageInfo { hasNextPage endCursor }
  }
}`;

/** Starts a program of `servers`, or one with a whole path, and returns what it tells when it is ready. */
export async function start<Message>(
  file: string,
  ...args: string[]
): Promise<{ child: ChildProcess; told: () => Promise<Message> }> {
  // The options of `npm start`. The programs that are compared all get the same.
  const execArgv = ['--max-old-space-size=768', '--max-semi-space-size=32', '--no-allocation-site-pretenuring'];
  const child = fork(resolve(__dirname, 'servers', file), args, {
    execArgv,
    env: { ...process.env, NODE_ENV: 'production' },
  });
  // If a bench fails, its servers would otherwise go on, and the command would never end.
  process.once('exit', () => child.kill());
  const message = once(child, 'message') as Promise<[Message]>;
  const ended = once(child, 'exit').then(([code]) => Promise.reject(new Error(`${file} ended with ${String(code)}.`)));
  ended.catch(() => undefined); // once it has told what it had to, it may end
  return { child, told: async () => (await Promise.race([message, ended]))[0] };
}

export const headersFor = (token: string, association: string) => ({
  'content-type': 'application/json',
  authorization: `Bearer ${token}`,
  'jointly-association': association,
});

/** Answered requests per second, up to the last answer; a failed one spoils the figure and stops the bench. */
export async function load(options: autocannon.Options): Promise<number> {
  const start = performance.now();
  let last = start;
  // The generator itself only looks at its clock once a second.
  const { non2xx, errors, timeouts, requests } = await new Promise<autocannon.Result>((finish, reject) => {
    const running = autocannon({ method: 'POST', ...options }, (error: Error | null, result) =>
      error ? reject(error) : finish(result),
    );
    running.on('response', () => (last = performance.now()));
  });
  if (non2xx + errors + timeouts > 0) throw new Error(`${non2xx + errors} requests failed.`);
  return requests.total / ((last - start) / 1_000);
}
