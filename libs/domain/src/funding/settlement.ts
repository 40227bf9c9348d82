import type { AccountEvent, Party } from '../accounts/events';
import { creditor, memberParty, itemsWithNewStatus, postDebt, postCancellation } from '../accounts/settlement/postings';
import { cancellationId } from '../accounts/state/item-ids';
import { defineProcessManager } from '../framework/process-manager';
import type { FundingEvent } from './events';

/**
 * Connects fundings with accounts, as a table of reactions without state: members owe what is called, and grantors with
 * an account owe their grants. Returned money reduces this, and payments are reported to the funding. A `bridge` is a
 * party that advances a grant: it owes the amount until the grantor pays, and then gets back what it advanced.
 */
export const fundingSettlementProcess = defineProcessManager<FundingEvent | AccountEvent>(
  'funding-settlement',
  {
    GrantRecorded: ({ data }) => {
      const { party, grantId: itemId, amount, dueAt } = data;
      return postDebt(grantor(data, party), {
        itemId,
        action: actionWithFunding(data),
        amount,
        dueAt,
        against: 'grant',
      });
    },
    GrantReturned: ({ data }) => {
      const { party, grantId: undoes, itemId, difference: amount, dueAt } = data;
      const correction = { action: actionWithFunding(data), against: 'grant', corrects: true as const };
      return postDebt(grantor(data, party), { itemId, ...correction, amount, dueAt, undoes });
    },
    GrantBridged: ({ data }) => {
      const { bridge, replaces, amount, dueAt } = data;
      const action = actionWithFunding(data);
      return [
        ...(replaces ? cancelBridge(data, replaces) : []),
        ...(bridge ? postDebt(bridge.party, { itemId: bridge.itemId, action, amount, dueAt }) : []),
      ];
    },
    GrantWithdrawn: ({ data }) => (data.bridge ? cancelBridge(data, data.bridge) : []),
    GrantSettlementRecorded: ({ data }) => {
      const { bridge } = data;
      return bridge ? postCancellation(bridge.party, { ...bridge, action: actionWithFunding(data) }) : [];
    },
    ContributionCalled: ({ data }) => {
      const { enterpriseId, chargeId: itemId, amount, dueAt } = data;
      return postDebt(memberParty(enterpriseId), {
        itemId,
        action: actionWithFunding(data),
        amount,
        dueAt,
        against: 'capital',
      });
    },
    ContributionReturned: ({ data }) => {
      const { enterpriseId, itemId, difference: amount, dueAt } = data;
      const correction = { action: actionWithFunding(data), against: 'capital', corrects: true as const };
      return postDebt(memberParty(enterpriseId), { itemId, ...correction, amount, dueAt });
    },
  },
  // Tells the funding which contributions and grants were paid, or are open again.
  (event) =>
    itemsWithNewStatus(event)
      .filter(({ action: { part } }) => part?.startsWith('funding_'))
      .map(({ party, action: { id: actionId, part: fundingId }, itemId: chargeId, open }) => ({
        type: 'RecordContributionStanding',
        data: { actionId, fundingId: fundingId!, enterpriseId: party.id, chargeId, settled: open === 0 },
      })),
);

/** The party that owes the grant: the grantor, or the book itself if the grantor has no account. */
const grantor = ({ action }: FundingEvent['data'], party = creditor(action)): Party => party;

const cancelBridge = (
  data: FundingEvent['data'],
  { party, itemId }: { readonly party: Party; readonly itemId: string },
) => postCancellation(party, { itemId: cancellationId(itemId), action: actionWithFunding(data), undoes: itemId });

/** Accounts record a contribution under the joint action, with the funding as a part of it. */
const actionWithFunding = ({ action, fundingId: part }: FundingEvent['data']) => ({ ...action, part });
