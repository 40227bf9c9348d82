import { Type } from '@sinclair/typebox';
import type { StreamId } from '../values/ids';
import { accept, defineCommand } from './decision';

const rest = {
  type: 'Pay',
  input: Type.Object({}),
  stream: () => '' as StreamId,
  policies: [],
  decide: () => accept(),
};

// The check of types runs this test: it fails if the marked line compiles.
it('A command’s definition compiles only if its description says whether one or two people are needed', () => {
  const commands = [
    defineCommand({ ...rest, description: 'A treasurer pays. It takes two people.' }),
    defineCommand({ ...rest, description: 'A member pays. One person is enough: it is their own affair.' }),
    // @ts-expect-error -- it says neither
    defineCommand({ ...rest, description: 'A treasurer pays.' }),
  ];
  expect(commands.map(({ type }) => type)).toEqual(['Pay', 'Pay', 'Pay']);
});
