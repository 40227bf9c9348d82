// The forms by which a coordinator changes a mark or a licence, calls the mark off, or withdraws an application that
// was made on paper.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, Notice, ReasonField, SignedPaperInput } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { useMemberVisit, useVisit, type MemberVisit } from '../../visit';
import type { Holder, Mark, WaitingChanges } from './query';

interface OfMark {
  readonly mark: Mark;
}

/**
 * Finds the corrected wording of this version of the requirements among the changes that wait for approval. Each change
 * lists its fields, and `after` is a field's proposed value.
 */
function findWaitingWording(waiting: WaitingChanges, version: number): string | undefined {
  for (const { changes } of waiting) {
    const proposedTexts = new Map(changes?.map(({ field, after }) => [field, after[0]?.text]));
    const isForVersion = proposedTexts.get('criteriaVersion') === String(version);
    if (isForVersion && proposedTexts.has('requirements')) return proposedTexts.get('requirements') ?? undefined;
  }
  return undefined;
}

/** The menu's entries that set a new version of the mark's criteria, or correct the wording of a version. */
export function Criteria({ mark, waiting }: OfMark & { readonly waiting: WaitingChanges }) {
  const { t } = useVisit();
  const latestCriteria = mark.criteria.at(-1);
  if (!latestCriteria || !maySend(mark, 'changeMarkCriteria')) return null;
  const proposedWording = findWaitingWording(waiting, latestCriteria.version);
  return (
    <>
      <MenuForm
        title={t('qualityMark.criteria.change')}
        mutation="changeMarkCriteria"
        values={{ markId: mark.id }}
        submit={t('qualityMark.criteria.submit')}
      >
        <small>{t('qualityMark.criteria.help')}</small>
        {proposedWording && <Notice tone="wait">{t('qualityMark.criteria.hasCorrection')}</Notice>}
        <Input name="requirements" type="textarea" value={proposedWording ?? latestCriteria.requirements} />
        <Input name="years" label={t('qualityMark.create.years')} inputMode="numeric" value={latestCriteria.years} />
        <EarlierPaper of={latestCriteria.evidence} label={t('qualityMark.create.paper')} />
      </MenuForm>
      {maySend(mark, 'editMarkRequirements') &&
        mark.criteria.map((criterion) => <EditWording mark={mark} criteria={criterion} />)}
    </>
  );
}

/** Corrects the wording of one version. Unlike a new version, this also applies to the licences given under it. */
function EditWording({ mark, criteria }: OfMark & { readonly criteria: Mark['criteria'][number] }) {
  const { t } = useVisit();
  const { version, requirements } = criteria;
  return (
    <MenuForm
      title={t('qualityMark.wording.title', { version, versions: mark.criteria.length })}
      mutation="editMarkRequirements"
      values={{ markId: mark.id, criteriaVersion: version }}
      submit={t('qualityMark.wording.submit')}
    >
      <small>{t('qualityMark.wording.help')}</small>
      <Input name="requirements" label={t('qualityMark.wording.label')} type="textarea" value={requirements} />
    </MenuForm>
  );
}

export function CallOff({ mark }: OfMark) {
  const { t, linkTo } = useMemberVisit();
  if (!maySend(mark, 'callOffQualityMark')) return null;
  return (
    <MenuForm
      title={t('qualityMark.callOff.submit')}
      mutation="callOffQualityMark"
      values={{ markId: mark.id }}
      then={linkTo('marks')}

      isDangerous
    >
      <small>{t('qualityMark.callOff.help')}</small>
      <ReasonField />
    </MenuForm>
  );
}

/**
 * Whether the viewer may edit this holder's licence. Nobody edits the licence of an enterprise that they act for.
 * `actionsOnOthers` lists what the viewer may do about other enterprises.
 */
export function mayEditLicence({ who }: MemberVisit, mark: Mark, { standing, enterprise }: Holder): boolean {
  const holdsLicence = standing === 'VALID' || standing === 'SUSPENDED';
  if (!holdsLicence) return false;
  if (!maySend({ viewerActions: mark.actionsOnOthers }, 'editMarkProducts')) return false;
  const actsForHolder = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  return !actsForHolder;
}

export function EditLicence({ mark, holder }: OfMark & { readonly holder: Holder }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (!holder.enterprise || !mayEditLicence(visit, mark, holder)) return null;
  return (
    <MenuForm
      title={t('qualityMark.editLicence.title')}
      mutation="editMarkProducts"
      values={{ markId: mark.id, enterpriseId: holder.enterprise.id }}
      submit={t('common.sendForApproval')}
    >
      <small>{t('qualityMark.editLicence.help')}</small>
      {holder.licences.at(-1)?.products.map((product, index) => (
        <Input
          name={`products.${index}`}
          label={t('qualityMark.product', { number: index + 1 })}
          value={product}
          required={false}
        />
      ))}
    </MenuForm>
  );
}

/** The form that moves the last day of a licence. Its mutation also takes the products, which are sent unchanged. */
export function MoveLicenceEnd({ mark, holder }: OfMark & { readonly holder: Holder }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const licence = holder.licences.at(-1);
  if (!holder.enterprise || !licence || !mayEditLicence(visit, mark, holder)) return null;
  const products = Object.fromEntries(licence.products.map((product, index) => [`products.${index}`, product]));
  return (
    <MenuForm
      title={t('mend.moveDate')}
      mutation="editMarkProducts"
      values={{ markId: mark.id, enterpriseId: holder.enterprise.id, form: 'end', ...products }}
      submit={t('common.sendForApproval')}
    >
      <small>{t('qualityMark.editLicence.endHelp')}</small>
      <Input name="endsAt" day="end" label={t('common.validUntil')} value={licence.endsAt} required />
    </MenuForm>
  );
}

/**
 * The form that withdraws a member's application, from the member's signed paper. It sends `applyForMark` without
 * products, which means a withdrawal.
 */
export function WithdrawOnPaper({ mark, enterpriseId }: OfMark & { readonly enterpriseId: string }) {
  const { t } = useVisit();
  const values = { markId: mark.id, enterpriseId, criteriaVersion: mark.criteria.length, form: 'withdraw' };
  return (
    <MenuForm
      title={t('qualityMark.apply.withdraw')}
      isDangerous
      mutation="applyForMark"
      values={values}

      done={t('qualityMark.apply.withdrawn')}
    >
      <SignedPaperInput />
    </MenuForm>
  );
}
