import {
  days,
  later,
  type CommandDefinition,
  type DomainEvent,
  type StreamState,
  type PersonId,
} from '@jointly/kernel';
import {
  AssetStory,
  coordinator,
  custodian,
  easyRules,
  memberId,
  monday,
  paper,
  stranger,
  treasurer,
  verifier,
} from '../../testing';
import { CancelFunding, CloseFunding, OpenFunding, RecordGrant } from '../../funding';
import { AgreeOnSharing, ApproveDistribution, ProposeDistribution, RejectDistribution } from '../../sharing-out';
import * as commands from './commands';

const etb = { minor: 100, currency: 'ETB' };
const price = { amount: '1', currency: 'ETB' };
const deadline = later(monday('10:00'), days(9));
const slot = { start: monday('20:00'), end: monday('21:00') };

interface Asked {
  readonly ask: (story: AssetStory, actor: PersonId) => string | undefined;
  readonly name: string;
}

const asked = <Data, State, Lookups extends Record<string, StreamState>, E extends DomainEvent>(
  definition: CommandDefinition<Data, State, Lookups, E>,
  data: Omit<Data, 'assetId' | 'actionId'>,
): Asked => ({
  name: definition.type,
  ask: (story, actor) => story.tries(definition, data, actor).refusal?.code,
});

const surplus = { distributionId: 'distribution_1' };
const ofFunding: readonly Asked[] = [
  asked(OpenFunding, { target: etb, closesAt: deadline }),
  asked(CloseFunding, {}),
  asked(AgreeOnSharing, { reserves: [], rest: 'USE' }),
];
const byMoney: readonly Asked[] = [asked(commands.IssueShare, { enterpriseId: memberId(1), shares: 1 })];
const byBooks: readonly Asked[] = [
  asked(CancelFunding, { reason: 'The dealer is bankrupt.' }),
  asked(RecordGrant, { grantor: 'A ministry', amount: etb, goesBack: 'FIRST', evidence: paper }),
  asked(commands.RecordAssetCost, { category: 'RENT', variable: false, amount: etb }),
  asked(ProposeDistribution, {}),
  asked(ApproveDistribution, surplus),
  asked(RejectDistribution, surplus),
];
const byCoordinators: readonly Asked[] = [
  ...byMoney,
  asked(commands.ChangeAccessRules, { rules: easyRules, rulesVersion: 1 }),
  asked(commands.NameCustodians, { custodians: [custodian] }),
  asked(commands.RecordAcquisition, { price: etb, salvage: etb, lifeYears: 1 }),
  asked(commands.CommissionAsset, {}),
  asked(commands.RetireAsset, { reason: 'Worn out.' }),
  asked(commands.SetTariff, { basis: 'HOUR', member: price, nonMember: price }),
  asked(commands.SetMaintenancePlan, { everyDays: 9 }),
];
const byBaseline: readonly Asked[] = [
  asked(commands.DeclareHireBaseline, {
    basis: 'HIRE_RATE',
    per: 'HOUR',
    rate: price,
    source: 'A list',
    quotedAt: monday('08:00'),
  }),
  asked(commands.VerifyHireBaseline, { baselineId: 'baseline_1' }),
];
const booking = { bookingId: 'booking_1', enterpriseId: memberId(1) };
const byKeepers: readonly Asked[] = [
  asked(commands.RecordHandOver, { ...booking, condition: 'GOOD' }),
  asked(commands.RecordReturn, { ...booking, condition: 'GOOD' }),
  asked(commands.ApproveBooking, booking),
  asked(commands.DeclineBooking, { ...booking, reason: 'Not then.' }),
  asked(commands.ExcuseBooking, { ...booking, reason: 'The road was flooded.' }),
  asked(commands.RecordMeterReading, { reading: '1' }),
  asked(commands.CorrectMeterReading, { readingId: 'reading_1', reading: '1', reason: 'Misread.' }),
  asked(commands.BillBooking, { bookingId: 'booking_1' }),
  asked(commands.ReportDamage, { summary: 'A crack' }),
  asked(commands.ReportDowntime, { expectedEndAt: deadline, cause: 'OTHER' }),
  asked(commands.EndDowntime, {}),
  asked(commands.ScheduleMaintenance, { title: 'Oil', ...slot }),
  asked(commands.CancelMaintenance, { maintenanceId: 'maintenance_1' }),
  asked(commands.CompleteMaintenance, {}),
];

const rows = (cases: readonly Asked[]): [string, Asked][] => cases.map((testCase) => [testCase.name, testCase]);

describe('permissions on a shared asset:', () => {
  it.each(rows([...ofFunding, ...byCoordinators, ...byBooks, ...byBaseline, ...byKeepers]))(
    '%s is refused without a role',
    (_, { ask }) => {
      expect(ask(new AssetStory(), stranger)).toBe('NOT_PERMITTED');
    },
  );

  it.each(rows([...ofFunding, ...byCoordinators, ...byBaseline]))('%s is refused to a custodian', (_, { ask }) => {
    expect(ask(new AssetStory(), custodian)).toBe('NOT_PERMITTED');
  });

  it.each(rows([...ofFunding, ...byCoordinators]))(
    '%s is allowed to a coordinator and refused to a treasurer',
    (_, { ask }) => {
      const story = new AssetStory();
      expect([ask(story, treasurer), ask(story, coordinator) === 'NOT_PERMITTED']).toEqual(['NOT_PERMITTED', false]);
    },
  );

  it.each(rows(byBooks))('%s is allowed to a treasurer and refused to a verifier', (_, { ask }) => {
    const story = new AssetStory();
    expect([ask(story, verifier), ask(story, treasurer) === 'NOT_PERMITTED']).toEqual(['NOT_PERMITTED', false]);
  });

  it.each(rows([...ofFunding, ...byMoney, ...byBooks]))(
    '%s is refused to a cluster development agent, whatever other role they have',
    (_, { ask }) => {
      const story = new AssetStory();
      story.grant(coordinator, 'CDA');
      expect(ask(story, coordinator)).toBe('CDA_IS_IMPARTIAL');
    },
  );

  it.each(rows(byKeepers))('%s is allowed to custodians and to coordinators', (_, { ask }) => {
    const answers = [custodian, coordinator].map((actor) => ask(new AssetStory(), actor));
    expect(answers).not.toContain('NOT_PERMITTED');
  });

  it.each(rows([...byCoordinators, ...byKeepers]))(
    '%s is refused once the asset is retired, unless it is about open debts',
    (name, { ask }) => {
      const story = new AssetStory({ meterUnit: 'h' });
      story.does(commands.RetireAsset, { reason: 'Worn out.' });
      const goesOn = ['BillBooking', 'CorrectMeterReading', 'ExcuseBooking'].includes(name);
      expect(ask(story, coordinator) === 'ASSET_RETIRED').toBe(!goesOn);
    },
  );
});
