// Credit notes, further costs and corrections that follow a trade. Each one repeats a command with other figures.
import * as domain from '@jointly/domain';
import { etb, kg } from '@jointly/domain/testing';
import { money, type Money, type Quantity } from '@jointly/kernel';
import type { Dice } from '../../dice';
import type { Diary } from './diary';

/** Returns the changes of the command's input. `findId` gives the latest id in the log with this name. */
type Change = (input: never, findId: (field: string) => unknown) => object;

const lower = ({ minor, currency }: Money): Money => money(Math.ceil(minor * 0.9), currency);

type Invoice = { readonly lines: readonly { readonly amount: Money }[] };

const costChanges: readonly Change[] = [
  ({ amount }: { amount: Money }, findId) => ({ amount: lower(amount), corrects: findId('costId') }),
  () => ({ amount: etb(1) }),
];

const changesByCommand: Readonly<Record<string, readonly Change[]>> = {
  RecordInvoice: [
    ({ lines }: Invoice, findId) => ({
      lines: lines.map((line) => ({ ...line, amount: lower(line.amount) })),
      corrects: findId('invoiceId'),
    }),
    ({ lines }: Invoice, findId) => ({
      number: 'Credit',
      lines: [{ ...lines[0], amount: etb(10) }],
      credits: findId('invoiceId'),
    }),
    () => ({ number: 'Freight', lines: [{ kind: 'FREIGHT', amount: etb(3) }] }),
  ],
  RecordRoundInvoice: [
    (_input, findId) => ({
      number: 'Credit',
      freeLines: [{ name: 'Rebate', amount: etb(-10), taxRate: '0', borneBy: 'MEMBERS' }],
      total: etb(10),
      credits: findId('invoiceId'),
    }),
  ],
  RecordSaleLotResult: [() => ({ deduction: etb(0.07) })],
  RecordSaleDelivery: [
    ({ quantity }: { quantity: Quantity }, findId) => ({
      quantity: kg(Number(quantity.value) + 1),
      corrects: findId('deliveryId'),
    }),
  ],
  RecordSaleCost: costChanges,
  RecordCampaignCost: costChanges,
  RecordAssetCost: costChanges,
  RecordJointAction: [(_input, findId) => ({ costs: etb(3), corrects: findId('recordId') })],
};

/** Sends one afterthought, if the diary has a command that takes one. */
export function addAfterthought(diary: Diary, dice: Dice): void {
  const choices = Object.entries(changesByCommand).flatMap(([type, changes]) => {
    const entry = diary.entries.findLast(({ definition }) => definition.type === type);
    return entry ? changes.map((change) => ({ ...entry, change })) : [];
  });
  const { definition, data, change } = dice.pick(choices);
  const findId = (field: string) => diary.world.log.findLast((event) => field in event.data)?.data[field];
  diary.officer(definition, { ...data, ...change(data as never, findId) });
  const { roundId } = data;
  if (typeof roundId === 'string') diary.officer(domain.BillRound, { roundId });
}
