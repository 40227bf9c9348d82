// An auditor's permit can be limited to a period. This file prints the figures of that period as they were `recomputed`
// from the exported events, and compares each with the figure that the server has `shown`. Earlier events are hidden
// from the auditor, so the calculation starts from opening values that the server has `given`.
import { describeBacking, formatCompared, isOfParty, type ComparedFigure, type RecomputedPeriod } from '@jointly/audit';
import { translatorFor } from '@jointly/languages';

const labels: Readonly<Record<ComparedFigure['figure'], string>> = {
  saved: 'Saved',
  membersSaved: 'Saved before the association’s costs',
  participants: 'Members that took part',
  members: 'Members',
  actions: 'Joint actions with a part taken',
  kept: 'Commitments kept on time',
  due: 'Commitments with a result',
  balance: 'Balance',
};

export function periodHeading({ start, asOf, given }: RecomputedPeriod): string {
  const heading = `Recomputed from what was recorded from ${start ?? 'the founding'} to ${asOf}`;
  if (start === null) return `${heading}:`;
  const opening = `balances: ${given.balances}, joint actions: ${given.actions}, commitments: ${given.commitments}`;
  return `${heading}. The server’s opening values were taken as given (${opening}):`;
}

export const figuresInWords = ({ figures, currency }: RecomputedPeriod): string[] =>
  figures.map((compared) => describeComparison(compared, currency));

function describeComparison(compared: ComparedFigure, currency: RecomputedPeriod['currency']): string {
  const { figure, of: subject, opening, recomputed, shown } = compared;
  const format = (value: number) => formatCompared(compared, value, currency);
  const label = subject ? `${labels[figure]}, ${subject}` : labels[figure];
  const openingNote = opening ? ` (opening ${format(opening)})` : '';
  const sentence = `  ${label}: ${format(recomputed)}${openingNote}.`;
  if (shown === null) return sentence;
  if (shown === recomputed) return `${sentence} The server agrees.`;
  return `${sentence} The server shows ${format(shown)}, which differs by ${format(shown - recomputed)}.`;
}

export const backingInWords = ({ backing }: Pick<RecomputedPeriod, 'backing'>): string[] =>
  describeBacking(backing, translatorFor('en')).map((line) => `  ${line}`);

/**
 * Returns the lines of the report. The figure of a single member or supplier is listed only if the server's differs.
 */
export function periodInWords(period: RecomputedPeriod): string[] {
  const isListed = ({ of, shown, recomputed }: ComparedFigure) => !isOfParty({ of }) || shown !== recomputed;
  const figures = period.figures.filter(isListed);
  const unlisted = period.figures.length - figures.length;
  return [
    periodHeading(period),
    ...figuresInWords({ ...period, figures }),
    ...(unlisted > 0
      ? [`  The server agrees on ${unlisted} figures of single members and suppliers. --json lists them.`]
      : []),
    ...(figures.some(({ figure }) => figure === 'saved') ? backingInWords(period) : []),
  ];
}
