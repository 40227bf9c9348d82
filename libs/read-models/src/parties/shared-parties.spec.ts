import { range } from 'es-toolkit';
import { testAssociation } from '@jointly/domain/testing';
import { idsOf } from '@jointly/kernel';
import { AnswerCache, ProjectionInMemory } from '@jointly/projections';
import { Reader } from '../reader';
import { directory } from './projection';
import { readParties } from './shared-parties';

it('The pages of a list read each member once, and again after the directory has changed', async () => {
  let position = 0n;
  const cache = new AnswerCache({ position: () => position });
  const reader = new Reader(directory, new ProjectionInMemory(directory).read(), testAssociation, cache);
  const read = jest.spyOn(reader, 'byIds').mockImplementation(async (_, ids) => ids.map((id) => ({ id })) as never);
  const ids = range(10, 40).map((number) => `enterprise_${number}`);
  await readParties(reader, 'enterprises', ids.slice(10));
  expect(idsOf(await readParties(reader, 'enterprises', [...ids.toReversed(), ...ids.slice(10)]))).toEqual(ids);
  position++;
  await readParties(reader, 'enterprises', ids);
  expect(read.mock.calls.map(([, asked]) => asked.length)).toEqual([20, 10, 30]);
});
