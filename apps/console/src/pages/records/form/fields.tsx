// The fields of the form that records a past joint action, apart from the members' rows. Their labels depend on the
// kind of action. `corrected` is the record that the form corrects, if there is one.
import { difference } from 'es-toolkit';
import { Checkbox, Field, Hidden, Input, Notice, Stack } from '../../../components';
import { readText } from '../../../forms/form-text';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { Cluster } from '../../../parts/pickers/clusters';
import { useMemberVisit, useVisit } from '../../../visit';
import type { Choices } from './choices';
import type { Corrected } from './correction';
import { rateNames } from './terms';
import { listUnusedFields, readKind, type Kind } from './typed';
import { isRegistered } from '../../../parts/money/registered';

export interface PartProps {
  readonly form: FormData;
  readonly kind: Kind;
  readonly choices: Choices;
  readonly corrected: Corrected | undefined;
}

const longestName = 200;
const longestUnit = 20;

function Amount({
  name,
  form,
}: {
  readonly name: 'amount' | 'costs' | 'tax' | 'grant' | 'commission' | 'priceAlone';
  readonly form: FormData;
}) {
  const { t, who } = useMemberVisit();
  if (listUnusedFields(form).includes(`${name}.amount`)) return null;
  const kind = readKind(form);
  const currency = who.association?.currency ?? '';
  return (
    <Input name={name} currency={currency} label={`${t(`recorded.form.amounts.${name}`, { kind })} (${currency})`} />
  );
}

export function WhatHappened({ form, kind }: PartProps) {
  const { t, linkTo, refused } = useMemberVisit();
  const linkToSuppliers = refused?.reasons.some(({ code }) => code === 'BILL_NEEDS_PARTY') && (
    <a href={linkTo('members', kind === 'SALE' ? 'buyers' : 'suppliers')} target="_blank">
      {t('recorded.form.registerParty')}
    </a>
  );
  return (
    <>
      <Input name="title" label={t('recorded.form.title', { kind })} maxLength={longestName} />
      <div class="pair">
        <Input
          name="partyName"
          label={t('recorded.form.party', { kind })}
          hint={linkToSuppliers}
          list="suppliers"
          autocomplete="off"
          maxLength={longestName}
        />
        <Input name="happenedAt" day="start" label={t('recorded.form.happenedAt', { kind })} />
        <Amount name="amount" form={form} />
        <Amount name="costs" form={form} />
        <Amount name="priceAlone" form={form} />
        {!listUnusedFields(form).includes('unit') && (
          <Input name="unit" label={t('recorded.form.unit')} maxLength={longestUnit} />
        )}
      </div>
      <small>{t('common.enterWithoutTax')}</small>
      {kind === 'SALE' && <Amount name="tax" form={form} />}
    </>
  );
}

export function Papers({ kind, corrected }: PartProps) {
  const { t } = useVisit();
  return (
    <Stack isTight>
      <h2 id="papers">{t('recorded.form.papers')}</h2>
      <small>{t('recorded.form.proof', { kind })}</small>
      <div class="inline">
        <EarlierPaper
          of={corrected?.evidence}
          label={t('recorded.form.evidence')}
          removal={t('recorded.form.removeBill')}
        />
        <Input name="reference" label={t('common.invoiceNumber')} maxLength={longestName} />
      </div>
      <div class="inline">
        <EarlierPaper
          name="comparisonEvidence"
          removal={t('recorded.form.removeComparison')}
          of={corrected?.comparisonEvidence}
          label={t('recorded.form.comparisonEvidence', { kind })}
        />
        <Input name="comparedAt" day="start" label={t('recorded.form.comparedAt')} />
      </div>
    </Stack>
  );
}

/** A rate is asked for only if the association or the corrected record has one. */
function Rates({ corrected, form }: PartProps) {
  const { t, who } = useMemberVisit();
  return rateNames
    .filter((name) => !listUnusedFields(form).includes(`${name}.percent`))
    .filter((name) => Number(who.association?.rules?.[name]) > 0 || Number(corrected?.[name]) > 0)
    .map((name) => <Input name={name} hint={t(`recorded.form.rates.${name}`)} />);
}

