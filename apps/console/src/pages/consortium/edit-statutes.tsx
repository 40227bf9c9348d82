// The form that edits the statutes of a proposed consortium.
import { FoldedForm, Hidden, Input } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, type Visit } from '../../visit';
import type { Founding } from './founding.query';

interface RuleFieldProps {
  readonly rule: Pick<Founding['rules'][number], 'rule' | 'value' | 'clause'> & { readonly subject?: string | null };
  readonly place: number;
  readonly currency: string;
}

export const amountRules: readonly RuleFieldProps['rule']['rule'][] = [
  'SHARE_PRICE',
  'LEAST_CAPITAL',
  'OFFICERS_UP_TO',
];

/** The subjects of the limit that the founding form proposes. They give officers no other right than to spend. */
export const spendingSubjects = ['SPEND', 'AWARD', 'INVEST', 'APPROVE_COSTS'] as const;

type NamedRule = Pick<RuleFieldProps['rule'], 'rule' | 'subject'>;

const findSpendingSubject = ({ rule, subject }: NamedRule) =>
  spendingSubjects.find((spendingSubject) => rule === 'OFFICERS_UP_TO' && spendingSubject === subject);

export function nameOfRule({ t }: Visit, one: NamedRule): string {
  const subject = findSpendingSubject(one);
  return subject ? t(`consortium.statutes.spending.${subject}`) : t(`consortium.statutes.rules.${one.rule}`);
}

export function RuleField({ rule: { rule, subject, value, clause }, place, currency }: RuleFieldProps) {
  const visit = useVisit();
  const { t } = visit;
  const label = nameOfRule(visit, { rule, subject: subject ?? null });
  const row = `rules.${place}`;
  const field = { name: `${row}.value`, value, required: true };
  return (
    <>
      <Hidden values={{ [`${row}.rule`]: rule, [`${row}.subject`]: subject ?? undefined, [`${row}.clause`]: clause }} />
      {rule === 'VOTES_BY_SHARES' ? (
        <Input
          {...field}
          type="radio"
          label={label}
          options={{ 0: t('consortium.votes.byMember'), 1: t('consortium.votes.byShare') }}
        />
      ) : (
        <Input
          {...field}
          label={amountRules.includes(rule) ? `${label} (${currency})` : label}
          hint={subject && clause}
        />
      )}
    </>
  );
}

export interface StatutesProps {
  readonly of: Founding;
  /** The laws that statutes can follow. */
  readonly laws: readonly Named[];
}

export function EditStatutes({ of, laws }: StatutesProps) {
  const { t } = useVisit();
  const { id: consortiumId, statutesVersion, rules, exchange, currency, signatures } = of;
  return (
    <FoldedForm
      title={t('mend.edit')}
      mutation="draftStatutes"
      values={{ consortiumId }}
      submit={t('consortium.statutes.save')}
      look="plain"
    >
      {signatures.length > 0 && <small>{t('consortium.statutes.editHelp')}</small>}
      <Hidden values={{ statutesVersion }} />
      <Input
        name="rulePackId"
        label={t('consortium.propose.law')}
        hint={t('consortium.statutes.otherLawHelp')}
        options={[...laws, { id: 'none', name: t('consortium.propose.noLaw') }]}
        blank={t('consortium.statutes.sameLaw')}
      />
      {rules.map((rule, place) => (
        <RuleField rule={rule} place={place} currency={exchange?.currency ?? currency} />
      ))}
    </FoldedForm>
  );
}
