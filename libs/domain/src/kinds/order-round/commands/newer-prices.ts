// An order round that is not ordered yet switches to newer prices of its supply agreement. Lower prices apply at once.
// A basket line that costs more becomes a "waiting line", which counts only if its member accepts the new price.
import { accept, Decimal, described, refuse } from '@jointly/kernel';
import { withAccount } from '../../../accounts/member-record/waivers';
import { coordinatorsOnly, isWithinMandate, requiresMembership, type MemberLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { listSchema, type FieldValues } from '../../../framework/schemas';
import { supplyAgreementStream } from '../../../framework/streams';
import { versionNumberSchema } from '../agreement/events';
import type { AgreementLookups } from '../agreement/state';
import type { RoundEvent } from '../events';
import type { BasketLine } from '../events/ordering';
import { asLine, listComparedListIds, lookUpLists, repricingEvents } from '../newer-prices/repricing';
import { linesAwaitingYes, withNewerPrices } from '../newer-prices/state';
import { buildPricesChanged, takingRefusal } from '../newer-prices/taking';
import { articleCodeSchema } from '../price-list/article';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { basketLimit, isWaivedByRecord } from '../rules/order';
import type { Basket, Round } from '../state';
import { basketRefusal, basketSetEvent, isAtShownPrices } from './basket';
import {
  isNotBusy,
  isNotOrdered,
  memberRoundCommand,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';

const versionField = {
  version: described(versionNumberSchema, 'The newest approved version of the agreement, as `newerPrices` shows it.'),
};

const isNewestVersion: RoundRule<FieldValues<typeof versionField>, AgreementLookups> = (round, { data }, known) => {
  const { approved: approvedVersion } = requireExisting(known.agreement.state);
  if (!approvedVersion) return refusal('AGREEMENT_ENDED');
  if (approvedVersion.version <= round.version) return refusal('NO_NEWER_PRICES');
  if (round.closesAt > approvedVersion.terms.expiresAt) return refusal('NO_AGREED_PRICES');
  return data.version === approvedVersion.version ? undefined : refusal('NOT_THE_NEWEST_PRICES');
};

export const TakeNewerPrices = roundCommand<RoundLookups & AgreementLookups, typeof versionField>({
  type: 'TakeNewerPrices',
  description:
    'A coordinator lets a round that is not ordered yet take the newest approved version of its agreement. Lower prices apply at once. Lines that cost more count only if their member accepts that, and dearer freight is not passed on. One person is enough: another person has approved the prices, and no member owes more than it accepted.',
  fields: versionField,
  lookups: withRound,
  lookupsOf: ({ agreementId }, association) => ({ agreement: supplyAgreementStream(association, agreementId) }),
  allowed: coordinatorsOnly,
  rules: [isNotOrdered, isNotBusy, isNewestVersion],
  decide: ({ association }, round, known) => {
    const { approved: approvedVersion } = requireExisting(known.agreement.state);
    if (!approvedVersion) return refuse(refusal('AGREEMENT_ENDED'));
    const lists = lookUpLists(known, association, [...listComparedListIds(round), approvedVersion.priceListId]);
    const newerPricesRefusal = takingRefusal(round, approvedVersion, lists);
    if (newerPricesRefusal) return refuse(newerPricesRefusal);
    const data = buildPricesChanged(round, approvedVersion, lists);
    return accept<RoundEvent>(
      { type: 'RoundPricesChanged', data },
      ...repricingEvents(withNewerPrices(round, data), lists),
    );
  },
});

const answerFields = {
  version: described(versionNumberSchema, 'The round’s `version` whose prices the member has seen.'),
  accepts: described(
    listSchema(articleCodeSchema, 200),
    'The codes of the waiting lines that the member orders at the new prices. The others drop out.',
  ),
};
export type PriceAnswer = FieldValues<typeof answerFields> & Pick<Basket, 'enterpriseId'>;
type AnswerRule = RoundRule<PriceAnswer, MemberLookups>;

/** The member's basket with the waiting lines that it accepts. */
export function linesAfterAnswer({ baskets }: Round, { enterpriseId, accepts }: PriceAnswer): BasketLine[] {
  const basket = baskets.get(enterpriseId);
  const acceptedLines = linesAwaitingYes(basket).filter(({ article }) => accepts.includes(article));
  return [...(basket?.lines ?? []), ...acceptedLines.map(asLine)];
}

const namesWaitingLines: AnswerRule = (round, { data }, known) => {
  const waitingCodes = linesAwaitingYes(round.baskets.get(data.enterpriseId)).map(({ article }) => article);
  if (waitingCodes.length === 0) return refusal('NO_LINE_WAITS');
  return (
    findFirstRefusal(data.accepts, (code, index) =>
      waitingCodes.includes(code) ? undefined : refusal('LINE_DOES_NOT_WAIT', { code, field: `accepts.${index}` }),
    ) ?? basketRefusal(round, articlesOf(known), linesAfterAnswer(round, data))
  );
};

/**
 * If the member accepts lines, the most that its basket can then cost must be within the delegate's mandate. Declining
 * all lines adds nothing to the basket, so it needs no such check.
 */
const isCoveredByMandate: AnswerRule = (round, command, known) => {
  const limit = () => new Decimal(basketLimit(round, articlesOf(known), linesAfterAnswer(round, command.data)));
  return command.data.accepts.length > 0 ? isWithinMandate('COMMIT', limit)(round, command, known) : undefined;
};

const isMember: AnswerRule = (round, command, known) => requiresMembership(command, round, known);

export const AnswerNewPrices = memberRoundCommand({
  type: 'AnswerNewPrices',
  description:
    'A member says which of its waiting lines it orders at the round’s new prices. It can do so until the order is placed, also after the deadline. It takes two people unless the member’s own delegate does it.',
  fields: answerFields,
  mandate: 'COMMIT',
  // With `binds`, an answer from a signed paper waits for a second person. With SAME_MATTER, a new answer rejects only
  // the member's earlier answers that still wait, and none of its other papers.
  binds: true,
  replacesUnconfirmed: 'SAME_MATTER',
  lookupsOf: (round, association, data) =>
    isWaivedByRecord(round) ? withAccount(association, round.roundId, data) : {},
  rules: [isMember, isNotOrdered, isNotBusy, isAtShownPrices, namesWaitingLines, isCoveredByMandate],
  decide: ({ now, data }, round, known) =>
    accept(basketSetEvent(round, { ...data, lines: linesAfterAnswer(round, data) }, now, known)),
});
