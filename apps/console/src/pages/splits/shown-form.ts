// Prepares the form in which a member splits an expense: a new one, or the one that was sent, with the members that
// were searched for.
import { compact, intersection, uniq, uniqBy } from 'es-toolkit';
import type { Refusal } from '@jointly/console-contract';
import { idsOf } from '@jointly/kernel';
import { readText } from '../../forms/form-text';
import { refuse } from '../../forms/refuse';
import { toForm } from '../../forms/requests';
import type { loadMemberNames } from '../../parts/pickers/member-names';
import { loadLatestSplits, type LatestSplits } from '../../parts/splits/latest';
import type { Firm, MemberVisit } from '../../visit';
import { toTypedForm, type OwnSplit } from './earlier';
import { hasFigure, mostRowsInForm, readRows, toBlankRow, withRows, type TypedRow } from './typed';

/** `firm` is the member that paid. `members` finds members by name, and `presentIds` lists those that have not left. */
export interface Setting extends Awaited<ReturnType<typeof loadMemberNames>> {
  readonly firm: Firm;
  readonly corrected: OwnSplit | undefined;
}

const mostListedMembers = 15;
const mostPartners = 8;
const mostSearchedNames = 30;

export const needsSearch = ({ presentIds }: Setting): boolean => presentIds.length > mostListedMembers;

/** A rejected split is sent again as a new one. */
export const findReplacedId = ({ corrected }: Setting) => (corrected?.phase === 'REJECTED' ? undefined : corrected?.id);

const withMembers = (rows: readonly TypedRow[], ids: readonly string[]): TypedRow[] =>
  uniqBy([...rows, ...ids.map(toBlankRow)], ({ id }) => id).slice(0, mostRowsInForm);

/** Lists the members in the firm's own recent splits, and those whose splits the firm has confirmed. */
function listPartners({ own, shared }: LatestSplits): string[] {
  const named = own.flatMap(({ parts }) => parts.map(({ enterprise }) => enterprise?.id));
  const payers = shared.filter(({ part }) => part.answer === 'CONFIRMED').map(({ split }) => split.splitBy);
  return uniq(compact([...named, ...payers]));
}

/** A small group is listed whole. A larger one begins with the member's recent partners. */
export async function beginForm(
  visit: MemberVisit,
  setting: Setting,
  earlier: OwnSplit | undefined,
): Promise<FormData> {
  const { format } = visit;
  const { firm, presentIds, corrected } = setting;
  const latest = await loadLatestSplits(visit, firm);
  const form = earlier
    ? toTypedForm(visit, earlier, Boolean(corrected))
    : toForm([['payTo', latest.own[0]?.payTo ?? '']]);
  form.set('do', 'splitExpense');
  form.set('enterpriseId', firm.id);
  form.set('happenedAt.start', format.field(corrected?.happenedAt ?? format.now));
  const replacedId = findReplacedId(setting);
  if (replacedId) form.set('corrects', replacedId);
  // `earlier` is corrected or copied. A correction keeps all its rows, and a copy drops the members that have left.
  const rows = earlier
    ? readRows(form).filter(({ id }) => corrected ?? presentIds.includes(id))
    : [{ ...toBlankRow(firm.id), isTicked: true }];
  const offeredIds = needsSearch(setting)
    ? intersection(listPartners(latest), presentIds).slice(0, mostPartners)
    : presentIds;
  return withRows(form, withMembers(rows, [firm.id, ...offeredIds]));
}

/** A whole name or a member's number comes first, so that longer names can't crowd it out. */
const findMembers = ({ members, presentIds }: Setting, name: string): string[] =>
  intersection(compact([members.findId(name), ...idsOf(members.suggest(name))]), presentIds);

/** The matches replace the unticked rows. Only the names that nobody has stay in the search field. */
function search(typed: FormData, setting: Setting): FormData {
  const names = compact(
    readText(typed, 'search')
      .split(/[,;]/, mostSearchedNames)
      .map((name) => name.trim()),
  );
  if (names.length === 0) return typed;
  const keptRows = readRows(typed).filter((row) => row.isTicked || hasFigure(row) || row.id === setting.firm.id);
  const matches = names.map((name) => findMembers(setting, name));
  const form = withRows(typed, withMembers(keptRows, matches.flat()));
  form.set('search', names.filter((_, index) => matches[index]?.length === 0).join(', '));
  return form;
}

/** Returns the form with the reasons to show in it. A refused form keeps its rows, since refusals name their places. */
export function prepareForm({ refused }: MemberVisit, typed: FormData, setting: Setting) {
  if (refused) return { form: typed, reasons: refused.reasons };
  const form = search(typed, setting);
  const unknownNames = readText(form, 'search').trim();
  const reasons: Refusal[] = [];
  if (unknownNames) reasons.push(refuse('SPLIT_NO_MATCH', 'search', { typed: unknownNames }));
  if (form.has('lostFiles')) reasons.push(refuse('ATTACHMENT_LOST', 'evidence'));
  return { form, reasons };
}
