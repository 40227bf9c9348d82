import fastify from 'fastify';
import mercurius from 'mercurius';
import { limitKeptDocuments } from './kept-documents';

/** How often each of the documents is read, where so many characters of them are kept. */
async function readings(documents: readonly string[], most: number): Promise<Record<string, number>> {
  const server = fastify();
  await server.register(mercurius, { schema: 'type Query { seed: Int  oil: Int }', jit: 1 });
  const read: Record<string, number> = {};
  server.graphql.addHook('preValidation', async (_schema, { loc }) => {
    const { body } = loc!.source;
    read[body] = (read[body] ?? 0) + 1;
  });
  server.graphql.addHook('preValidation', limitKeptDocuments(most));
  for (const query of documents) await server.inject({ method: 'POST', url: '/graphql', payload: { query } });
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

  it('evicts valid and invalid documents when it is over its size limit', async () => {
    const wrong = '{ neitherOfThem }';
    expect(await readings(['{ seed }', wrong, '{ seed }', wrong], 20)).toEqual({ '{ seed }': 2, [wrong]: 2 });
  });
});
