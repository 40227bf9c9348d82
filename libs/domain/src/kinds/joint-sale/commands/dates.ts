// A coordinator moves the last day for deliveries. The members that still have to deliver are then asked whether they
// keep their promise. They are listed in the sale's `dateStandings` until they agree.
import { accept, described, recordAs, type Instant } from '@jointly/kernel';
import { coordinatorsOnly } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import type { ByEnterprise } from '../../../framework/lookups';
import { instantSchema } from '../../../framework/schemas';
import { withAnyInput } from '../../../framework/replacing';
import { dateAnswerFields } from '../events';
import { refusal } from '../refusals';
import { findShortMembers, isContracted, isNotShared, movesDeadline, noContractWaits, type SaleRule } from '../rules';
import { mayApproveContracts, memberSaleCommand, saleCommand } from './sale-command';

const isInTheFuture: SaleRule<{ readonly deliveryDueAt: Instant }> = (_sale, { data, now }) =>
  data.deliveryDueAt > now ? undefined : refusal('DEADLINE_PASSED', { field: 'deliveryDueAt' });

const moveSaleDate = saleCommand({
  type: 'MoveSaleDate',
  description:
    'A coordinator moves the deadline for handing over, which also opens closed deliveries again. Members that still have to deliver may withdraw, and an earlier deadline binds them only once they agree. It takes two people.',
  fields: { deliveryDueAt: described(instantSchema, 'The new deadline, as agreed with the buyer.') },
  allowed: coordinatorsOnly,
  rules: [isContracted, noContractWaits, isNotShared, isInTheFuture],
  replacesWaiting: withAnyInput,
  decide: ({ data }, sale) => {
    const askedIds = movesDeadline(sale, data.deliveryDueAt) ? findShortMembers(sale) : [];
    return accept({ type: 'SaleDateMoved', data: { ...data, askedIds } });
  },
});

const inEveryCase = () => true;

export const MoveSaleDate = needsSecondPerson(moveSaleDate, inEveryCase, mayApproveContracts);

const isAsked: SaleRule<ByEnterprise & { readonly keepsPromise: boolean }> = ({ dateStandings, ended }, { data }) => {
  if (!dateStandings?.has(data.enterpriseId)) return refusal('DATE_NOT_MOVED');
  return ended ? refusal('DEADLINE_PASSED', { field: 'keepsPromise' }) : undefined;
};

export const AnswerSaleDate = memberSaleCommand({
  type: 'AnswerSaleDate',
  description:
    'A member agrees to a moved deadline for handing over, or withdraws what it still has to deliver. This has no effect on its reliability. It takes two people unless the member’s own delegate does it.',
  fields: dateAnswerFields,
  mandate: 'COMMIT',
  // An answer from a signed paper waits until another person confirms it. A later answer replaces one that still waits.
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  rules: [isAsked],
  decide: recordAs('SaleDateAnswered'),
});
