// Opens campaigns, such as a joint stand at a fair, and decides on their budgets. A second person approves each budget.
// A budget line can have a "price alone" (`alone`): what each member would pay for the same thing by itself.
import { Type, type Static } from '@sinclair/typebox';
import {
  accept,
  actionKindTable,
  defineCommand,
  described,
  ifSet,
  inputRefusal,
  newId,
  optional,
  orThrow,
  recordAs,
  sumAmounts,
  sumMoney,
  type StreamState,
} from '@jointly/kernel';
import {
  bookOwnerCanAct,
  isNotClusterAgent,
  requiresRole,
  coordinatorsAndTreasurers,
  type AssociationLookups,
} from '../../authority';
import { clusterExists, type ClusterLookups } from '../../programme/lookups';
import { requireExisting } from '../../framework/existing';
import { findFirstRefusal } from '../../framework/first-refusal';
import { bookField, withCluster } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { idSchema, reasonSchema, objectSchema, suggestionField } from '../../framework/schemas';
import { campaignStream, newOwnedIdOf, sharedAssetStream } from '../../framework/streams';
import { commandsOn, type ActionRule } from '../../joint-action/commands-on';
import { moneyRefusal } from '../../joint-action/amounts';
import { evidenceSchema } from '../../parts/evidence';
import { higherCostsRefusal } from '../../joint-action/higher-costs';
import {
  budgetFields,
  campaignFields,
  fairSchema,
  renamingFields,
  type BudgetLine,
  type CampaignData,
  type CampaignEvent,
  type FairTerms,
} from './events';
import { refusal } from './refusals';
import { renamingRefusal, withRenamedLines } from './renamed-lines';
import type { Campaign, CampaignState } from './state';
import type { FundingLookups } from '../../funding/state';
import { recountEvents, withCampaignFunding } from './savings';
import { fitsSuggestion } from '../../suggestion/opening';
import { isEverRaised } from '../../funding/rules';
import { fairRefusal } from './fair-terms';
import { followFairDay } from './last-day';

export type CampaignRule<Data = unknown, Lookups = unknown> = ActionRule<Campaign, Data, Lookups>;

/** The id of the campaign that this command opens. */
export const newCampaignId = newOwnedIdOf(actionKindTable.campaign.prefix);

const opening = objectSchema({ ...campaignFields, ...bookField, ...suggestionField });

export const OpenCampaign = defineCommand<
  Static<typeof opening>,
  CampaignState,
  AssociationLookups & ClusterLookups,
  CampaignEvent
>({
  type: 'OpenCampaign',
  description:
    'A coordinator or the commission opens a campaign, such as a fair that members attend together. One person is enough: it binds no member that does not agree.',
  stream: ({ association, id, data }) => campaignStream(association, newCampaignId(id, data.book)),
  lookups: withCluster,
  input: opening,
  policies: [requiresRole('COORDINATOR', 'COMMISSION'), bookOwnerCanAct, clusterExists, fitsSuggestion('FAIR')],
  // The id is derived from the command, so an existing campaign with this id was opened by this very command.
  decide: ({ id, data: { book, ...data } }, { status }, { association }) => {
    const { currency } = requireExisting(association.state);
    const campaignId = newCampaignId(id, book);
    if (status !== 'ABSENT') return accept();
    return accept({ type: 'CampaignOpened', data: { campaignId, currency, ...data, holdsAmounts: true } });
  },
});

export const {
  command: campaignCommand,
  approval: campaignApproval,
  memberCommand: memberCampaignCommand,
} = commandsOn<Campaign, CampaignEvent, 'campaignId'>({
  id: 'campaignId',
  idDescription: 'The campaign, as `campaigns` lists it.',
  stream: campaignStream,
  notFound: noSuch('campaign', 'campaignId'),
  // No command is refused because the campaign has ended. Bills may still arrive, and may need a new budget line.
  isUnderway: () => undefined,
});

