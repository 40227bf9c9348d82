import { mapKeys } from 'es-toolkit';
import { Card, Form, Task, TaskCard } from '../../components';
import type { PageContent } from '../../frame';
import { isViewer, useMemberVisit, withParameter, type MemberVisit } from '../../visit';
import { FindSupplier, searchedSupplier } from '../../parts/pickers/find-supplier';
import { callDocument, type MeetingCallData } from './call.query';
import { MotionField, listMotions } from './motion-fields';
import { withHeader } from '../../parts/page-content';

/** The subjects of motions that the statutes can leave to officers. */
const delegableSubjects = ['ADMIT', 'TRANSFER', 'SPEND', 'CALL_CAPITAL', 'INVEST', 'AWARD', 'BORROW', 'GUARANTEE'];

/** The page on which an officer decides alone what the statutes leave to officers. */
export async function decideAsOfficer(visit: MemberVisit, id: string): Promise<PageContent | undefined> {
  const { t, linkTo, who } = visit;
  const data = await visit.query(callDocument, { id, supplier: searchedSupplier(visit) });
  const isOfficer = data.consortium?.officers.some(({ person }) => isViewer(who, person));
  if (!data.consortium || !isOfficer) return undefined;
  // The rule `OFFICERS_UP_TO` names the amount up to which officers decide on a subject without a meeting.
  const limits = data.consortium.rules.filter(({ rule }) => rule === 'OFFICERS_UP_TO');
  // A limit without a subject applies to every subject that has no limit of its own.
  const findLimit = (subject: string) =>
    limits.find((limit) => limit.subject === subject) ?? limits.find((limit) => !limit.subject);
  const hasBudget = Boolean(data.consortium.spending?.budget);
  const mayDecide = (subject: string): boolean => {
    if (subject === 'SPEND' && hasBudget) return true;
    return delegableSubjects.includes(subject) && Number(findLimit(subject)?.value) > 0;
  };
  const motions = listMotions(visit, data).filter(({ values }) => mayDecide(values.subject));
  const title = t('consortium.decide.title');
  const back = linkTo('consortia', id);
  const note = t('consortium.decide.help');
  const toKey = (values: object) => Object.values(values).join('-');
  const chosen = motions.find(
    ({ values }) => motions.length === 1 || toKey(values) === visit.address.searchParams.get('motion'),
  );
  return withHeader(
    { back: [back, data.consortium.title], title, note, isNarrow: true },
    chosen ? (
      <DecisionForm consortiumId={id} motion={chosen} choices={data} />
    ) : (
      <TaskCard empty={false}>
        {motions.map(({ label, values }) => (
          <Task title={label} href={withParameter(visit, 'motion', toKey(values))} />
        ))}
      </TaskCard>
    ),
  );
}

interface DecisionFormProps {
  readonly consortiumId: string;
  readonly motion: ReturnType<typeof listMotions>[number];
  readonly choices: MeetingCallData;
}

function DecisionForm({ consortiumId, motion: { label, values, fields }, choices }: DecisionFormProps) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card title={label}>
      <FindSupplier of={choices.suppliers} />
      <Form
        mutation="makeOfficerDecision"
        then={linkTo('consortia', consortiumId, 'activity')}
        cancel={linkTo('consortia', consortiumId)}
        submit={t('consortium.decide.submit')}
        values={{ consortiumId, ...mapKeys(values, (_, name) => `motion.${name}`) }}
      >
        {fields.map((field) => (
          <MotionField field={field} row="motion." of={choices} />
        ))}
      </Form>
    </Card>
  );
}
