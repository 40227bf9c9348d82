import fastify from 'fastify';
import mercurius from 'mercurius';
import { takeInTurn } from '../../http/admission';
import { limitKeptDocuments } from './kept-documents';

/** How often each of the documents is read, where so many characters of them are kept. A list is sent at once. */
async function readings(documents: readonly (string | string[])[], most: number): Promise<Record<string, number>> {
  const server = fastify();
  takeInTurn(server, () => 0);
  await server.register(mercurius, { schema: 'type Query { seed: Int  oil: Int }', jit: 1 });
  const read: Record<string, number> = {};
  server.graphql.addHook('preValidation', async (_schema, { loc }) => {
    const { body } = loc!.source;
    read[body] = (read[body] ?? 0) + 1;
  });
  server.graphql.addHook('preValidation', limitKeptDocuments(most));
  const send = (query: string) => server.inject({ url: '/graphql', query: { query } });
  for (const batch of documents) await Promise.all([batch].flat().map(send));
  await server.close();
  return read;
}

describe('The cache of parsed GraphQL documents', () => {
  it('parses a repeated document only once', async () => {
    expect(await readings(['{ seed }', '{ oil }', '{ seed }', '{ seed }'], 20)).toEqual({
      '{ seed }': 1,
      '{ oil }': 1,
    });
  });

  it('counts a new document once if several requests bring it together', async () => {
    const batch = ['{ oil }', '{ oil }', '{ oil }'];
    expect(await readings(['{ seed }', batch, '{ seed }'], 20)).toMatchObject({ '{ seed }': 1 });
  });

  it('evicts valid and invalid documents when it is over its size limit', async () => {
    const wrong = '{ neitherOfThem }';
    expect(await readings(['{ seed }', wrong, '{ seed }', wrong], 20)).toEqual({ '{ seed }': 2, [wrong]: 2 });
  });
});
