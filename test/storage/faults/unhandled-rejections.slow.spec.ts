import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { freshDirectory, spawnServer } from '../../support/harness/spawned-server';

/** Runs code in a started server, and then stops the server. */
async function runInServer(code: string) {
  const script = join(freshDirectory(), 'fault.cjs');
  const source = `process.on('SIGUSR2', () => {
    const { buildSchema, graphql, GraphQLError } = require(${JSON.stringify(require.resolve('graphql'))});
    ${code};
    setImmediate(() => process.kill(process.pid));
  });`;
  writeFileSync(script, source);
  const server = spawnServer({ JOINTLY_DATA_DIR: freshDirectory(), NODE_OPTIONS: `--require "${script}"` }, 'pipe');
  server.stdout.on('data', (line) => void (String(line).includes('"listening"') && server.kill('SIGUSR2')));
  const [printed, [exitCode]] = await Promise.all([text(server.stderr), once(server, 'exit')]);
  return { exitCode, printed };
}

describe('A server', () => {
  it('keeps running if an item of a GraphQL list is rejected after another item has already failed the list', async () => {
    const query = `graphql({
      schema: buildSchema('type Query { sacks: [Sack!] } type Sack { label: String! }'),
      source: '{ sacks { label } }',
      rootValue: { sacks: [{ label: async () => null }, { label: null }] },
    }).then(({ errors }) => console.error(errors[0].path.join('.')))`;
    expect(await runInServer(query)).toEqual({ exitCode: 0, printed: 'sacks.1.label\n' });
  });

  it.each(['Error', 'GraphQLError'])('exits on an unhandled %s from outside GraphQL, and prints it', async (type) => {
    const ended = await runInServer(`Promise.reject(new ${type}('Nobody waits for this.'))`);
    expect(ended).toEqual({ exitCode: 1, printed: expect.stringContaining('Nobody waits for this.') });
  });
});
