import type { TSchema } from '@sinclair/typebox';
import {
  accept,
  clockTolerance,
  decideByServerClock,
  instant,
  later,
  type AnyCommandDefinition,
  type Command,
} from '@jointly/kernel';
import { allCommands } from './catalogue';

const now = instant('2026-05-01T10:00:00Z');

/** Stands in for any state, so that each rule can be asked alone. */
const anything: never = new Proxy(() => undefined, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => '' : anything),
  apply: () => anything,
}) as never;

const timesIn = (schema: TSchema, path: string[] = []): string[][] =>
  schema['format'] === 'instant'
    ? [path]
    : Object.entries<TSchema>(schema['properties'] ?? {}).flatMap(([name, one]) => timesIn(one, [...path, name]));

const holding = (path: readonly string[], time: string) =>
  path.reduceRight<unknown>((value, name) => ({ [name]: value }), time);

/** What some rules check before they come to the time. */
const otherFields = { everyDays: 1, terms: { expiresAt: later(now, 1), ceiling: { minor: 1 } } };

/** What the rules of a command make of one time, as far as they are about the future. */
function send(definition: AnyCommandDefinition, fields: object) {
  const policies = definition.policies.map((policy): typeof policy => (...given) => {
    try {
      const [command, ...rest] = given;
      const refusal = policy({ ...command, data: { ...otherFields, ...command.data } }, ...rest);
      return refusal?.code === 'OCCURRED_IN_THE_FUTURE' && refusal.field! in flat(given[0].data) ? refusal : undefined;
    } catch {
      // The rule is about a field that this command lacks.
      return undefined;
    }
  });
  const command = { now, occurredAt: now, data: {}, ...fields } as Command;
  return decideByServerClock({ ...definition, policies, decide: () => accept() }, command, anything, anything);
}

const flat = (data: object, prefix = ''): object =>
  Object.assign(
    {},
    ...Object.entries(data).map(([name, value]) =>
      typeof value === 'object' ? flat(value, `${name}.`) : { [prefix + name]: value },
    ),
  );

const pastTimes = allCommands.flatMap((definition) =>
  timesIn(definition.input)
    .filter((path) => send(definition, { data: holding(path, later(now, clockTolerance + 1)) })[1].refusal)
    .map((path) => [`${definition.type}.${path.join('.')}`, definition, path] as const),
);

describe('A time in a command that must not lie in the future', () => {
  it('is refused if it is more than five minutes ahead, in each listed field such as EnterPayment.paidAt', () => {
    expect(pastTimes.map(([name]) => name).sort()).toEqual([
      'CommissionAsset.acquisition.acquiredAt',
      'CommissionAsset.hireRate.quotedAt',
      'CorrectTraining.heldAt',
      'CorrectUse.end',
      'DeclareBaseline.quotedAt',
      'DeclareHireBaseline.quotedAt',
      'EndCampaign.happenedAt',
      'EnterExpense.paidAt',
      'EnterIncome.paidAt',
      'EnterIncomeOrExpense.paidAt',
      'EnterPayment.paidAt',
      'EnterTransfer.datedAt',
      'MarkClusterActivity.happenedAt',
      'NoteGatePrices.notedAt',
      'ProposeOpeningList.datedAt',
      'ProposeSupplyTerms.pricesAlone.quotedAt',
      'RecordCampaignCost.incurredAt',
      'RecordClusterMinutes.heldAt',
      'RecordInvoice.invoicedAt',
      'RecordPastUse.endsAt',
      'RecordRoundInvoice.invoicedAt',
      'RecordRoundReceipt.arrivedAt',
      'RecordSaleCost.incurredAt',
      'RecordSaleDeliveries.weighedAt',
      'RecordSaleDelivery.weighedAt',
      'RecordTraining.heldAt',
      'RecordTwinningResult.happenedAt',
      'ReleaseBooking.askedAt',
      'ReportClusterFigure.countedAt',
      'ReportPayment.paidAt',
      'ReverseItem.datedAt',
      'SetMaintenancePlan.lastDoneAt',
      'WriteOff.datedAt',
    ]);
  });

  it.each(pastTimes)('is replaced by the server’s time if %s is five minutes ahead', (_name, definition, path) => {
    const [command, { refusal }] = send(definition, { data: holding(path, later(now, clockTolerance)) });
    expect([command.data, refusal]).toEqual([holding(path, now), undefined]);
  });

  it('is replaced by the server’s time if it is the command’s occurredAt and five minutes ahead', () => {
    const soon = later(now, clockTolerance);
    const [command] = send(allCommands[0]!, { occurredAt: soon, data: { dueAt: soon } });
    expect(command).toMatchObject({ occurredAt: now, data: { dueAt: soon } });
    expect(send(allCommands[0]!, { occurredAt: later(soon, 1) })[1].refusal?.code).toBe('OCCURRED_IN_THE_FUTURE');
  });
});
