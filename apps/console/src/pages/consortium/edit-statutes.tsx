// The form that edits the statutes of a proposed consortium.
import { Hidden, Input, MenuForm } from '../../components';
import type { Named } from '../../parts/pickers/parties';
import { useVisit, type Visit } from '../../visit';
import type { Founding } from './founding.query';

interface RuleFieldProps {
  readonly rule: Pick<Founding['rules'][number], 'rule' | 'value' | 'clause'> & { readonly subject?: string | null };
  /** The index of the rule among the form's rules. */
  readonly place: number;
  readonly currency: string;
}

/** The rules whose value is an amount of money. */
export const amountRules: readonly RuleFieldProps['rule']['rule'][] = [
  'SHARE_PRICE',
  'LEAST_CAPITAL',
  'OFFICERS_UP_TO',
];

/**
 * The rule `OFFICERS_UP_TO` says up to which amount officers decide a subject without a meeting. The founding form
 * proposes it only for these subjects, which are all ways to spend money.
 */
export const spendingSubjects = ['SPEND', 'AWARD', 'INVEST', 'APPROVE_COSTS'] as const;

type NamedRule = Pick<RuleFieldProps['rule'], 'rule' | 'subject'>;

/** Returns the kind of spending that a rule limits. Returns undefined for all other rules. */
function findSpendingSubject({ rule, subject }: NamedRule) {
  if (rule !== 'OFFICERS_UP_TO') return undefined;
  return spendingSubjects.find((spendingSubject) => spendingSubject === subject);
}

export function nameOfRule({ t }: Visit, namedRule: NamedRule): string {
  const subject = findSpendingSubject(namedRule);
  return subject ? t(`consortium.statutes.spending.${subject}`) : t(`consortium.statutes.rules.${namedRule.rule}`);
}

/** The input for one rule's value. Hidden fields send the rule's name, its subject and its clause, such as "art. 3". */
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

export function EditStatutes({ of: consortium, laws }: StatutesProps) {
  const { t } = useVisit();
  const { id: consortiumId, statutesVersion, rules, exchange, currency, signatures } = consortium;
  return (
    <MenuForm
      title={t('consortium.statutes.edit')}
      mutation="draftStatutes"
      row="rules"
      values={{ consortiumId }}
      submit={t('consortium.statutes.save')}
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
    </MenuForm>
  );
}
