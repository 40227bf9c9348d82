// Officers enter a member's objection from paper, and answer objections by correcting or upholding the record.
// A record is a joint action that was entered after it happened, and a part is one member's share in it. To uphold it
// is to end an objection without changing the figures. `splitBy` names the member that entered it as its own expense.
import { flattenObject, mapValues, pick, pickBy } from 'es-toolkit';
import { withQuery } from '../../address/with-query';
import { Checkbox, Hidden, Input, LinkButton, MenuForm, Row } from '../../components';
import { NextStepCard } from '../../parts/tasks/next-steps';
import { useMemberVisit, type MemberVisit, type Visit } from '../../visit';
import type { Corrected } from './form/correction';
import type { Part, RecordProps, ShownRecord } from './query';
import { warnOfThirdPerson } from './third-person';

export const linkToCorrection = ({ linkTo }: MemberVisit, id: string): string =>
  withQuery(linkTo('recorded', 'new'), { corrects: id });

export function ObjectionFromPaper({ record, part }: RecordProps & { readonly part: Part }) {
  const { t, format } = useMemberVisit();
  const { answer, objectionEndsAt, enterprise } = part;
  if (enterprise?.id === record.splitBy && answer === 'CONFIRMED') return null;
  if (answer === 'OBJECTED' || answer === 'UPHELD' || !objectionEndsAt || objectionEndsAt < format.now) return null;
  return (
    <MenuForm
      title={t('recorded.page.enterObjection')}
      mutation="objectToRecordedAction"
      values={{ recordId: record.id, enterpriseId: enterprise?.id }}
    >
      <Input name="reason" label={t('recorded.page.whatIsWrong')} />
      <Input name="evidence" label={t('recorded.page.signedObjection')} required />
    </MenuForm>
  );
}

/** A record without bills and papers is an estimate. Its approval needs no third person. */
const isEstimate = ({ settlement, evidence, comparisonEvidence }: Corrected): boolean =>
  settlement === 'OUTSIDE' && !evidence && !comparisonEvidence;

/** To uphold a record, an officer states it again as it is. Returns the fields of that form. */
function restate({ format }: Visit, record: Corrected, currency: string): Record<string, string> {
  const typed = (money: { readonly amount: string } | null) =>
    money && { amount: format.typed(money.amount), currency };
  const percent = (rate: string | null) => rate && { percent: format.typedPercent(rate) };
  const cited = (paper: Corrected['evidence']) => paper?.uri && { uri: paper.uri, sha256: paper.sha256 };
  const input = {
    ...pick(record, ['kind', 'title', 'happenedAt', 'partyName', 'reference', 'unit', 'comparedAt', 'settlement']),
    ...mapValues(pick(record, ['amount', 'costs', 'tax', 'grant', 'commission', 'priceAlone']), typed),
    seenVersion: record.version,
    clusterId: record.cluster?.id,
    supplierId: record.supplier?.id,
    partyMemberId: record.partyMember?.id,
    hasAgentHelped: record.hasAgentHelped && 'true',
    machineId: record.machine?.id,
    purchaseFee: percent(record.purchaseFee),
    salesTax: percent(record.salesTax),
    isTurnover: record.isTurnover && 'true',
    isRepaid: record.isRepaid && 'true',
    isDebtOnly: record.isDebtOnly && 'true',
    isEstimate: isEstimate(record) && 'true',
    evidence: cited(record.evidence),
    comparisonEvidence: cited(record.comparisonEvidence),
    paidBy:
      record.paidBy?.length &&
      record.paidBy.map(({ enterprise, amount }) => ({ enterpriseId: enterprise?.id, amount: typed(amount) })),
    rows: record.rows.map(({ enterprise, usedAt, quantity, amount, alone, taxRate }) => ({
      enterpriseId: enterprise?.id,
      usedAt,
      quantity: quantity && format.typed(quantity),
      amount: typed(amount),
      alone: typed(alone),
      taxRate: percent(taxRate),
    })),
  };
  return pickBy(flattenObject(input), Boolean);
}

export async function loadObjectionsCard(visit: MemberVisit, record: ShownRecord, statement: Corrected) {
  const { upholdable: objections, splitBy } = statement;
  if (objections.length === 0) return null;
  const warning = isEstimate(statement) ? '' : await warnOfThirdPerson(visit, { corrects: record.id });
  const { t, format } = visit;
  const quote = ({ enterprise, objection }: (typeof objections)[number]) => (
    <>
      <b>{format.name(enterprise)}</b> {objection && <q>{objection}</q>}
    </>
  );
  return (
    <NextStepCard
      title={t('step.recordJointAction.title')}
      note={t(splitBy ? 'split.answerHelp' : 'recorded.page.answerHelp')}
    >
      {objections.map((objection) => (
        <p>{quote(objection)}</p>
      ))}
      <Row>
        <LinkButton href={linkToCorrection(visit, record.id)} look="primary">
          {t('recorded.page.correct')}
        </LinkButton>
        <MenuForm
          title={t('recorded.page.uphold')}
          note={`${t(splitBy ? 'split.upholdHelp' : 'recorded.page.upholdHelp')} ${warning}`.trim()}
          mutation="recordJointAction"
          values={{ corrects: record.id }}
          // The form agrees to what the page showed, so it is not merged with what others have changed since.
          unguarded="confirmsShown"
          submit={t('common.sendForApproval')}
          done={t('frame.saved')}
          button="plain"
        >
          <Hidden values={restate(visit, statement, record.currency)} />
          {objections.map((objection) => (
            <Checkbox name="upholds" value={objection.enterprise?.id ?? ''} checked>
              {quote(objection)}
            </Checkbox>
          ))}
        </MenuForm>
      </Row>
    </NextStepCard>
  );
}
