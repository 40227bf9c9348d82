// Lists the commitments behind a figure such as "15 of 16 kept". It reads the result lines that the figure adds up.
import { Type, type Static } from '@sinclair/typebox';
import { orderBy } from 'es-toolkit';
import { described, named } from '@jointly/kernel';
import { id } from '../figure';
import { entryShape } from '../reliability/record';
import type { ResultLine } from './line';

export const countedCommitmentShape = named(
  'CountedCommitment',
  'A commitment that counts in `kept`.',
  Type.Object({
    enterpriseId: described(id, 'The member that made it.'),
    actionId: described(id, 'The joint action that it belongs to.'),
    ...Type.Pick(entryShape, ['kind', 'dueAt', 'result', 'value']).properties,
  }),
);

/** Those that were not kept come first, and then the latest. */
export function listCommitments(lines: readonly ResultLine[]): Static<typeof countedCommitmentShape>[] {
  const commitments = lines.flatMap(({ action, enterprise, commitment }) =>
    commitment && enterprise ? { ...commitment, enterpriseId: enterprise, actionId: action.id } : [],
  );
  return orderBy(commitments, [({ result }) => result !== 'KEPT', 'dueAt'], ['desc']);
}
