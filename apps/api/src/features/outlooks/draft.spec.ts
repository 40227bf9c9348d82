import { allCommands } from '@jointly/domain';
import { actionKinds, actionKindTable } from '@jointly/kernel';
import { readDraft } from './draft';

it.each(actionKinds)('A draft about a %s has its id in the field that its commands use', (kind) => {
  const { prefix, idField } = actionKindTable[kind];
  const { type } = allCommands.find(({ input, isStep }) => !isStep && input.required?.includes(idField))!;
  expect(readDraft({ mutation: type, ids: [] }, `${prefix}_1`)?.ids).toEqual({ [idField]: `${prefix}_1` });
});
