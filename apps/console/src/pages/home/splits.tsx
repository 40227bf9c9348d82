// Splits send no reminders, so Home asks for the member's answer and says how its own splits stand.
import { daysAfter, type Instant } from '@jointly/kernel';
import { Button, Card, Input, MenuForm, MutationForm, RestsOn, Row, Task, TaskCard } from '../../components';
import { add } from '../../parts/money/amounts';
import { loadLatestSplits, type LatestSplit, type LatestSplits } from '../../parts/splits/latest';
import { useMemberVisit, type Firm, type MemberVisit, type Visit } from '../../visit';

const mostOwnSplits = 3;
const daysOnHome = 14;

/** It asks about one split at a time, the oldest first. The member's tasks list the others. */
export async function loadSplits(visit: MemberVisit) {
  const { t, format, firm, linkAs } = visit;
  if (!firm) return null;
  const { own, shared } = await loadLatestSplits(visit, firm);
  const question = shared.findLast(({ part }) => part.answer === 'NONE' && (part.objectionEndsAt ?? '') > format.now);
  const lines = own.flatMap((split) => {
    const note = describeOwnSplit(visit, split);
    return note ? [<Task title={split.title} href={linkAs(firm.id, 'recorded', split.id)} note={note} />] : [];
  });
  return (
    <>
      {question && <ShareQuestion {...question} firm={firm} />}
      {lines.length > 0 && (
        <TaskCard
          title={t('split.home.own')}
          action={<a href={linkAs(firm.id, 'recorded')}>{t('navigation.to.recorded')}</a>}
        >
          {lines.slice(0, mostOwnSplits)}
        </TaskCard>
      )}
    </>
  );
}

function describeOwnSplit({ t, format }: Visit, { phase, parts, enteredAt }: LatestSplit): string | undefined {
  if (phase !== 'WAITING' && daysAfter(enteredAt as Instant, daysOnHome) < format.now) return undefined;
  if (phase !== 'RECORDED') return t(`recorded.status.${phase}`);
  if (parts.some(({ answer }) => answer === 'OBJECTED')) return t('recorded.status.OBJECTED');
  const count = parts.filter(({ answer }) => answer !== 'CONFIRMED').length;
  return count > 0 ? t('split.home.unconfirmed', { count }) : undefined;
}

type QuestionProps = LatestSplits['shared'][number] & { readonly firm: Firm };

function ShareQuestion({ split, part, firm }: QuestionProps) {
  const { t, format, linkAs } = useMemberVisit();
  const values = { recordId: split.id, enterpriseId: firm.id };
  const share = add(part.amount, part.tax);
  const payers = split.payingMembers ?? [];
  const words = { name: format.list(payers.map(format.name)), amount: format.money(share) };
  const href = linkAs(firm.id, 'recorded', split.id);
  return (
    <Card title={<a href={href}>{split.title}</a>} note={format.day(split.happenedAt)}>
      <p>{payers.length > 0 ? t('split.home.question', words) : t('split.ownAnswers.NONE')}</p>
      <MutationForm
        mutation="confirmRecordedAction"
        values={values}
        then={href}
        done={t('recorded.ownAnswers.CONFIRMED')}
      >
        <RestsOn facts={[split.id, share, payers, split.happenedAt]} />
        <Row>
          <Button look="primary">{t('split.home.confirm', { amount: words.amount })}</Button>
          <MenuForm
            title={t('recorded.page.object')}
            heading={split.title}
            note={t('split.objectHelp')}
            mutation="objectToRecordedAction"
            values={values}
            button="plain"
          >
            <Input name="reason" label={t('recorded.page.whatIsWrong')} />
          </MenuForm>
        </Row>
      </MutationForm>
    </Card>
  );
}
