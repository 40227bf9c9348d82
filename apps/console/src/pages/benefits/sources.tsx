// The way from a member's bills to its figures.
import { Card, Facts } from '../../components';
import type { PageContent } from '../../frame';
import { folders } from '../../parts/joint-actions/folders';
import { add, isZero, subtract, unlessZero } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';
import { Calculation, isCompared, Unproven } from '../../parts/results/calculation';
import { useVisit, type MemberVisit } from '../../visit';
import { loadBills } from './bills';
import type { ActionRow, Benefits } from './query';

const headerFor = ({ t, format, linkTo }: MemberVisit, { enterprise }: Benefits, title: string) =>
  ({
    back: [linkTo('benefits', enterprise.id), t('benefits.title')],
    title,
    note: format.name(enterprise),
    isNarrow: true,
  }) as const;

export const duesPage = async (visit: MemberVisit, benefits: Benefits): Promise<PageContent> =>
  withHeader(
    headerFor(visit, benefits, visit.t('benefits.dues')),
    await loadBills(visit, benefits.enterprise.id, null),
  );

export async function actionPage(visit: MemberVisit, benefits: Benefits, id: string): Promise<PageContent | undefined> {
  const { t, firm, linkTo } = visit;
  const { enterprise, byAction } = benefits;
  const row = byAction.find(({ action }) => action?.id === id);
  if (!row?.action) return undefined;
  const isExplained = row.kind === 'BULK_PURCHASE' && isCompared(row) && firm?.id === enterprise.id;
  const href = linkTo(isExplained ? 'why' : folders[row.action.__typename], id);
  return withHeader(
    headerFor(visit, benefits, row.action.title),
    <>
      {isCompared(row) && (
        <Card title={t('results.calculation')}>
          <Calculation of={row} label={t('audit.savings.saving')} />
        </Card>
      )}
      <Account of={row} />
      {await loadBills(visit, enterprise.id, id)}
      <a href={href}>{t(isCompared(row) ? 'benefits.seePrices' : 'benefits.seeAction')}</a>
    </>,
  );
}

/** What the account says, and why a part of it is not compared. */
function Account({ of: row }: { readonly of: ActionRow }) {
  const { t } = useVisit();
  const { account, kind } = row;
  if (!account) return null;
  const uncompared = add(subtract(account.billed, row.costTogether), subtract(account.earned, row.incomeTogether));
  const facts = (['billed', 'earned', 'invested', 'dividends', 'unpaid', 'writtenOff'] as const)
    .filter((name) => !isZero(account[name]))
    .map((name) => [t(`benefits.${name}`), account[name]] as const);
  if (facts.length === 0) return <Unproven of={row} />;
  return (
    <Card title={t('benefits.account')}>
      <Facts of={[...facts, [t('benefits.notCompared'), unlessZero(uncompared)]]} />
      {!isZero(uncompared) && kind && kind !== 'CONSORTIUM' && <small>{t(`benefits.leftOut.${kind}`)}</small>}
      {!isZero(account.writtenOff) && <small>{t('benefits.writtenOffHelp')}</small>}
      <Unproven of={row} />
    </Card>
  );
}