const rareFields = ['tax.amount', 'grant.amount', 'commission.amount', 'salesTax.percent', 'partyMember'];

/** Whose machine it is decides what the group saved, so this is not folded away. */
function MachineField({ choices: { machines } }: PartProps) {
  const { t } = useVisit();
  if (machines.length === 0) return <small>{t('recorded.form.noMachine')}</small>;
  return (
    <Input
      name="machineId"
      label={t('recorded.form.machine')}
      hint={t('recorded.form.machineHint')}
      options={machines}
      blank=""
    />
  );
}

/** It is unfolded if one of its fields is filled in. */
export function RareFields(parts: PartProps) {
  const { t } = useVisit();
  const { form, kind, choices } = parts;
  const { clusters } = choices;
  const hiddenFields = [...listUnusedFields(form), 'isTurnover'];
  const hasOtherCluster = ![clusters[0]?.id, ''].includes(readText(form, 'clusterId'));
  return (
    <>
      {kind === 'MACHINE' && <MachineField {...parts} />}
      <details open={hasOtherCluster || rareFields.some((name) => readText(form, name))}>
        <summary>{t('recorded.form.more', { kind })}</summary>
        <Stack>
          {kind !== 'SALE' && <Amount name="tax" form={form} />}
          <Amount name="grant" form={form} />
          <Amount name="commission" form={form} />
          <Rates {...parts} />
          <Field
            name="partyMember"
            label={t('recorded.form.partyMember', { kind })}
            list="members"
            autocomplete="off"
          />
          <Cluster label={t('common.cluster')} of={clusters} />
        </Stack>
        <Hidden values={Object.fromEntries(hiddenFields.map((name) => [name, readText(form, name)]))} />
      </details>
    </>
  );
}

export function AgentsHelp({ form, choices }: PartProps) {
  const { t } = useVisit();
  const applies = form.has('hasAgentHelped') || choices.clusters.some(({ hasHadAgent }) => hasHadAgent);
  return applies ? <Checkbox name="hasAgentHelped">{t('change.field.hasAgentHelped')}</Checkbox> : null;
}

/**
 * Asks how the money is settled: nothing is owed (OUTSIDE), members will repay the one that paid (REPAID), or it goes
 * through the association's books (BILLED). An association that is registered for sales tax gets a further note.
 */
export function MoneyChoice({ kind, corrected }: PartProps) {
  const visit = useVisit();
  const { t } = visit;
  const options = {
    OUTSIDE: t(corrected?.isRepaid ? 'recorded.form.staysRepaid' : 'recorded.form.outside'),
    ...(kind !== 'SALE' && { REPAID: t('recorded.form.repaid') }),
    BILLED: t('recorded.form.billed', { kind }),
  };
  return (
    <>
      <Input name="settlement" type="radio" label={t('recorded.form.money')} options={options} required />
      {isRegistered(visit) && <small>{t('recorded.form.noTaxInvoice')}</small>}
    </>
  );
}

/** Shows the members' objections. Each one that the correction may end (`upholdable`) has a tick box for that. */
export function Objections({ corrected }: PartProps) {
  const { t, format } = useVisit();
  if (!corrected?.objections.length) return null;
  const { objections, upholdable, splitBy } = corrected;
  return (
    <>
      {difference(objections, upholdable).map(({ enterprise, objection }) => (
        <Notice title={t('recorded.page.objects', { name: format.name(enterprise) })}>{objection}</Notice>
      ))}
      {upholdable.length > 0 && (
        <fieldset>
          <legend>{t('recorded.form.objections')}</legend>
          <small>{t(splitBy ? 'split.answerHelp' : 'recorded.form.objectionsHint')}</small>
          {upholdable.map(({ enterprise, objection }) => (
            <Checkbox name="upholds" value={enterprise?.id ?? ''}>
              {t('recorded.form.uphold', { name: format.name(enterprise) })} {objection && <q>{objection}</q>}
            </Checkbox>
          ))}
        </fieldset>
      )}
    </>
  );
}
