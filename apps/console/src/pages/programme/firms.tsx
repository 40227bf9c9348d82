// Each member firm reports its jobs, sales and good practices once a year. This page has the form for a report, the
// reports so far, and the cluster's totals. Once the totals of a year are published, its reports can't be changed.
import { orThrow } from '@jointly/kernel';
import { Card, CheckboxList, Columns, Facts, Form, Input, MenuForm, Notice, Row, Table, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, withParameter, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { membersByName } from '../../parts/pickers/members-by-name';
import { firmsDocument, type FirmReport, type FirmTotals } from './firms.query';
import { ClusterHeader, mayPlan, type ChosenCluster } from './header';
import { describeBasis } from '../../parts/programme/target-texts';
import { readChoice } from '../../address/parameters';

const headcounts = ['jobs', 'women', 'young'] as const;
const amounts = ['sales', 'exports'] as const;
export const practices = [
  'WRITTEN_CONTRACTS',
  'SOCIAL_INSURANCE',
  'SAFETY',
  'EQUAL_PAY',
  'NO_CHILD_LABOUR',
  'SAVING_ENERGY',
  'SAVING_WATER',
  'RECYCLING',
  'SAFE_CHEMICALS',
] as const;

function ReportFields({ report }: { readonly report?: FirmReport | undefined }) {
  const { t, who } = useMemberVisit();
  const { currency } = orThrow(who.association, 'the association');
  return (
    <>
      {headcounts.map((name) => (
        <Input name={name} label={t(`programme.firmFigures.${name}`)} value={report?.[name]} />
      ))}
      {amounts.map((name) => (
        <Input
          name={name}
          label={`${t(`programme.firmFigures.${name}`)}, ${currency}`}
          currency={currency}
          value={report?.[name]}
          expected={null}
        />
      ))}
      <CheckboxList
        name="practices"
        label={t('programme.firms.practices')}
        options={t.labels('programme.practices', practices)}
        ticked={report?.practices}
      />
    </>
  );
}

export function Totals({ of: totals }: { readonly of: FirmTotals }) {
  const visit = useVisit();
  const { t, format } = visit;
  const describeTotal = (name: keyof FirmTotals['answers']): string => {
    const total = totals[name];
    if (total === null) return t('programme.firms.withheld');
    const figure = typeof total === 'number' ? format.number(total) : format.money(total);
    const basis = describeBasis(visit, { firms: totals.answers[name], members: totals.members });
    return `${figure} (${basis})`;
  };
  const figures = [...headcounts, ...amounts].map(
    (name) => [t(`programme.firmFigures.${name}`), describeTotal(name)] as const,
  );
  const adoptedPractices = totals.practices.map(({ practice, firms: adopters }) => {
    const share = t('results.share', { k: adopters, n: totals.firms });
    return [t(`programme.practices.${practice}`), share] as const;
  });
  return (
    <Card
      title={t('programme.firms.totalsOf', { year: String(totals.year) })}
      note={t('programme.firms.reported', { count: totals.firms })}
    >
      <Facts of={[...figures, ...adoptedPractices]} />
      <small>{t('programme.firms.final')}</small>
    </Card>
  );
}

interface YearProps {
  readonly values: { readonly clusterId: string; readonly year: number };
  readonly reports: readonly FirmReport[];
}

function OwnReport({ values: clusterAndYear, reports, enterpriseId }: YearProps & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const values = { ...clusterAndYear, enterpriseId };
  const report = reports.find(({ enterprise }) => enterprise?.id === enterpriseId);
  const title = t('programme.firms.yours', { year: String(values.year) });
  return (
    <Card title={title} note={t('programme.firms.whoSees')}>
      <Form mutation="reportFirmFigures" values={values} submit={t('programme.firms.send')}>
        <ReportFields report={report} />
      </Form>
      {report && (
        <MenuForm
          mutation="withdrawFirmReport"
          values={values}
          isDangerous
          note={title}
          title={t('programme.firms.withdraw')}
        />
      )}
    </Card>
  );
}

/**
 * The forms with which a coordinator corrects or withdraws a firm's report, from a paper that the firm gave.
 * `RecordedFigure` is a hidden field with the old figure, so that the change can be shown for confirmation.
 */
function CorrectFromPaper({ values, report }: Pick<YearProps, 'values'> & { readonly report: FirmReport }) {
  const { t } = useVisit();
  const reportValues = { ...values, enterpriseId: report.enterprise?.id, form: 'correct' };
  return (
    <>
      <MenuForm
        title={t('mend.correct')}
        mutation="reportFirmFigures"
        note={String(values.year)}
        values={reportValues}
        submit={t('mend.saveCorrection')}
      >
        <ReportFields report={report} />
        {headcounts.map((name) => report[name] !== null && <RecordedFigure of={`${report[name]}`} path={name} />)}
        {amounts.map(
          (name) =>
            report[name] && (
              <RecordedFigure of={report[name]} path={`${name}.amount`} currency={report[name].currency} />
            ),
        )}
        <Input name="evidence" required />
      </MenuForm>
      <MenuForm
        title={t('mend.withdraw')}
        isDangerous
        mutation="withdrawFirmReport"
        note={String(values.year)}
        values={reportValues}
        submit={t('programme.firms.withdraw')}
      >
        <Input name="evidence" required />
      </MenuForm>
    </>
  );
}

function Reports({ values, reports, mayCorrect }: YearProps & { readonly mayCorrect: boolean }) {
  const { t, format } = useVisit();
  const columns = [...headcounts, ...amounts].map(
    (name) =>
      [name, { label: t(`programme.firmFigures.${name}`), value: (report: FirmReport) => report[name] }] as const,
  );
  const member = {
    label: t('common.member'),
    value: (report: FirmReport) => format.name(report.enterprise),
  };
  return (
    <Table<FirmReport>
      name={t('programme.firms.title')}
      rows={reports}
      hasSearch
      download="firms"
      empty={false}
      columns={{
        member,
        ...Object.fromEntries(columns),
      }}
      menu={mayCorrect && ((report) => <CorrectFromPaper values={values} report={report} />)}
    />
  );
}

interface PublishTotalsProps extends Pick<YearProps, 'values'> {
  /** The members whose report the viewer can enter from a paper. */
  readonly members: readonly Named[];
  readonly reportingFirms: { readonly k: number; readonly n: number };
}

function PublishTotals({ values, members, reportingFirms }: PublishTotalsProps) {
  const { t } = useVisit();
  const reported = reportingFirms.n > 0 && t('programme.firms.reportedSoFar', reportingFirms);
  return (
    <Card title={t('programme.firms.totalsOf', { year: String(values.year) })} note={reported}>
      <Notice>{t('programme.firms.once')}</Notice>
      <Row>
        <MenuForm
          title={t('programme.firms.publish')}
          note={String(values.year)}
          button="plain"
          mutation="publishFirmTotals"
          values={values}
          submit={t('programme.firms.publishForGood')}
        >
          <Notice title={reported}>{t('programme.firms.once')}</Notice>
        </MenuForm>
        {members.length > 0 && (
          <MenuForm
            title={t('programme.firms.fromPaper')}
            note={String(values.year)}
            button="plain"
            mutation="reportFirmFigures"
            values={{ ...values, form: 'new' }}
            submit={t('programme.firms.save')}
          >
            <Input name="enterpriseId" options={members} />
            <ReportFields />
            <Input name="evidence" required />
          </MenuForm>
        )}
      </Row>
    </Card>
  );
}

export async function firmsPage(visit: MemberVisit, cluster: ChosenCluster): Promise<PageContent> {
  const { t, format, firm } = visit;
  const previousYear = Number(format.year(format.now)) - 1;
  const years = [previousYear, previousYear - 1, previousYear - 2];
  const year = readChoice(visit, 'year', years) ?? previousYear;
  const data = await visit.query(firmsDocument, { id: cluster.id, year });
  const { reportingFirms, firmTotals, firmReports: reports } = orThrow(data.cluster, 'the chosen cluster');
  const values = { clusterId: cluster.id, year };
  const totals = firmTotals.find((firmTotal) => firmTotal.year === year);
  const isPublished = totals !== undefined;
  const mayEnterFromPaper = !isPublished && isCoordinator(visit);
  // A report that exists is corrected in its row.
  const hasNoReport = ({ id }: Named) => !reports.some(({ enterprise }) => enterprise?.id === id);
  const members = mayEnterFromPaper ? (await membersByName(visit, cluster.id)).filter(hasNoReport) : [];
  const mayPublish = !isPublished && mayPlan(visit);
  const actsForMember = firm !== undefined;
  const showsReportsTable = !actsForMember || mayEnterFromPaper;
  const tabs = years.map((tabYear) => ({
    href: withParameter(visit, 'year', String(tabYear)),
    label: String(tabYear),
    isCurrent: tabYear === year,
  }));
  const body = (
    <>
      <ClusterHeader cluster={cluster} />
      <Tabs label={t('common.year')} tabs={tabs} />
      <Columns>
        {isPublished && <Totals of={totals} />}
        {!isPublished && actsForMember && <OwnReport values={values} reports={reports} enterpriseId={firm.id} />}
        {mayPublish && reportingFirms && (
          <PublishTotals reportingFirms={reportingFirms} values={values} members={members} />
        )}
      </Columns>
      {showsReportsTable && <Reports values={values} reports={reports} mayCorrect={mayEnterFromPaper} />}
    </>
  );
  return { title: t('programme.firms.title'), body };
}
