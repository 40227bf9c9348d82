// The tabs below the main figures of the results page. They break the results down by action, member, kind or month.
import { withQuery } from '../../address/with-query';
import { Tabs } from '../../components';
import { useMemberVisit, type MemberVisit } from '../../visit';
import { AssociationsPart, ByAction, ByKind, ByMember, ByMonth, type BreakdownProps } from './tables';
import { noFirm } from '../../address/no-firm';

const tables = { actions: ByAction, members: ByMember, kinds: ByKind, months: ByMonth };
const names = Object.keys(tables) as (keyof typeof tables)[];

/** Links to another part of the results, with the same period and filters. */
export function linkToPart({ address, linkAs }: MemberVisit, ...part: string[]): string {
  const choices = [...address.searchParams].filter(([name]) => ['from', 'until', 'cluster', 'kind'].includes(name));
  // A link without a firm shows the page to the viewer as an officer.
  return withQuery(linkAs(noFirm, 'results', ...part), Object.fromEntries(choices));
}

export function Breakdown({ part, ...props }: BreakdownProps & { readonly part: string | undefined }) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  // An address without a tab can still ask for the members' table, as programs do with `?members.download=csv`.
  const usual = /[?&]members\./.test(address.search) ? 'members' : 'actions';
  const chosen = names.find((name) => name === part) ?? usual;
  const ChosenTable = tables[chosen];
  const tabs = names.map((name) => ({
    label: t(`results.tabs.${name}`),
    href: `${name === 'actions' ? linkToPart(visit) : linkToPart(visit, name)}#breakdown`,
    isCurrent: name === chosen,
  }));
  return (
    <>
      <div id="breakdown" class="no-print">
        <Tabs label={t('results.tabs.label')} tabs={tabs} />
      </div>
      <ChosenTable {...props} />
      {chosen === 'members' && <AssociationsPart {...props} />}
    </>
  );
}
