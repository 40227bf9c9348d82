// Builds an auditor's tables about one member or joint action (the `subject`) on a day: its totals, and the parts that
// they consist of. A member has one part for each joint action, and a joint action one for each member. `wording` has
// the figures of the audited file (`timeline`) and the translations (`t`).
import { formatMoney } from '@jointly/kernel';
import type { Subject } from '../facts';
import { savingTerms, unavailable, type FigureRow } from '../moment';
import type { DayParts } from '../timeline';
import { describeLimits, describeMoment, listFigureColumns, listPartColumns, nameSubject, toPart } from './table';
import type { FigureTable, Wording } from './table';
import { tabulateTrust } from './trust';

export function tabulateOwnFigures(wording: Wording, day: string, subject: Subject): FigureTable[] {
  const { t, timeline } = wording;
  const figures = timeline.partsOn(day, subject);
  const totals = {
    id: 'totals',
    title: t('timeline.table.totals'),
    notes: [describeMoment(wording, figures), ...describeLimits(wording, figures.upTo)],
    columns: [t('timeline.figure'), figures.day],
    rows: listFigureColumns(wording, subject).map(({ label, read }) => ({ cells: [label, read(figures.total)] })),
  };
  const trust = subject.memberId && !subject.actionId ? [tabulateTrust(wording, day, subject.memberId)] : [];
  if (figures.parts.length === 0) return [totals, ...trust];
  return [totals, ...trust, tabulateParts(wording, figures, subject), ...tabulateSavings(wording, figures, subject)];
}

function tabulateParts(wording: Wording, figures: DayParts, subject: Subject): FigureTable {
  const { t } = wording;
  const columns = listPartColumns(wording);
  return {
    id: 'parts',
    title: t(subject.actionId ? 'timeline.table.byMember' : 'timeline.table.byAction'),
    notes: [describeMoment(wording, figures)],
    columns: [t('timeline.name'), ...columns.map(({ label }) => label)],
    // A part is stated as a change from nothing, so `after` has its figures on this day.
    rows: figures.parts.map(({ after, entries }) => ({
      subject: toPart(after, subject),
      entries,
      cells: [nameSubject(wording, toPart(after, subject)), ...columns.map(({ read }) => read(after))],
    })),
  };
}

/**
 * Shows the terms from which each saving follows, such as a cost alone of 120 and a cost together of 100. Terms that
 * are zero everywhere are left out.
 */
function tabulateSavings(wording: Wording, figures: DayParts, subject: Subject): FigureTable[] {
  const { t, outline } = wording;
  const parts = figures.parts.flatMap(({ after }) => toSaving(after) ?? []);
  const terms = savingTerms.filter((term) => parts.some((part) => part.terms[term].minor !== 0));
  if (terms.length === 0) return [];
  const rows = parts.map((part) => {
    const amounts = [...terms.map((term) => part.terms[term]), part.saved];
    const cells = amounts.map((amount) => ({ amount: formatMoney(amount) }));
    return { cells: [nameSubject(wording, toPart(part, subject)), ...cells] };
  });
  const labels = [
    ...terms.map((term) => t(`timeline.term.${term}`)),
    t('timeline.saved', { currency: outline.currency }),
  ];
  const notes = [describeMoment(wording, figures), t('timeline.aboutSavings')];
  return [{ id: 'savings', title: t('timeline.table.savings'), notes, columns: [t('timeline.name'), ...labels], rows }];
}

function toSaving({ terms, saved, memberId, actionId }: FigureRow) {
  if (terms === unavailable || saved === unavailable) return undefined;
  return savingTerms.some((term) => terms[term].minor !== 0) ? { terms, saved, memberId, actionId } : undefined;
}
