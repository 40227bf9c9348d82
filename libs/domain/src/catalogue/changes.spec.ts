import type { RecordedEvent } from '@jointly/kernel';
import { EntryDetail } from '../framework/changes';
import { associationBook } from '../framework/streams';
import { lookUp } from '../framework/proposals';
import { approvalsIn, etb, hawi, kg, price, supplierId, tomorrow, type Approval } from '../testing';
import { allCommands, allProposals } from './catalogue';
import { stories } from './changes.fixture';
import { listOutsideParties } from './interests/parties';
import { splitTitle } from '../kinds/recorded-action';

const approvals = Object.values(stories).flatMap((story) => approvalsIn(story().world));

/** Fields of any event that say how something was recorded, and change nothing themselves. */
const aboutRecording =
  /^(consent|evidence|paper|awaits\w+|confirmed|\w+By|approvalsOutstanding)\b|(terms|rules)Version$|\.(kind|lineId)$/;

/** Fields that no list needs, by the reason. A new field is listed, or gets a line here. */
const notListed = Object.values({
  'The person who approves gives it': ['InvoiceApproved.reason', 'BookingConfirmed.by'],
  'It was in effect before, and the approval does not change it': [
    ...['DisputeDecided.disputed', 'DisputeDecided.wasLate', 'InvoiceApproved.formerDocuments'],
    ...['SaleProceedsShared.dueAt', 'SaleProceedsShared.isFinal', 'CommitmentMade.baselines'],
    ...['RunCostShared.at', 'RunCostShared.attended', 'UseEntered.member', 'UseEntered.otherDelegateIds'],
    ...['member', 'basis', 'rate'].map((field) => `UsageBilled.${field}`),
  ],
  'The rules of the association or the asset set it alike for all': [
    ...['SaleContracted.reference', 'RunCostShared.reference', 'RunCostShared.dueAt', 'UsageBilled.dueAt'],
    ...['DisputeDecided.dueAt', 'SignInSheetApproved.expiresAt', 'UseEntered.paymentDueDays'],
    ...[
      'member',
      'rulesVersion',
      'cutOffAt',
      'graceEndsAt',
      'noShowAt',
      'lateReleaseOutcome',
      'returnGraceHours',
      'paymentDueDays',
      'reference',
    ].map((field) => `BookingRequested.${field}`),
  ],
  'The proposal shows a record’s papers beside the list, and the API adds whether they prove the saving': [
    ...['ChangeProposed.said', 'ChangeApproved.said'].flatMap((input) => [
      `${input}.evidence`,
      `${input}.comparisonEvidence`,
    ]),
    ...['ChangeProposed.personalValues', 'JointActionRecorded.comparisonEvidence', 'JointActionRecorded.isHard'],
  ],
  'It follows alike for every record from its approval': [
    ...['dueAt', 'version', 'parts.answer', 'parts.objectionEndsAt'].map((field) => `JointActionRecorded.${field}`),
    'RecordedActionWithdrawn.dueAt',
  ],
  'It repeats the share or the receipt of a split’s author': ['parts.confirmed', 'receipt'].map(
    (field) => `JointActionRecorded.${field}`,
  ),
  'It names the proposer, or says that a deadline made the proposal': [
    'SalePriceCheckAsked.statedBy',
    'SaleLotSent.sentBy',
    'SaleContractProposed.reason',
  ],
  'It is alike for every cost on a weighing sheet': ['SaleCostRecorded.borneBy', 'SaleCostRecorded.dueAt'],
  'It repeats the listed day, or is the day of the entry or of the trade': [
    ...['InvoiceRecorded', 'InvoiceApproved', 'SaleProceedsShared', 'CampaignCostRecorded', 'CampaignCostApproved'],
    ...['RunCostStated', 'RunCostApproved', 'RunCostShared'],
  ].map((event) => `${event}.tradedAt`),
  'It follows from the campaign’s last day, and changes no bill': [
    'CampaignCostRecorded.isHeld',
    'CampaignCostApproved.isHeld',
  ],
  'The statutes set it': [
    'VotesCounted.electorate',
    'VotesCounted.quorum',
    'VotesCounted.majority',
    'OfficerElected.most',
  ],
  'It repeats what was accepted, and the parts of members that the hand-out leaves as they are': [
    'HandOutApproved.accepted',
    'HandOutApproved.members',
    'HandOutApproved.parts',
    'MemberDeliveryShared',
  ],
  'It is calculated from listed values': [
    'TariffSet.startsAt',
    ...[
      'CommitmentMade.estimatedCost',
      'CommitmentWithdrawn.reason',
      'MarkLicenceDecided.endsAt',
      'MarkLicenceDecided.code',
    ],
    ...['UseCorrected.usedMinutes', 'UseCorrected.lateMinutes', 'ContactConfirmed.contact'],
    ...['VotesCounted.outcome', 'VotesCounted.present', 'DecisionTaken.by', 'OfficerElected.enterpriseId'],
    ...['quantity', 'minimumApplied', 'replaces.ownersAmount'].map((field) => `UsageBilled.${field}`),
    ...['matches', 'standing', 'lines', 'takings', 'datedAt'].map((field) => `ItemPosted.${field}`),
  ],
  'A reversal is listed as such, in place of the kind of what it reverses': ['ItemEntered.kind', 'ItemPosted.kind'],
  'It repeats all rules, and only those of RulesProposed differ': ['RulesChanged.rules'],
  'It says that a dispute’s decision still counts': ['UsageBilled.revises'],
  'It says that the listed mandate takes the place of the same person’s earlier one': ['MandateEnded.isReplaced'],
  'It is the same sentence for every duplicate': ['MembershipEnded.reason'],
  'The server needs it to check a key': [
    'ProgramKeyProposed.secretHash',
    'ProgramKeyProposed.associationRevision',
    'ProgramKeyApproved.epoch',
  ],
  'It says how the statement is laid out, and is set for every new closing': [
    'YearClosed.isGross',
    'YearClosed.showsResults',
    'YearClosed.resultsVersion',
  ],
  'It says when depreciation is posted, and is set for every new purchase': ['AssetAcquired.isDepreciatedMonthly'],
  'The kind of the proposal says it': ['BasketSet.byPhone'],
  'It follows from the roles of a split’s author': ['JointActionRecorded.isStartedByMember'],
  'It says which of the listed fields waits': ['CorrectionProposed.detail', 'CorrectionConfirmed.detail'],
}).flat();

