// The pages that show the bills behind a member's figures: one for its dues, and one for each joint action.
import { Card, Facts } from '../../components';
import type { PageContent } from '../../frame';
import { folders } from '../../parts/joint-actions/folders';
import { isAboveZero, isZero } from '../../parts/money/amounts';
import { withHeader } from '../../parts/page-content';
import { Calculation, EstimateCard, isCompared } from '../../parts/results/calculation';
import { noteRecorded } from '../../parts/results/recorded';
import { joinWithDots } from '../../texts/join';
import type { MemberVisit, Visit } from '../../visit';
import { BillTable } from './bills';
import { loadBills } from './bills.query';
import type { ActionRow, Benefits } from './query';

const buildHeader = ({ t, format, linkTo }: MemberVisit, { enterprise }: Benefits, title: string, note?: string) =>
  ({
    back: [linkTo('benefits', enterprise.id), t('benefits.title')],
    title,
    note: joinWithDots(format.name(enterprise), note),
    isNarrow: true,
  }) as const;

/** Lists what the member paid or earned in a recorded action that posted nothing. */
const listSettledOutside = ({ t }: Visit, { account }: ActionRow) =>
  (['paidOutside', 'earnedOutside'] as const).flatMap((name) =>
    account && !isZero(account[name]) ? [[t(`benefits.settled.${name}`), account[name]] as const] : [],
  );

const noJointAction = null;

export const duesPage = async (visit: MemberVisit, benefits: Benefits): Promise<PageContent> =>
  withHeader(
    buildHeader(visit, benefits, visit.t('benefits.dues')),
    <BillTable of={await loadBills(visit, benefits.enterprise.id, noJointAction)} heading="DUES" />,
  );

export async function actionPage(visit: MemberVisit, benefits: Benefits, id: string): Promise<PageContent | undefined> {
  const { t, linkTo } = visit;
  const { enterprise, byAction } = benefits;
  const row = byAction.find(({ action }) => action?.id === id);
  if (!row?.action) return undefined;
  const bills = await loadBills(visit, enterprise.id, id);
  const outside = listSettledOutside(visit, row);
  // Only a bulk purchase has a page that explains the prices behind a saving.
  const isExplained = row.kind === 'BULK_PURCHASE' && row.action.__typename !== 'RecordedAction' && isCompared(row);
  const href = isExplained ? linkTo('why', id, enterprise.id) : linkTo(folders[row.action.__typename], id);
  return withHeader(
    buildHeader(visit, benefits, row.action.title, noteRecorded(visit, row.action)),
    <>
      {isCompared(row) && (
        <Card title={t('results.calculation')}>
          <Calculation of={row} label={t('saving.saved')} />
          {row.kind === 'SHARED_ASSET' && <small>{t('benefits.equipmentHelp')}</small>}
          {isAboveZero(row.account?.writtenOff) && <small>{t('benefits.writtenOffHelp')}</small>}
        </Card>
      )}
      <EstimateCard of={row} />
      {outside.length > 0 && (
        <Card>
          <Facts of={outside} />
        </Card>
      )}
      {(['BILLED', 'EARNED', 'INVESTED', 'DIVIDENDS'] as const).map((heading) => (
        <BillTable of={bills} heading={heading} results={row} />
      ))}
      <a href={href}>{t(isExplained ? 'benefits.seePrices' : 'benefits.seeAction')}</a>
    </>,
  );
}