interface Budgeted {
  readonly lines: readonly BudgetLine[];
  readonly assetIds: readonly string[];
  readonly fair?: FairTerms;
  readonly isCorrection?: boolean;
  readonly renamed?: CampaignData<'CampaignBudgetProposed'>['renamed'];
}
type AssetsLookups = AssociationLookups &
  FundingLookups &
  Readonly<Record<string, StreamState<{ readonly status: string }>>>;

export const hasValidLines: ActionRule<Pick<Campaign, 'currency'>, Pick<Budgeted, 'lines'>> = (
  campaign,
  { data: { lines } },
) => {
  if (new Set(lines.map(({ name }) => name)).size < lines.length) return refusal('LINE_TWICE');
  return findFirstRefusal(
    lines,
    ({ amount, alone }, index) =>
      moneyRefusal(campaign, amount, `lines.${index}.amount`) ?? moneyRefusal(campaign, alone, `lines.${index}.alone`),
  );
};

/** Lists the names of the lines that have costs, and that the new budget removes or gives another price alone. */
function linesChangedAfterSpending(before: Campaign, { lines, renamed }: Omit<Budgeted, 'assetIds'>): string[] {
  const campaign = withRenamedLines(before, renamed);
  const isKeptUnchanged = ({ name, alone }: BudgetLine): boolean =>
    lines.some((newLine) => newLine.name === name && newLine.alone?.minor === alone?.minor);
  const hasCosts = ({ name }: BudgetLine): boolean => campaign.costs.some((cost) => cost.line === name);
  const changedLines = campaign.lines.filter((line) => !isKeptUnchanged(line));
  return changedLines.filter(hasCosts).map(({ name }) => name);
}

/**
 * A budget line can't be removed once money was spent on it. Its price alone can then change only if the proposal is
 * marked as a correction. Otherwise somebody could adjust that price afterwards to show a larger saving.
 */
const keepsWhatWasSpentOn: CampaignRule<Budgeted> = (campaign, { data }) => {
  const isCorrected = (line: string) => data.isCorrection && data.lines.some(({ name }) => name === line);
  const line = linesChangedAfterSpending(campaign, data).find((name) => !isCorrected(name));
  return line === undefined ? undefined : refusal('LINE_SPENT_ON', { line });
};

/** Returns the refusal if a higher budget exceeds what a consortium's members allow it to spend. */
export function budgetRefusal(
  campaign: Pick<Campaign, 'campaignId' | 'lines'>,
  lines: readonly BudgetLine[],
  known: AssociationLookups,
) {
  const before = sumAmounts(campaign.lines);
  return higherCostsRefusal(known, { actionId: campaign.campaignId, before, after: sumAmounts(lines) });
}

/** A proposal without a fair's terms keeps those of the proposal that waits, or else the present ones. */
const findFair = (campaign: Campaign, { fair }: Budgeted) => fair ?? campaign.proposed?.fair ?? campaign.fair;

const fairCanBeJoined: CampaignRule<Budgeted, FundingLookups> = (campaign, { data, now }, { funding }) => {
  const fair = findFair(campaign, data);
  if (!fair) return undefined;
  if (!campaign.fair) return inputRefusal('fair', 'is only for a campaign that was opened as a fair');
  if (campaign.ended || isEverRaised(funding.state)) return undefined;
  return fairRefusal(campaign, { ...fair, lines: data.lines }, now, 'fair.');
};

export const proposalFields = {
  ...budgetFields,
  ...renamingFields,
  fair: optional(
    fairSchema,
    'Corrects a fair. Absent to keep its terms. A new total or minimum before the deadline asks members to join again.',
  ),
  isCorrection: optional(
    Type.Boolean(),
    'Set to correct a price alone after money was spent on its line. The line is then marked.',
  ),
  evidence: described(evidenceSchema, 'Quotes and price lists, including those for what members would pay alone.'),
};

const assetsExist: CampaignRule<Budgeted, AssetsLookups> = (_campaign, { data: { assetIds } }, known) => {
  const index = assetIds.findIndex((id) => orThrow(known[id], 'the shared asset').state.status === 'ABSENT');
  return index < 0 ? undefined : noSuch('shared asset', `assetIds.${index}`);
};

