// How hand-outs and returned empties change the state of a round. Each entry names the person who recorded it (`by`)
// until it is billed, because that person must not bill it. Empties are returned packaging, such as crates.
// `withFigureRecorder` also notes the person for each article whose figures the entry changes.
import { Map } from 'immutable';
import { ifSet, type EnterpriseId, type Money, type PersonId, type RecordedEvent } from '@jointly/kernel';
import type { RoundData } from './events';
import type { ArticleQuantity } from './events/billing';
import { withFigureRecorder } from './extras/folds';
import { getTakenQuantity } from './rules/quantities';
import type { HandedOut, Round } from './state';

/** The hand-outs or the empties of a round, by member and article. */
type Entries = Round['handOuts'];

export const byArticle = <Line extends { readonly article: string }>(lines: readonly Line[]) =>
  Map(lines.map((line) => [line.article, line]));

/** A member that takes goods without having ordered gets an empty basket with the next number. */
export function withTaker(round: Round, enterpriseId: EnterpriseId): Round {
  const earlierNumber = round.baskets.get(enterpriseId)?.number ?? 0;
  const hasNumberedBasket = earlierNumber > 0;
  if (hasNumberedBasket) return round;
  const number = round.numbered + 1;
  const baskets = round.baskets.set(enterpriseId, { enterpriseId, number, lines: [], goods: 0, limit: 0 });
  return { ...round, baskets, numbered: number };
}

/** Stores what a member took. An `unsigned` quantity is the part that the member neither ordered nor signed for. */
export function withHandOut(round: Round, data: RoundData<'RoundGoodsHandedOut'>, by: PersonId): Round {
  const { enterpriseId, lines } = data;
  const unsignedByArticle = byArticle(data.unsigned ?? []);
  const newEntries = byArticle(lines).map(({ article, quantity }): HandedOut => ({
    quantity,
    by,
    ...ifSet({ unsigned: unsignedByArticle.get(article)?.quantity }),
  }));
  const handOuts = round.handOuts.update(enterpriseId, (earlier) => earlier?.merge(newEntries) ?? newEntries);
  const changedLines = lines.filter(
    ({ article, quantity }) => quantity !== getTakenQuantity(round, enterpriseId, article),
  );
  const changedCodes = [...byArticle(changedLines).keys()];
  return withFigureRecorder({ ...round, handOuts, isUnbilled: true }, changedCodes, by);
}

/** The person who approves empties has not counted them, and so can still bill them. */
export const findRecorder = (
  { recordedById }: RoundData<'RoundEmptiesReturned'>,
  { actor, command }: RecordedEvent['metadata'],
): PersonId => (command === 'ApproveRecordRoundEmpties' ? (recordedById ?? actor) : actor);

export function withEmpties(round: Round, data: RoundData<'RoundEmptiesReturned'>, by: PersonId): Round {
  const { enterpriseId, lines, isCorrection } = data;
  const newEntries = byArticle(lines).map(({ quantity }): HandedOut => ({ quantity, by, ...ifSet({ isCorrection }) }));
  const empties = (round.empties ?? Map()).update(enterpriseId, (earlier) => earlier?.merge(newEntries) ?? newEntries);
  // `extras` are the articles that are not on the price list, or have another price.
  const unlistedCodes = [...newEntries.keys()].filter((code) => round.extras?.has(code));
  const beyondDeposits =
    data.beyondDeposits && (round.beyondDeposits ?? Map<EnterpriseId, Money>()).set(enterpriseId, data.beyondDeposits);
  const withRecorder = withFigureRecorder(withTaker(round, enterpriseId), unlistedCodes, by);
  return { ...withRecorder, empties, ...ifSet({ beyondDeposits }), isUnbilled: true };
}

/** The person who confirms entries becomes their recorder, so that the first recorder can bill them. */
export function withConfirmation(round: Round, data: RoundData<'RoundHandOutConfirmed'>, by: PersonId): Round {
  const replaceRecorder = (entries: Entries, confirmedLines: readonly ArticleQuantity[]): Entries => {
    const confirmedByArticle = byArticle(confirmedLines);
    return entries.update(data.enterpriseId, (lines) =>
      lines?.map((line, code) => (confirmedByArticle.has(code) ? { ...line, by } : line)),
    );
  };
  return {
    ...round,
    handOuts: replaceRecorder(round.handOuts, data.lines),
    ...(round.empties && { empties: replaceRecorder(round.empties, data.empties) }),
  };
}

/** Marks entries as billed by removing their recorders. */
export const asBilled = (entries: Entries) => entries.map((lines) => lines.map(({ by: _by, ...line }) => line));
