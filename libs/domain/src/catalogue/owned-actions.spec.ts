import type { AnyCommandDefinition, Command } from '@jointly/kernel';
import { allCommands } from '..';
import { consortiumStream } from '../framework/streams';
import { testAssociation } from '../testing';

const book = 'consortium_export';
const idFields = ['purchaseId', 'assetId', 'saleId', 'campaignId', 'roundId', 'agreementId', 'actionId'];

/** The streams that a command looks up if its joint action is in the book. Other ids are those of strangers. */
function lookUpInBook({ input, lookups }: AnyCommandDefinition): Record<string, string> {
  const fields = Object.entries(input.properties).flatMap(([name, { type }]): [string, unknown][] => {
    if (idFields.includes(name)) return [[name, `action_1_${book}`]];
    if (type === 'array') return [[name, []]];
    if (name === 'said' || name === 'opened') return [[name, { actionId: `action_1_${book}` }]];
    return name.endsWith('Id') ? [[name, 'stranger']] : [];
  });
  return (
    lookups?.({ association: testAssociation, actor: 'person', data: Object.fromEntries(fields) } as Command) ?? {}
  );
}

it('Every command on a consortium’s joint action that checks roles also looks up the consortium', () => {
  const onActions = allCommands.filter(({ input }) => idFields.some((field) => input.required?.includes(field)));
  const withoutOwner = onActions.filter((definition) => {
    const { association, owner } = lookUpInBook(definition);
    return association !== undefined && owner !== consortiumStream(testAssociation, book);
  });
  expect(onActions.length).toBeGreaterThan(100);
  expect(withoutOwner.map(({ type }) => type)).toEqual([]);
});