/** The single values of an event by their paths. An amount, a price and a quantity are one value each. */
function valuesIn(value: unknown, path = ''): [string, unknown][] {
  if (Array.isArray(value)) return value.flatMap((inner) => valuesIn(inner, path));
  const isWhole =
    typeof value !== 'object' || value === null || 'currency' in value || ('unit' in value && !('rows' in value));
  if (isWhole) return [[path, value]];
  return Object.entries(value).flatMap(([field, inner]) => valuesIn(inner, path ? `${path}.${field}` : field));
}

/** Accounts give the direction of an amount by its sign, and name their places and categories in lower case. */
const comparable = (value: unknown): string =>
  JSON.stringify(value)
    .replace('"minor":-', '"minor":')
    .replace(/^"(revenue|expense):/, '"')
    .toUpperCase();

/** The ids of records, such as a cost's, say nothing to people. Those of people and parties do. */
const isRecordId = (value: unknown): boolean =>
  value === associationBook ||
  (typeof value === 'string' && /^(?!person|enterprise|supplier|cluster)[a-zA-Z]+_\w+$/.test(value));

/** These accounts are listed by the names of their amounts, `exchangeGain` and `exchangeLoss`. */
const exchangeAccounts: readonly unknown[] = ['revenue:exchange', 'expense:exchange'];

/** Whether it only fills the place of a sealed text, or of a grant that does not exist. */
const isPlaceholder = (path: string, value: unknown): boolean =>
  value === splitTitle ||
  (path.startsWith('said.') && value === null) ||
  (path === 'parts.subsidy' && comparable(value) === comparable(etb(0)));

function unlisted({ opening, changes, effects }: Approval): string[] {
  const listed = new Set(
    changes.flatMap(({ before, after }) => [...before, ...after]).map(({ value }) => comparable(value)),
  );
  const isMissing = ({ type }: RecordedEvent, [path, value]: [string, unknown]) =>
    !listed.has(comparable(value)) &&
    !isRecordId(value) &&
    !isPlaceholder(path, value) &&
    !exchangeAccounts.includes(value) &&
    !aboutRecording.test(path) &&
    !notListed.some((field) => `${type}.${path}.`.startsWith(`${field}.`));
  return [opening, ...effects].flatMap((event) =>
    valuesIn(event.data).flatMap((inner) => (isMissing(event, inner) ? `${event.type}.${inner[0]}` : [])),
  );
}

describe('The changes that a proposal shows its approver', () => {
  it('are tested for every event type that opens a proposal', () => {
    const checked = new Set(approvals.map(({ opening }) => opening.type));
    expect(Object.keys(allProposals.opened).filter((type) => !checked.has(type))).toEqual([]);
  });

  it('list every value that was proposed, and every value that the approval records', () => {
    expect([...new Set(approvals.flatMap(unlisted))]).toEqual([]);
  });

  it('name no supplier or buyer in which officers’ interests would be overlooked', () => {
    const overlooked = approvals.filter(({ opening, changes, state }) => {
      const parties = listOutsideParties(lookUp(allProposals.opened, opening)!.data, state);
      const values = changes.flatMap(({ after }) => after).map(({ value }) => String(value));
      return values.some((value) => value.startsWith('supplier_') && !parties.includes(value));
    });
    // An opening list is about the whole book. The rule applies when one of its debts is paid.
    expect(overlooked.map(({ opening }) => opening.metadata.command)).toEqual(['ProposeOpeningList']);
  });

  it('include the old values for every correcting command that always needs approval', () => {
    const types = allCommands.map(({ type }) => type);
    const corrections = types.filter(
      (type) => /^(Change|Correct|Edit|Move|Reclassify|Set)/.test(type) && types.includes(`Approve${type}`),
    );
    // No state keeps a mark's wording. The API adds it.
    expect(corrections.filter((type) => !allProposals.changesOfPapers[type]?.before)).toEqual(['EditMarkRequirements']);
  });
});

/** The old and the new values of the first proposal that this event opened, by field. */
function listOf(type: string, command?: string) {
  const { changes } = approvals.find(({ opening }) => opening.type === type && opening.data['command'] === command)!;
  return Object.fromEntries(
    changes.map(({ field, before, after }) => [field, [...before, ...after].map(({ value }) => value)]),
  );
}

describe('The approver of a proposal is shown', () => {
  it('the agreed sum of an invoice, and the difference', () => {
    const sums = { agreed: [etb(54_000)], invoiced: [etb(58_000)], difference: [etb(4_000)] };
    expect(listOf('InvoiceRecorded')).toMatchObject(sums);
  });

  it('what members gained in a sale', () => {
    expect(listOf('SaleProceedsShared')).toMatchObject({ earned: [etb(260)], atTheGate: [etb(160)], gain: [etb(100)] });
  });

  it('the phone and e-mail of a person who gets a role or a mandate, and of each invited supplier', () => {
    const contacts = (id: string) => [new EntryDetail(id, 'phone'), new EntryDetail(id, 'email')];
    const { phone, email } = listOf('RoleGranted');
    expect([...phone!, ...email!]).toEqual(contacts(hawi));
    expect(Object.keys(listOf('DelegateAppointed'))).toEqual(expect.arrayContaining(['phone', 'email']));
    expect(listOf('SuppliersInvited')['suppliers']).toEqual([supplierId, ...contacts(supplierId)]);
  });

  it('the old and the new value of each changed field, in this order', () => {
    expect(listOf('RulesProposed')).toEqual({
      costLimit: [etb(1_000), etb(5_000)],
      invoiceTolerance: ['0.02', '0.1'],
      reliabilityHalfLifeDays: [365, 100],
    });
    expect(listOf('WordRecorded', 'MakeCommitment')).toMatchObject({
      quantity: [kg(100), kg(150)],
      maximumLandedUnitPrice: [price('1000'), price('99')],
    });
    expect(listOf('WordRecorded', 'CorrectUse')).toMatchObject({
      end: [tomorrow(12), tomorrow(10)],
      bill: [etb(800), etb(400)],
    });
  });

  it('each member’s old and new share in a corrected record, also of a member that it removes', () => {
    const { changes } = approvals.find((approval) =>
      approval.effects.some(({ data }) => 'recordId' in data && data['version'] === 2),
    )!;
    const costs = changes
      .filter(({ field }) => field === 'members')
      .map(({ before, after }) => [before, after].map((row) => row.find(({ field }) => field === 'cost')?.value));
    expect(costs).toEqual([
      [etb(130), etb(260)],
      [etb(65), etb(130)],
      [etb(195), undefined],
    ]);
  });

  it('the number of an account as text, and a tolerance as a share', () => {
    const typeOf = (name: string) =>
      approvals
        .filter(({ opening }) => ['PAYMENT_ACCOUNT', 'RULES'].includes(lookUp(allProposals.opened, opening)!.kind))
        .flatMap(({ changes }) => changes)
        .find(({ field }) => field === name)!.after[0]!.type;
    expect(['number', 'invoiceTolerance', 'costLimit'].map(typeOf)).toEqual(['TEXT', 'SHARE', 'MONEY']);
  });
});
