// Figures by firm: a member's report of a year, the reports so far, and the published totals.
import { Card, CheckboxList, Columns, Facts, FoldedForm, Form, Input, Notice, Table, Tabs } from '../../components';
import type { PageContent } from '../../frame';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useVisit, withParameter, isCoordinator, useMemberVisit, type MemberVisit } from '../../visit';
import { membersByName } from '../../parts/pickers/members-by-name';
import { firmsDocument, type FirmReport, type FirmTotals } from './firms.query';
import { ClusterHeader, mayPlan, type Chosen } from './header';
import { describeBasis } from './targets';

const people = ['jobs', 'women', 'young'] as const;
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
  const { currency } = who.association!;
  return (
    <>
      {people.map((name) => (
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

export function Totals({ of }: { readonly of: FirmTotals }) {
  const visit = useVisit();
  const { t, format } = visit;
  const figures = [...people, ...amounts].map((name) => {
    const total = of[name];
    const basis = describeBasis(visit, { ...of, firms: of.answers[name] });
    const text = total !== null && (typeof total === 'number' ? format.number(total) : format.money(total));
    return [t(`programme.firmFigures.${name}`), text ? `${text} (${basis})` : t('programme.firms.withheld')] as const;
  });
  const adopted = of.practices.map(
    ({ practice, firms: k }) => [t(`programme.practices.${practice}`), t('results.share', { k, n: of.firms })] as const,
  );
  return (
    <Card
      title={t('programme.firms.totalsOf', { year: String(of.year) })}
      note={t('programme.firms.reported', { count: of.firms })}
    >
      <Facts of={[...figures, ...adopted]} />
      <small>{t('programme.firms.final')}</small>
    </Card>
  );
}

interface YearProps {
  readonly values: { readonly clusterId: string; readonly year: number };
  readonly reports: readonly FirmReport[];
}

function OwnReport({ values: ofYear, reports, enterpriseId }: YearProps & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const values = { ...ofYear, enterpriseId };
  const report = reports.find(({ enterprise }) => enterprise?.id === enterpriseId);
  return (
    <Card title={t('programme.firms.yours', { year: String(values.year) })} note={t('programme.firms.whoSees')}>
      <Form mutation="reportFirmFigures" values={values} submit={t('programme.firms.send')}>
        <ReportFields report={report} />
      </Form>
      {report && (
        <Form mutation="withdrawFirmReport" values={values} submit={t('programme.firms.withdraw')} look="plain" />
      )}
    </Card>
  );
}

function CorrectFromPaper({ values, report }: Pick<YearProps, 'values'> & { readonly report: FirmReport }) {
  const { t } = useVisit();
  const ofReport = { ...values, enterpriseId: report.enterprise?.id, form: 'correct' };
  return (
    <>
      <FoldedForm
        title={t('mend.correct')}
        mutation="reportFirmFigures"
        values={ofReport}
        submit={t('mend.saveCorrection')}
        look="plain"
      >
        <ReportFields report={report} />
        {people.map((name) => report[name] !== null && <RecordedFigure of={`${report[name]}`} path={name} />)}
        {amounts.map(
          (name) =>
            report[name] && (
              <RecordedFigure of={report[name]} path={`${name}.amount`} currency={report[name].currency} />
            ),
        )}
        <Input name="evidence" required />
      </FoldedForm>
      <FoldedForm
        title={t('mend.withdraw')}
        mutation="withdrawFirmReport"
        values={ofReport}
        submit={t('programme.firms.withdraw')}
        look="plain"
      >
        <Input name="evidence" required />
      </FoldedForm>
    </>
  );
}

function Reports({ values, reports, mayCorrect }: YearProps & { readonly mayCorrect: boolean }) {
  const { t, format } = useVisit();
  const columns = [...people, ...amounts].map(
    (name) => [name, { label: t(`programme.firmFigures.${name}`), value: (one: FirmReport) => one[name] }] as const,
  );
  const member = {
    label: t('common.member'),
    value: (one: FirmReport) => format.name(one.enterprise),
  };
  return (
    <Table
      name={t('programme.firms.title')}
      rows={reports}
      hasSearch
      download="firms"
      empty={false}
      columns={{
        member,
        ...Object.fromEntries(columns),
        mend: mayCorrect && {
          label: t('mend.correct'),
          cell: (report: FirmReport) => <CorrectFromPaper values={values} report={report} />,
          place: 'end',
        },
      }}
    />
  );
}

export async function firms(visit: MemberVisit, cluster: Chosen): Promise<PageContent> {
  const { t, format, address, firm } = visit;
  const years = [1, 2, 3].map((ago) => Number(format.field(format.now).slice(0, 4)) - ago);
  const year = years.find((one) => String(one) === address.searchParams.get('year')) ?? years[0]!;
  const {
    declined,
    firmTotals,
    firmReports: reports,
  } = (await visit.query(firmsDocument, { id: cluster.id, year })).cluster!;
  const values = { clusterId: cluster.id, year };
  const seesTotals = declined !== null;
  const totals = firmTotals.find((firmTotal) => firmTotal.year === year);
  const members = !totals && isCoordinator(visit) ? await membersByName(visit, cluster.id) : undefined;
  const tabs = years.map((one) => ({
    href: withParameter(visit, 'year', String(one)),
    label: String(one),
    isCurrent: one === year,
  }));
  const body = (
    <>
      <ClusterHeader cluster={cluster} seesTotals={seesTotals} />
      <Tabs label={t('common.year')} tabs={tabs} />
      <Columns>
        {totals && <Totals of={totals} />}
        {!totals && firm && <OwnReport values={values} reports={reports} enterpriseId={firm.id} />}
        {!totals && seesTotals && mayPlan(visit) && (
          <Card title={t('programme.firms.totalsOf', { year: String(year) })}>
            <Notice>{t('programme.firms.once')}</Notice>
            <FoldedForm
              title={t('programme.firms.publish')}
              mutation="publishFirmTotals"
              values={values}
              submit={t('programme.firms.publishForGood')}
            />
            {members && (
              <FoldedForm
                title={t('programme.firms.fromPaper')}
                mutation="reportFirmFigures"
                values={{ ...values, form: 'new' }}
                submit={t('programme.firms.save')}
              >
                <Input name="enterpriseId" options={members} />
                <ReportFields />
                <Input name="evidence" required />
              </FoldedForm>
            )}
          </Card>
        )}
      </Columns>
      {(!firm || members) && <Reports values={values} reports={reports} mayCorrect={members !== undefined} />}
    </>
  );
  return { title: t('programme.firms.title'), body };
}
