import { pick } from 'es-toolkit';
import { allCommands, restatingCommands, withValueAt } from '@jointly/domain';
import { daysAfter } from '@jointly/kernel';
import { listKeptFields } from '../../../apps/api/src/core/commands/kept-fields';
import { coordinator, kg, PurchaseStory } from '@jointly/domain/testing';
import { entries } from './entries';

/** Makes an entry, and restates it with other values at some paths. Returns what is recorded or proposed. */
function restate(type: string, changes: Readonly<Record<string, unknown>>, field?: string) {
  const definition = allCommands.find((command) => command.type === type)!;
  const { story, input, actor = coordinator, prepareSecond } = entries[type]!(field);
  const first = story.does(definition, input as never, actor);
  const ids = pick(story.named, Object.keys(definition.input.properties));
  let second = { ...ids, ...input, ...prepareSecond?.(first) };
  for (const [path, value] of Object.entries(changes)) second = withValueAt(second, path, value);

  const withoutNulls = JSON.parse(JSON.stringify(second, (_name, value) => value ?? undefined));
  const command = story.world.command(definition, withoutNulls, actor);
  const { refusal, events } = story.world.decide(definition, { ...command, keptFields: listKeptFields(type, second) });
  return { refusal, recorded: events.map(({ data }) => data) };
}

const keptFields = restatingCommands.flatMap(({ type, fields }) => fields.map((field) => [type, field] as const));

it.each(keptFields)('%s keeps an absent %s as if it were sent again, but not one that is null', (type, field) => {
  const path = field.replace('*', '0');
  const sentAgain = restate(type, {}, field);
  expect(sentAgain.refusal).toBeUndefined();
  expect(restate(type, { [path]: undefined }, field)).toEqual(sentAgain);
  expect(restate(type, { [path]: null }, field)).not.toEqual(sentAgain);
});

const rice = (quantity: number) => ({ article: 'RICE', quantity: String(quantity) });
const salt = { article: 'SALT', quantity: '4' };

it.each([
  ['stays if only another article is sent', [salt], { lines: [salt, rice(11)] }],
  ['stays if its article is sent by an alias', [{ article: '1', quantity: '9' }], { lines: [rice(9)] }],
  ['goes if nothing of its article came', [rice(0)], { lines: [rice(0)], freeGoods: [] }],
])('A free sack on top of the order %s', (_title, lines, meant) => {
  const restated = restate('RecordRoundReceipt', { lines, freeGoods: undefined });
  expect(restated).toEqual({ recorded: restate('RecordRoundReceipt', meant).recorded });
});

it.each([
  [0, undefined],
  [3, kg(3)],
])('A delivery with 5 kg of free goods can be corrected to %d kg', (value, free) => {
  const { recorded } = restate('RecordDelivery', { quantity: kg(value), freeQuantity: undefined });
  expect(recorded[0]!['freeQuantity']).toEqual(free);
});

it('A credit note keeps its returned goods if it is restated with the lines that follow from them', () => {
  const restated = restate('RecordRoundInvoice', { returned: undefined, lines: [rice(8)] });
  expect(restated).toEqual(restate('RecordRoundInvoice', {}));
});

it('A kept prepayment follows a later deadline for commitments', () => {
  const closesAt = daysAfter(new PurchaseStory().terms.commitmentsCloseAt, 10);
  const { recorded } = restate('ChangeTerms', { 'terms.prepayment': undefined, 'terms.commitmentsCloseAt': closesAt });
  expect(recorded).toMatchObject([{ terms: { prepayment: { share: '0.5', dueAt: closesAt } } }]);
});

it('A payment that is corrected to cash keeps no bank account', () => {
  const { recorded } = restate('EnterPayment', { through: 'CASH', bankAccount: undefined });
  expect(recorded).toMatchObject([{ against: 'cash' }]);
});

it('A transfer from the main account to savings can be turned round by naming only its source', () => {
  const turned = { fromBankAccount: 'bank:savings', toBankAccount: null };
  const { recorded } = restate('EnterTransfer', turned);
  expect(restate('EnterTransfer', { ...turned, toBankAccount: undefined })).toEqual({ recorded });
});

it('A role with new limits keeps none of its earlier ones', () => {
  const { recorded } = restate('GrantRole', { clusterIds: undefined, actionIds: ['sale_1'] }, 'clusterIds');
  expect(recorded[0]).not.toHaveProperty('clusterIds');
});