export const ProposeCampaignBudget = campaignCommand<AssetsLookups, typeof proposalFields>({
  type: 'ProposeCampaignBudget',
  description:
    'A coordinator or treasurer proposes a campaign’s budget. Once another person has approved it, it replaces the previous one.',
  fields: proposalFields,
  lookups: ({ association, data }) => ({
    ...withCampaignFunding({ association, data }),
    ...Object.fromEntries(data.assetIds.map((id) => [id, sharedAssetStream(association, id)])),
  }),
  allowed: coordinatorsAndTreasurers,
  rules: [
    hasValidLines,
    (campaign, { data }) => renamingRefusal(campaign, data.lines, data.renamed),
    keepsWhatWasSpentOn,
    assetsExist,
    fairCanBeJoined,
    (campaign, { data }, known) => budgetRefusal(campaign, data.lines, known),
  ],
  decide: ({ id, data: { isCorrection: _, ...data } }, campaign) => {
    const { currency, proposed } = campaign;
    const correctedLineNames = linesChangedAfterSpending(campaign, data);
    const correctionField = correctedLineNames.length > 0 && { correctedAfterSpending: correctedLineNames };
    const replaces = proposed && { replaces: proposed.budgetId };
    const total = sumMoney(
      data.lines.map(({ amount }) => amount),
      currency,
    );
    return accept({
      type: 'CampaignBudgetProposed',
      data: {
        ...data,
        ...replaces,
        ...correctionField,
        ...ifSet({ fair: findFair(campaign, data) }),
        budgetId: newId('budget', id),
        total,
      },
    });
  },
});

const requireProposedBudget = ({ proposed }: Campaign) => orThrow(proposed, 'the proposed budget');

/** Repeats `keepsWhatWasSpentOn` at the approval, since money may have been spent since the proposal. */
const stillKeepsWhatWasSpentOn: CampaignRule<object> = (campaign) => {
  const { correctedAfterSpending = [], ...budget } = requireProposedBudget(campaign);
  const line = linesChangedAfterSpending(campaign, budget).find((name) => !correctedAfterSpending.includes(name));
  return line === undefined ? undefined : refusal('LINE_SPENT_ON', { line });
};

export const [ApproveCampaignBudget, RejectCampaignBudget] = campaignApproval({
  fields: { budgetId: described(idSchema, 'The proposal.') },
  allowed: [requiresRole('COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'), isNotClusterAgent],
  findProposal: ({ proposed, delegates }, { budgetId }) =>
    proposed?.budgetId === budgetId ? { by: proposed.proposedBy, delegates } : noSuch('budget', 'budgetId'),
  approve: {
    type: 'ApproveCampaignBudget',
    description: 'Another person approves a campaign’s budget, and what members would pay alone.',
    rules: [
      stillKeepsWhatWasSpentOn,
      (campaign, command, known: AssociationLookups & FundingLookups) =>
        fairCanBeJoined(campaign, { ...command, data: requireProposedBudget(campaign) }, known),
    ],
    lookups: withCampaignFunding,
    decide: ({ data, now }, campaign, known: AssociationLookups & FundingLookups) => {
      const { lines, assetIds, correctedAfterSpending, renamed, fair } = requireProposedBudget(campaign);
      return accept<CampaignEvent>(
        {
          type: 'CampaignBudgetApproved',
          data: { ...data, lines, assetIds, ...ifSet({ correctedAfterSpending, renamed, fair }) },
        },
        // If the campaign has ended and its figures change, this repeats its end with the new savings.
        ...recountEvents(
          campaign,
          { ...withRenamedLines(campaign, renamed), lines },
          known,
          followFairDay(campaign, fair, now),
        ),
      );
    },
  },
  reject: {
    type: 'RejectCampaignBudget',
    description: 'Another person rejects a campaign’s budget. The previous one stays valid.',
    fields: { reason: described(reasonSchema, 'Why it is rejected.') },
    decide: recordAs('CampaignBudgetRejected'),
  },
});
