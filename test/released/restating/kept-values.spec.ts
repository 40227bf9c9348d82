import { restatingCommands } from '@jointly/domain';
import { daysAfter } from '@jointly/kernel';
import { kg, PurchaseStory } from '@jointly/domain/testing';
import { restate } from './restate';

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
