// Opens a joint visit to a trade fair in one step. A fair is a campaign with a day, a place and a minimum of members,
// who pay equal shares. The command opens the campaign and proposes its budget. These terms are approved and corrected
// together with that budget.
import type { Static } from '@sinclair/typebox';
import { accept, defineCommand, money, newId, optional, sumAmounts, type Policy } from '@jointly/kernel';
import { bookOwnerCanAct, coordinatorsOnly, type AssociationLookups } from '../../authority';
import { requireExisting } from '../../framework/existing';
import { bookField, withCluster } from '../../framework/lookups';
import { objectSchema, suggestionField } from '../../framework/schemas';
import { campaignStream } from '../../framework/streams';
import { clusterExists, type ClusterLookups } from '../../programme/lookups';
import { fitsSuggestion } from '../../suggestion/opening';
import { budgetRefusal, hasValidLines, newCampaignId, proposalFields } from './budget';
import { campaignFields, fairFields, type CampaignEvent } from './events';
import { fairRefusal } from './fair-terms';
import type { CampaignState } from './state';

const presets = {
  purpose: 'To meet buyers together.',
  salesRule: 'Sales to buyers met at the fair, within two months.',
};

const input = objectSchema({
  ...campaignFields,
  purpose: optional(campaignFields.purpose, `Absent for: ${presets.purpose}`),
  salesRule: optional(campaignFields.salesRule, `Absent for: ${presets.salesRule}`),
  ...fairFields,
  lines: proposalFields.lines,
  evidence: proposalFields.evidence,
  ...bookField,
  ...suggestionField,
});
type Input = Static<typeof input>;

const hasValidTerms: Policy<Input, CampaignState, AssociationLookups> = (command, _state, known) => {
  const { id, data, now } = command;
  const association = requireExisting(known.association.state);
  return (
    hasValidLines(association, command, known) ??
    fairRefusal(association, data, now) ??
    budgetRefusal({ campaignId: newCampaignId(id, data.book), lines: [] }, data.lines, known)
  );
};

export const OpenFair = defineCommand<Input, CampaignState, AssociationLookups & ClusterLookups, CampaignEvent>({
  type: 'OpenFair',
  description:
    'A coordinator opens a campaign with its day, place and budget. Once another person has approved it, members join with `pledge`.',
  stream: ({ association, id, data }) => campaignStream(association, newCampaignId(id, data.book)),
  lookups: withCluster,
  input,
  policies: [...coordinatorsOnly, bookOwnerCanAct, clusterExists, fitsSuggestion('FAIR'), hasValidTerms],
  decide({ id, data }, { status }, { association }) {
    if (status !== 'ABSENT') return accept();
    const { book, lines, evidence, place, heldAt, minimumMembers, closesAt, ...opening } = data;
    const { currency } = requireExisting(association.state);
    const campaign = { campaignId: newCampaignId(id, book), fair: { place, heldAt, minimumMembers, closesAt } };
    const budget = { budgetId: newId('budget', id), lines, assetIds: [], total: money(sumAmounts(lines), currency) };
    return accept<CampaignEvent>(
      { type: 'CampaignOpened', data: { ...campaign, ...presets, ...opening, currency, holdsAmounts: true } },
      { type: 'CampaignBudgetProposed', data: { ...campaign, ...budget, evidence } },
    );
  },
});
