import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { associationId, instant, wallClock } from '@jointly/kernel';
import { deriveSecrets, SharedFolder } from '@jointly/privacy';
import { WorkBudget } from '../../core/graphql/limits/work-budget';
import { Codes } from './codes.service';
import { WrongCodes } from './wrong-codes.service';

/** The read models of a server with these associations, whose log gets no further event. */
const hosting = (...ids: string[]) => ({
  head: async () => 1n,
  status: { position: () => 1n },
  acrossAssociations: { associationIds: async () => ids, withLostPhones: async () => [] },
});

describe('people who guess sign-in codes', () => {
  const directory = mkdtempSync(join(tmpdir(), 'jointly-codes-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  it('share a single rate limit, however many they are', async () => {
    const budget = new WorkBudget(1, () => 0);
    const installation = { keys: { secrets: {} }, time: wallClock, models: hosting() };
    const codes = new Codes(installation as never, budget, {} as never, {} as never);
    for (let tries = 0; tries < 60; tries++)
      expect(await codes.use(`ABCDE ${10_000 + tries}`)).toMatchObject({ code: 'CODE_NOT_GOOD' });
    await expect(codes.use('ABCDE 20000')).rejects.toMatchObject({ code: 'RATE_LIMITED' });
  });

  it('are limited to ten tries at a code’s second half, counted across all servers', async () => {
    const secrets = deriveSecrets(Buffer.alloc(32, 1));
    const reop = associationId('reop');
    const sheet = { sheetId: 'sheet', personIds: ['almaz', 'baraka'], handedOut: { expiresAt: '2026-03-04' } };
    const load = async () => ({ state: { sheets: [sheet] } });
    const installation = {
      keys: { secrets },
      filesOf: () => new SharedFolder(directory),
      time: { now: () => instant('2026-03-01T00:00:00Z') },
      models: {
        ...hosting(reop),
        load,
        lastGoodOf: (association: string) => ({ association, load, directory: { association: async () => ({}) } }),
      },
      executor: { execute: async () => ({}) },
    } as never;
    const server = () => new Codes(installation, new WorkBudget(1_000), new WrongCodes(installation), {} as never);
    const codeOf = (person: string) => secrets.signInCode(reop, 'sheet', person);
    const here = server();
    const there = server();
    const [known] = codeOf('almaz');
    for (let tries = 0; tries < 10; tries++) {
      expect(await here.use(codeOf('almaz').join(''))).toHaveProperty('id');
      await (tries % 2 ? here : there).use(`${known}0000${tries}`);
    }
    for (const one of [here, there, server()])
      expect(await one.use(codeOf('almaz').join(''))).toMatchObject({ code: 'CODE_NOT_GOOD' });
    expect(await there.use(codeOf('baraka').toReversed().join(' '))).toHaveProperty('id');
  });
});
